/**
 * Deletes the work of someone who is being erased: their own submissions, with all grades and comments. Group work
 * stays as long as someone else had a part in it, and then belongs to them.
 */

import { type EraseStep, erasedPersonId, rowErasureFor } from "#kernel/declare/person-life.ts";
import { dropChanges, dropScores } from "#slices/grading/api.ts";
import { draftFiles } from "../drafts/drafts.ts";
import { submissionDeleted } from "../events.ts";
import { feedbackFiles } from "../grading/feedback-files.ts";
import { attemptRows, furtherFiles } from "../submissions/attempts.ts";
import type { AssignmentsTables } from "../tables.ts";

const rowsAtOnce = 300;

type Step = EraseStep<AssignmentsTables>;
const rowErasure = rowErasureFor<AssignmentsTables>();

export const eraseSubmission = rowErasure(async (step, [id = ""], personId) => {
  const { tx, count } = step;
  const work = await tx
    .selectFrom("submissions")
    .select(["id", "group_id"])
    .where("id", "=", id)
    .where("student_id", "=", personId)
    .executeTakeFirst();
  if (work === undefined) return false;
  const other =
    work.group_id === null
      ? undefined
      : await tx
          .selectFrom("submission_members")
          .select("student_id")
          .where("submission_id", "=", id)
          .where("student_id", "!=", personId)
          .orderBy("attempt", "desc")
          .orderBy("student_id")
          .limit(1)
          .executeTakeFirst();
  if (other !== undefined) {
    await tx.updateTable("submissions").set({ student_id: other.student_id }).where("id", "=", id).execute();
    count({ rows: 1 });
    return false;
  }
  return (await dropFiles(step, id)) || (await dropRows(step, id)) || (await dropSubmission(step, id));
});

/** The receipt of a group's attempt names who submitted it. It is deleted, and the proof with it. */
export const eraseAttempt = rowErasure(async ({ tx, count }, [id = "", attempt = "0"], personId) => {
  const result = await tx
    .updateTable("submission_attempts")
    .set({ submitted_by: erasedPersonId, receipt_text: null })
    .where("submission_id", "=", id)
    .where("attempt", "=", Number(attempt))
    .where("submitted_by", "=", personId)
    .executeTakeFirst();
  count({ rows: Number(result.numUpdatedRows) });
  return false;
});

export const eraseDraftFile = rowErasure(async (step, [id = ""], personId) => {
  const files = await draftFiles.drop(step, { id, owner_key: personId });
  step.count({ rows: files, files });
  return false;
});

/** Deletes some attempts and files. Returns whether there were any. */
async function dropFiles(step: Step, id: string): Promise<boolean> {
  const match = { submission_id: id };
  const onlyText = await attemptRows.drop(step, { ...match, file_name: "" });
  step.count({ rows: onlyText });
  if (onlyText > 0) return true;
  const files =
    (await feedbackFiles.drop(step, match)) ||
    (await furtherFiles.drop(step, match)) ||
    (await attemptRows.drop(step, match));
  step.count({ rows: files, files });
  return files > 0;
}

/** Feedback and decisions about the submission: a few rows for each attempt. */
async function dropRows({ tx, count }: Step, id: string): Promise<boolean> {
  const rows = await tx
    .selectFrom("annotations")
    .select("id")
    .where("submission_id", "=", id)
    .limit(rowsAtOnce)
    .execute();
  if (rows.length > 0) {
    await tx
      .deleteFrom("annotations")
      .where(
        "id",
        "in",
        rows.map((row) => row.id),
      )
      .execute();
    count({ rows: rows.length });
    return true;
  }
  const changes = await dropChanges(tx, id, rowsAtOnce);
  count({ rows: changes });
  return changes > 0;
}

async function dropSubmission({ tx, count, emit }: Step, id: string): Promise<boolean> {
  for (const table of ["submission_members", "grades", "provisional_grades"] as const) {
    const result = await tx.deleteFrom(table).where("submission_id", "=", id).executeTakeFirst();
    count({ rows: Number(result.numDeletedRows) });
  }
  count({ rows: await dropScores(tx, id) });
  await tx.deleteFrom("submissions").where("id", "=", id).execute();
  emit(submissionDeleted, { submissionId: id });
  count({ rows: 1 });
  return false;
}
