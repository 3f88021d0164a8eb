import type { Kysely } from "kysely";
import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { fileRefusals, pagesOf } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { gradesSharingLateDays } from "#slices/activities/api.ts";
import { assignedStudents, changedBy, manages } from "#slices/courses/api.ts";
import { reasonField } from "#slices/grading/api.ts";
import { requireAccepted } from "../drafts/accepted-files.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { signerOf } from "../receipts/signing.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { submissionOf } from "./owners.ts";
import { SubmissionReceipt } from "./submission-schema.ts";
import {
  loadSubmissionContext,
  type SubmissionContext,
  stateOf,
  submitRefusals,
  takeAttempt,
} from "./submitting.ts";

/**
 * For work that came by email or on paper, also after the closing date. The attempt records who submitted it, when and
 * why, and the student gets the receipt.
 */
export const submitForStudent = operation({
  name: "assignments.submitForStudent",
  summary: "Submits a file for a student, and records who did it and why.",
  kind: "command",

  accepts: "blob",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    studentId: personField("the student"),
    uploadId: uploadIdField,
    reason: reasonField.min(1).meta({ description: "Why the student didn't submit it. They see this." }),
    receivedAt: instantField("end", "When you got the work, which decides if it's late. Null for now.")
      .nullable()
      .default(null),
  }),
  output: SubmissionReceipt,
  policy: isStaffOfAssignment,
  refusals: {
    ...fileRefusals,
    ...submitRefusals,
    no_files: "failed_precondition",
    names_hidden: "failed_precondition",
  },
  async prepare({ found, blob, services }) {
    const file = uploadOf({ blob });
    requireTaken(found.row);
    requireAccepted(file, found.row);
    // Opened only to refuse a file now that graders couldn't open later.
    await pagesOf(file, services);
    return { sign: signerOf(services) };
  },
  changesGrades: ({ found, input, ...school }) => gradesSharingLateDays(school, found.row, input.studentId),
  async handle(context) {
    const { input, found, actor, tx, now, facts } = context;
    const { studentId, reason } = input;
    const assignment = found.row;
    requireTaken(assignment);
    if (!(await assignedStudents(tx, assignment.course_id, assignment.id)).has(studentId))
      throw invalidField("studentId", "Choose a student who has this assignment.");
    const submitter = await loadSubmissionContext(tx, assignment, studentId);
    if (submitter.owner.lacksGroup)
      throw new Refusal("no_group", "Groups submit this assignment. Add the student to a group first.");
    if (submitter.hasSeenOthers && !manages(found.access))
      throw new Refusal(
        "seen_others_work",
        "This student has had access to classmates' work, so only an instructor can submit for them.",
      );
    const receivedAt = input.receivedAt ?? now;
    if (receivedAt > now)
      throw invalidField("receivedAt", "This time is in the future. Choose an earlier one.");
    await requireNextAttempt(tx, submitter, receivedAt);
    const staff = { personId: changedBy(actor), reason, receivedAt };
    const work = { files: [columnsOfFile(uploadOf(context))], text: null, staff };
    return takeAttempt(context, submitter, studentId, work, facts.sign);
  },
});

/** Refuses an assignment that staff can't submit to. */
function requireTaken(assignment: AssignmentsTable): void {
  if (!assignment.published) throw new Refusal("not_open", "Publish this assignment first.");
  if (assignment.files_max === 0)
    throw new Refusal("no_files", "This assignment accepts only text, no files.");
  // Staff who submit anonymous work would recognize it later, and learn the student's pseudonym.
  if (assignment.hides_names)
    throw new Refusal(
      "names_hidden",
      "This assignment is graded anonymously, so only the student can submit. Give them an extension instead.",
    );
}

/** Refuses work that would replace an unreleased grade, or come before the attempt that it follows. */
async function requireNextAttempt(
  tx: Kysely<AssignmentsTables>,
  { assignment, owner }: SubmissionContext,
  receivedAt: number,
): Promise<void> {
  const earlier = await submissionOf(tx, assignment.id, owner);
  if (earlier === undefined) return;
  const { grade } = await stateOf(tx, earlier);
  if (grade?.attempt === earlier.attempt && grade.releasedAt === null && !grade.isFromTests)
    throw new Refusal(
      "already_graded",
      "This student's work has a grade. Release it before you submit more.",
    );
  const latest = await tx
    .selectFrom("submission_attempts")
    .select("received_at")
    .where("submission_id", "=", earlier.id)
    .where("attempt", "=", earlier.attempt)
    .executeTakeFirstOrThrow();
  if (receivedAt < latest.received_at)
    throw invalidField("receivedAt", "The student submitted something after this time. Choose a later one.");
}
