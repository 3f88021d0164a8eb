import { z } from "zod";
import { changedBy, idField, sectionFilterField } from "#slices/courses/api.ts";
import { claimWork, GraderClaim } from "#slices/grading/api.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { listedStudents, submissionsToClaim } from "../submissions/submission-list.ts";
import { operation } from "../tables.ts";

/** Claims the given submission if it needs a grade and is free, or else the next such submission. */
export const claimSubmission = operation({
  name: "assignments.claimSubmission",
  summary: "Gives you the next submission that isn't graded. Other graders get different ones.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    assignmentId: assignmentIdField,
    sectionId: sectionFilterField,
    submissionId: idField("the submission to begin with").optional(),
  }),
  output: GraderClaim,
  policy: isStaffOfAssignment,
  async handle({ input, found, actor, tx, slices, now, skipAudit }) {
    skipAudit();
    const among = await listedStudents(tx, found, found.row, input.sectionId);
    const { ids, withOthers } = await claimWork(
      { tx, now },
      {
        courseId: found.courseId,
        graderId: changedBy(actor),
        candidates: await submissionsToClaim({ database: tx, slices, now }, found.row, among),
        fromId: input.submissionId,
        portion: "one",
      },
    );
    return { claimedId: ids[0] ?? null, withOthers };
  },
});
