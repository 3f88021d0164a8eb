import type { Kysely } from "kysely";
import { z } from "zod";
import { gradeKey } from "#contributions/grades.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { gradesSharingLateDays } from "#slices/activities/api.ts";
import { draftFiles, draftOf, draftRow, filesInDraft, touchDraft } from "../drafts/drafts.ts";
import { submissionWithdrawn } from "../events.ts";
import { submitsAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTables, operation, type SubmissionsTable } from "../tables.ts";
import { filesOf, furtherFiles } from "./attempts.ts";
import { workThatCounts } from "./belonging.ts";
import { recordWork } from "./facts.ts";
import { submissionOf } from "./owners.ts";
import { Draft } from "./submission-schema.ts";
import { allowanceOf, loadSubmissionContext, stateOf } from "./submitting.ts";
import { countedFor, returnToEarlierWork, ungradedWorkOf } from "./take-part.ts";
import { withdrawn } from "./withdrawal.ts";

/**
 * Withdraws the latest attempt. It stays in the student's history, and its content goes back into the draft if that is
 * empty.
 */
export const withdrawSubmission = operation({
  name: "assignments.withdrawSubmission",
  summary: "Withdraws your submission, if the assignment allows it.",
  kind: "command",
  audience: "none",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    attempt: z.int().min(1).meta({ description: "The attempt to withdraw, which must be the latest one." }),
  }),
  output: Draft,
  policy: submitsAssignment,
  refusals: {
    stale_version: "conflict",
    already_graded: "failed_precondition",
    nothing_submitted: "failed_precondition",
    withdrawal_closed: "failed_precondition",
    upload_expired: "failed_precondition",
  },
  announcesGrades: ({ found, actor, ...school }) =>
    gradesSharingLateDays(school, found.row, personOf(actor).personId),
  async handle({ input, found, actor, tx, now, newId, emit, blobs, slices }) {
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    const { assignment, owner } = submitter;
    const row = await submissionOf(tx, assignment.id, owner);
    const counted = await workThatCounts(tx, { assignments: [assignment.id], studentIds: [personId] });
    if (row === undefined || counted.get(gradeKey(assignment.id, personId))?.submissionId !== row.id)
      throw new Refusal("nothing_submitted", "You haven't submitted anything to withdraw.");
    if (row.attempt !== input.attempt)
      throw new Refusal(
        "stale_version",
        `Attempt ${row.attempt} was submitted in the meantime. Check it first.`,
      );
    const allowance = await allowanceOf({ database: tx, slices }, submitter, row);
    const next = withdrawn(submitter, await stateOf(tx, row), allowance, now);
    const countedIds = await countedFor(tx, row);
    const formerIds = countedIds.filter((id) => !owner.memberIds.includes(id));
    if ((await ungradedWorkOf(tx, assignment, formerIds)).length > 0)
      throw new Refusal(
        "withdrawal_closed",
        "This submission also counts for someone who has left your group, so you can't withdraw it.",
      );
    const changes = { withdrawn_at: now, version: next.version, updated_by: personId, updated_at: now };
    await tx.updateTable("submissions").set(changes).where("id", "=", row.id).execute();
    const attempt = await tx
      .updateTable("submission_attempts")
      .set({ withdrawn_at: now })
      .where("submission_id", "=", row.id)
      .where("attempt", "=", row.attempt)
      .returningAll()
      .executeTakeFirstOrThrow();
    const facts = { assignmentId: assignment.id, courseId: assignment.course_id, submissionId: row.id };
    const studentIds = await studentsOfAttempt(tx, row, personId);
    await returnToEarlierWork(tx, row);
    await recordWork(tx, assignment.id, [...studentIds, ...countedIds]);
    emit(submissionWithdrawn, { ...facts, studentId: personId, studentIds, attempt: row.attempt });

    const draft = await draftRow(tx, submitter);
    const isEmpty = (draft?.text ?? "") === "" && (await filesInDraft(tx, submitter)).length === 0;
    if (isEmpty) {
      const further = await furtherFiles.list(tx, { submission_id: row.id, attempt: row.attempt });
      const inDraft = {
        assignment_id: assignment.id,
        owner_key: owner.key,
        added_by: personId,
        added_at: now,
      };
      for (const file of filesOf(attempt, further))
        await draftFiles.insert({ tx, blobs }, { id: newId(), ...inDraft, ...columnsOfFile(file) });
      await touchDraft({ tx, now }, submitter, personId, draft, attempt.text_answer ?? "");
    }
    return draftOf(tx, submitter);
  },
});

/** Everyone it belonged to. The group may have other members now. */
async function studentsOfAttempt(
  tx: Kysely<AssignmentsTables>,
  { id, attempt, group_id }: Pick<SubmissionsTable, "id" | "attempt" | "group_id">,
  personId: string,
): Promise<string[]> {
  if (group_id === null) return [personId];
  const members = await tx
    .selectFrom("submission_members")
    .select("student_id")
    .where("submission_id", "=", id)
    .where("attempt", "=", attempt)
    .orderBy("student_id")
    .execute();
  return members.map(({ student_id }) => student_id);
}
