/**
 * What a student or group is about to submit: a text and files, kept on the server. The version only ever grows, so a
 * page that was open elsewhere can't overwrite what it hasn't seen.
 */

import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { recordWork } from "../submissions/facts.ts";
import type { Draft } from "../submissions/submission-schema.ts";
import { loadSubmissionContext, type SubmissionContext } from "../submissions/submitting.ts";
import type {
  AssignmentsTable,
  AssignmentsTables,
  SubmissionDraftFilesTable,
  SubmissionDraftsTable,
} from "../tables.ts";

export const draftFiles = attachments<AssignmentsTables, SubmissionDraftFilesTable>({
  table: "submission_draft_files",
  key: ["id"],
  holder: ({ id }) => `submission_drafts:${id}`,
});

type DraftKey = {
  readonly assignment: { readonly id: string };
  readonly owner: { readonly key: string };
};

export function draftRow(
  db: Kysely<AssignmentsTables>,
  { assignment, owner }: DraftKey,
): Promise<SubmissionDraftsTable | undefined> {
  return db
    .selectFrom("submission_drafts")
    .selectAll()
    .where("assignment_id", "=", assignment.id)
    .where("owner_key", "=", owner.key)
    .executeTakeFirst();
}

export function filesInDraft(
  db: Kysely<AssignmentsTables>,
  { assignment, owner }: DraftKey,
): Promise<SubmissionDraftFilesTable[]> {
  return draftFiles.list(db, { assignment_id: assignment.id, owner_key: owner.key });
}

/** The draft for the API. Before there is one, an empty draft of version 0. */
export async function draftOf(db: Kysely<AssignmentsTables>, place: DraftKey): Promise<Draft> {
  const row = await draftRow(db, place);
  const files = row === undefined ? [] : await filesInDraft(db, place);
  return {
    text: row?.text ?? "",
    files: files.map((file) => ({ fileId: file.id, file: fileOf(file) })),
    version: row?.version ?? 0,
    savedAt: row?.updated_at ?? null,
  };
}

/** Refuses a change from a page that hasn't seen the latest one. */
export function requireDraftVersion(row: SubmissionDraftsTable | undefined, version: number): void {
  if ((row?.version ?? 0) !== version)
    throw new Refusal(
      "stale_version",
      "This draft was changed or submitted in another window or on another device. Nothing was overwritten. Reload to see the latest version.",
    );
}

/** Saves the draft's text, or only records that its files have changed. */
export const touchDraft: typeof writeDraft = async (step, submitter, ...change) => {
  await writeDraft(step, submitter, ...change);
  await recordWork(step.tx, submitter.assignment.id, [submitter.owner.key]);
};

/** Like `touchDraft`, but leaves `recordWork` to the caller. */
export async function writeDraft(
  { tx, now }: Pick<CommandContext<AssignmentsTables, unknown, unknown>, "tx" | "now">,
  { assignment, owner }: SubmissionContext,
  personId: string,
  row: SubmissionDraftsTable | undefined,
  text: string,
): Promise<void> {
  // A command that has waited has an earlier time than those that overtook it, and must not make their changes look on time.
  const changes = {
    text,
    version: (row?.version ?? 0) + 1,
    updated_by: personId,
    updated_at: Math.max(now, row?.updated_at ?? 0),
  };
  await tx
    .insertInto("submission_drafts")
    .values({
      assignment_id: assignment.id,
      owner_key: owner.key,
      course_id: assignment.course_id,
      ...changes,
    })
    .onConflict((conflict) => conflict.columns(["assignment_id", "owner_key"]).doUpdateSet(changes))
    .execute();
}

/** The files that a student is about to submit. */
export async function loadDraftFiles(database: Database, assignment: AssignmentsTable, personId: string) {
  const db = tablesOf<AssignmentsTables>(database);
  return (await filesInDraft(db, await loadSubmissionContext(db, assignment, personId))).map(fileOf);
}
