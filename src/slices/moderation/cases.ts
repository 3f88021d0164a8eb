/** Opens cases, and shows them to moderators. */
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Step } from "#kernel/declare/step.ts";
import { namesOf } from "#slices/identity/api.ts";
import { type Content, type ContentAddress, moderatedContent } from "./content.ts";
import { reviewRequested, supportRequested } from "./events.ts";
import type { Case, Concern } from "./schema.ts";
import { type CasesTable, caseTexts, type Db, type ModerationTables } from "./tables.ts";

type CaseAddress = ContentAddress & { readonly concern: Concern };

/** The kind of a post that was refused, so no slice has it. */
export const mutedPostKind = "muted_post";

/** The case about this content and concern, if there is one. */
export async function findCase(db: Db, address: CaseAddress): Promise<CasesTable | undefined> {
  const rows = await db
    .selectFrom("moderation_cases")
    .selectAll()
    .where("course_id", "=", address.courseId)
    .where("content_id", "=", address.contentId)
    .where("kind", "=", address.kind)
    .where("concern", "=", address.concern)
    .execute();
  return (await caseTexts.decrypt(db, rows))[0];
}

/** Adds an open case. No one is told yet. */
export async function insertCase(
  { tx, now, newId }: Step<ModerationTables>,
  address: CaseAddress,
  content: Pick<Content, "authorId" | "text">,
): Promise<CasesTable> {
  const row: CasesTable = {
    id: newId(),
    course_id: address.courseId,
    kind: address.kind,
    content_id: address.contentId,
    concern: address.concern,
    state: "open",
    author_id: content.authorId,
    body: content.text,
    flagged_text: null,
    is_example: false,
    opened_at: now,
    decided_by: null,
    version: 1,
  };
  await tx
    .insertInto("moderation_cases")
    .values(await caseTexts.encrypt(tx, row.id, row))
    .execute();
  return row;
}

/** Saves `changes` and returns the new row. */
export async function updateCase(tx: Db, row: CasesTable, changes: Partial<CasesTable>): Promise<CasesTable> {
  await tx
    .updateTable("moderation_cases")
    .set(await caseTexts.encrypt(tx, row.id, changes))
    .where("course_id", "=", row.course_id)
    .where("id", "=", row.id)
    .execute();
  return { ...row, ...changes };
}

/** Puts content in the queue, and tells the people who have to look at it. A case that is open or hidden stays as it is. */
export async function openCase(
  step: Step<ModerationTables>,
  address: CaseAddress,
  content: Pick<Content, "authorId" | "text">,
): Promise<CasesTable> {
  const known = await findCase(step.tx, address);
  if (known?.state === "open" || known?.state === "hidden") return known;
  const row =
    known === undefined
      ? await insertCase(step, address, content)
      : await updateCase(step.tx, known, {
          state: "open",
          body: content.text,
          flagged_text: known.body === content.text ? known.flagged_text : null,
          opened_at: step.now,
          decided_by: null,
          version: known.version + 1,
        });
  const facts = { caseId: row.id, courseId: row.course_id };
  if (row.concern === "abuse") step.emit(reviewRequested, facts);
  if (row.concern === "distress") step.emit(supportRequested, facts);
  return row;
}

/** Stored cases of one course for the API, with their reports and the present state of their content. */
export async function describeCases(
  db: Db,
  slices: Contributors,
  rows: readonly CasesTable[],
): Promise<Case[]> {
  const courseId = rows[0]?.course_id;
  if (courseId === undefined) return [];
  const contents = new Map(
    await gather(moderatedContent.of(slices), async (source) => {
      const ids = rows.filter(({ kind }) => kind === source.kind).map((row) => row.content_id);
      return ids.length === 0 ? [] : source.load(db, courseId, ids);
    }),
  );
  const reports = await db
    .selectFrom("moderation_reports")
    .selectAll()
    .where("course_id", "=", courseId)
    .where(
      "case_id",
      "in",
      rows.map(({ id }) => id),
    )
    .orderBy("id")
    .execute();
  const nameOf = await namesOf(db, [
    ...rows.flatMap((row) => [row.author_id, row.decided_by ?? row.author_id]),
    ...reports.map((report) => report.reporter_id),
  ]);
  const person = (personId: string) => ({ personId, name: nameOf(personId) });
  return (await caseTexts.decrypt(db, rows)).map((row) => {
    const content = contents.get(row.content_id);
    return {
      caseId: row.id,
      concern: row.concern,
      state: row.state,
      kind: row.kind,
      contentId: row.content_id,
      author: person(row.author_id),
      text: row.body,
      isEdited: content !== undefined && !content.isHidden && content.text !== row.body,
      path: content === undefined || content.isPrivate ? null : content.path,
      flaggedText: row.flagged_text,
      reports: reports
        .filter((report) => report.case_id === row.id)
        .map(({ reporter_id, reason, note }) => ({ reporter: person(reporter_id), reason, note })),
      openedAt: row.opened_at,
      decidedBy: row.decided_by === null ? null : person(row.decided_by),
      version: row.version,
      isDeleted: content === undefined && row.kind !== mutedPostKind,
    };
  });
}
