import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy, idField } from "#slices/courses/api.ts";
import { reasonField, releasesGrades } from "#slices/grading/api.ts";
import { undoMs } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { releaseMax, submissionIdField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { gradesOfRelease } from "./affected-grades.ts";
import { beginRelease } from "./release.ts";

/**
 * Hides released grades: a whole release, which takes no reason within 10 minutes, or chosen ones. The grades and their
 * history are kept.
 */
export const hideGrades = operation({
  name: "assignments.hideGrades",
  summary: "Hides released grades from students again: a whole release, or selected ones.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    releaseId: idField("the release to undo").optional(),
    submissionIds: z
      .array(submissionIdField)
      .min(1)
      .max(releaseMax)
      .optional()
      .meta({ description: "The submissions whose grades to hide, instead of a whole release." }),
    reason: reasonField.default(""),
  }),
  output: z
    .object({
      assignmentId: z.string(),
      hidden: z
        .int()
        .meta({ description: "The number of grades hidden so far. The rest follow in the background." }),
      releaseId: z.string().nullable().meta({ description: "Use this to check the progress." }),
    })
    .meta({ id: "HiddenGrades" }),
  policy: releasesGrades(isStaffOfAssignment),
  refusals: { reason_required: "failed_precondition", release_running: "conflict" },
  changesGrades: gradesOfRelease,
  async handle({ input, found: { courseId }, actor, tx, now, newId, emit, enqueue, slices }) {
    const { assignmentId, releaseId, submissionIds, reason } = input;
    if ((releaseId === undefined) === (submissionIds === undefined))
      throw invalidField("releaseId", "Choose either a release or the submissions whose grades to hide.");
    if (releaseId !== undefined) {
      const release = await tx
        .selectFrom("grade_releases")
        .selectAll()
        .where("id", "=", releaseId)
        .where("assignment_id", "=", assignmentId)
        .where("kind", "=", "release")
        .executeTakeFirst();
      if (release === undefined)
        throw invalidField("releaseId", "This assignment doesn't have this release.");
      if (release.finished_at === null)
        throw new Refusal("release_running", "This release is still running. Try again in a moment.", {
          kind: "conflict",
        });
      if (reason === "" && now - release.made_at > undoMs) throw reasonRequired();
    } else if (reason === "") throw reasonRequired();
    const begun = await beginRelease(
      { tx, now, newId, emit, enqueue, slices, by: changedBy(actor) },
      {
        assignment_id: assignmentId,
        course_id: courseId,
        kind: "hide",
        undoes: releaseId ?? null,
        chosen: submissionIds === undefined ? null : [...new Set(submissionIds)],
        reason: reason === "" ? "The release was undone." : reason,
      },
    );
    return { assignmentId, hidden: begun?.done ?? 0, releaseId: begun?.release.id ?? null };
  },
});

function reasonRequired(): Refusal {
  return new Refusal(
    "reason_required",
    "Students have already seen these grades. Enter a reason for hiding them.",
  );
}
