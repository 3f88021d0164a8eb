/**
 * Deletes the questions of someone who is being erased. If others have answered, an empty question stays above the
 * answers. Comments by students are deleted. Answers and discussions by instructors stay, without a name.
 */
import { type EraseStep, erasedPersonId, rowErasureFor } from "#kernel/declare/person-life.ts";
import { queryFiles } from "../attachments/attachments.ts";
import { emptiedColumns } from "../deleting/deleted-threads.ts";
import { queryChanged } from "../events.ts";
import { dropMarks } from "../forum/marks.ts";
import type { AnswersTable, QueriesTables } from "../tables.ts";

/** The title of a question whose author was erased. */
const erasedTitle = "Erased";
const rowsAtOnce = 300;

type Step = EraseStep<QueriesTables>;
const rowErasure = rowErasureFor<QueriesTables>();

export const eraseQuery = rowErasure(async (step, [id = ""], personId) => {
  const { tx, emit, count } = step;
  const query = await tx
    .selectFrom("queries")
    .selectAll()
    .where("id", "=", id)
    .where("asker_id", "=", personId)
    .executeTakeFirst();
  if (query === undefined) return false;
  if (query.by_staff === 1) {
    await tx.updateTable("queries").set({ asker_id: erasedPersonId }).where("id", "=", id).execute();
    count({ rows: 1 });
    return false;
  }
  if (await dropMarks(tx, query.course_id, id)) return true;
  if (await dropFiles(step, id, null, personId)) return true;
  if (await dropRevisions(step, id, null)) return true;
  const own = await tx
    .selectFrom("answers")
    .select(["id", "author_role"])
    .where("query_id", "=", id)
    .where("author_id", "=", personId)
    .where("author_role", "!=", "staff")
    .limit(1)
    .execute();
  for (const answer of own) if (await dropAnswer(step, { ...answer, query_id: id }, personId)) return true;
  if (own.length > 0) return true;
  count({ rows: 1 });
  if (await isNeededByOthers(tx, id)) {
    await tx.updateTable("queries").set(emptiedColumns(query, erasedTitle)).where("id", "=", id).execute();
  } else {
    for (const table of ["query_sames", "query_answering"] as const)
      await tx.deleteFrom(table).where("query_id", "=", id).execute();
    await tx.deleteFrom("queries").where("id", "=", id).execute();
  }
  // All nodes index it again, and find it empty or gone.
  emit(queryChanged, { queryId: id, courseId: query.course_id });
  return false;
});

export const eraseAnswer = rowErasure(async (step, [id = ""], personId) => {
  const answer = await step.tx
    .selectFrom("answers")
    .select(["id", "query_id", "author_role"])
    .where("id", "=", id)
    .where("author_id", "=", personId)
    .executeTakeFirst();
  if (answer === undefined) return false;
  if (answer.author_role !== "staff") return dropAnswer(step, answer, personId);
  await step.tx.updateTable("answers").set({ author_id: erasedPersonId }).where("id", "=", id).execute();
  step.count({ rows: 1 });
  return false;
});

/** Files from instructors stay with their answers. Files from students and unsent ones are deleted. */
export const eraseAttachment = rowErasure(async (step, [id = ""], personId) => {
  const { tx, count } = step;
  const row = await tx
    .selectFrom("query_attachments")
    .leftJoin("answers", "answers.id", "query_attachments.answer_id")
    .leftJoin("queries", "queries.id", "query_attachments.query_id")
    .selectAll("queries")
    .select("author_role")
    .where("query_attachments.id", "=", id)
    .where("added_by", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return false;
  count({ rows: 1 });
  if (row.author_role === "staff" || (row.author_role === null && row.by_staff === 1))
    await tx
      .updateTable("query_attachments")
      .set({ added_by: erasedPersonId })
      .where("id", "=", id)
      .execute();
  else {
    await queryFiles.drop(step, { id });
    count({ files: 1 });
  }
  return false;
});

/** The question counts how many people say "me too". */
export const eraseSame = rowErasure(async ({ tx, count }, [queryId = ""], personId) => {
  const result = await tx
    .deleteFrom("query_sames")
    .where("query_id", "=", queryId)
    .where("person_id", "=", personId)
    .executeTakeFirst();
  if (Number(result.numDeletedRows) === 0) return false;
  count({ rows: 1 });
  await tx
    .updateTable("queries")
    .set((each) => ({ same_count: each("same_count", "-", 1) }))
    .where("id", "=", queryId)
    .execute();
  return false;
});

/** Whether someone else wrote below it or was referred to it. */
async function isNeededByOthers(tx: Step["tx"], id: string): Promise<boolean> {
  const answer = await tx.selectFrom("answers").select("id").where("query_id", "=", id).executeTakeFirst();
  if (answer !== undefined) return true;
  const merged = await tx.selectFrom("queries").select("id").where("merged_into", "=", id).executeTakeFirst();
  return merged !== undefined;
}

async function dropAnswer(
  step: Step,
  answer: Pick<AnswersTable, "id" | "query_id">,
  personId: string,
): Promise<boolean> {
  const { tx, emit, count } = step;
  if (await dropFiles(step, answer.query_id, answer.id, personId)) return true;
  if (await dropRevisions(step, answer.query_id, answer.id)) return true;
  const query = await tx
    .selectFrom("queries")
    .select("course_id")
    .where("id", "=", answer.query_id)
    .executeTakeFirst();
  if (query !== undefined && (await dropMarks(tx, query.course_id, answer.id))) return true;
  await tx.deleteFrom("answers").where("id", "=", answer.id).execute();
  await tx
    .updateTable("queries")
    .set((each) => ({ answer_count: each("answer_count", "-", 1) }))
    .where("id", "=", answer.query_id)
    .where("answer_count", ">", 0)
    .execute();
  count({ rows: 1 });
  if (query !== undefined)
    emit(queryChanged, { queryId: answer.query_id, courseId: query.course_id, answerId: answer.id });
  return false;
}

/** Deletes the person's files with a question or answer. Returns whether there may be more. */
async function dropFiles(
  step: Step,
  queryId: string,
  answerId: string | null,
  personId: string,
): Promise<boolean> {
  const files = await queryFiles.drop(step, { query_id: queryId, answer_id: answerId, added_by: personId });
  step.count({ rows: files, files });
  return files > 0;
}

async function dropRevisions(
  { tx, count }: Step,
  queryId: string,
  answerId: string | null,
): Promise<boolean> {
  const rows = await tx
    .selectFrom("query_revisions")
    .select("id")
    .where("query_id", "=", queryId)
    .where("answer_id", answerId === null ? "is" : "=", answerId)
    .limit(rowsAtOnce)
    .execute();
  if (rows.length === 0) return false;
  await tx
    .deleteFrom("query_revisions")
    .where(
      "id",
      "in",
      rows.map(({ id }) => id),
    )
    .execute();
  count({ rows: rows.length });
  return true;
}
