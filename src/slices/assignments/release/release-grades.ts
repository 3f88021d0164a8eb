import type { Kysely } from "kysely";
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { releaseEnteredGrades } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { releasesGrades } from "#slices/grading/api.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { releaseMax, submissionIdField } from "../submissions/submission-schema.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { gradesOfRelease } from "./affected-grades.ts";
import { beginRelease } from "./release.ts";

/**
 * Releases the grades of the chosen submissions, or of all that are graded. The first ones immediately, the rest in the
 * background. Grades given after this call stay private.
 */
export const releaseGrades = operation({
  name: "assignments.releaseGrades",
  summary: "Releases the grades of an assignment to its students: selected ones, or all.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    submissionIds: z
      .array(submissionIdField)
      .min(1)
      .max(releaseMax)
      .optional()
      .meta({ description: "The submissions whose grades to release. Default: all graded ones." }),
  }),
  output: z
    .object({
      assignmentId: z.string(),
      released: z
        .int()
        .meta({ description: "The number of grades that students can see now and couldn't before." }),
      remaining: z.int().meta({
        description: "Grades that are still hidden. Those in this release follow in the background.",
      }),
      releaseId: z.string().nullable().meta({
        description:
          "Use this to check the progress or undo the release. Null if there was nothing to release.",
      }),
    })
    .meta({ id: "ReleasedGrades" }),
  policy: releasesGrades(isStaffOfAssignment),
  refusals: { not_graded: "failed_precondition" },
  changesGrades: gradesOfRelease,
  async handle({ input, found: { courseId, row }, actor, tx, now, newId, emit, enqueue, slices }) {
    const { assignmentId } = input;
    const chosen = input.submissionIds === undefined ? null : [...new Set(input.submissionIds)];
    if (chosen !== null) await requireGraded(tx, assignmentId, chosen);
    else await releaseEnteredGrades({ tx, now, newId, emit, slices }, row);
    const begun = await beginRelease(
      { tx, now, newId, emit, enqueue, slices, by: changedBy(actor) },
      {
        assignment_id: assignmentId,
        course_id: courseId,
        kind: "release",
        undoes: null,
        chosen,
        reason: "",
      },
    );
    const { remaining } = await tx
      .selectFrom("grades")
      .select((each) => each.fn.countAll<number>().as("remaining"))
      .where("assignment_id", "=", assignmentId)
      .where("released_at", "is", null)
      .executeTakeFirstOrThrow();
    return {
      assignmentId,
      released: begun?.done ?? 0,
      remaining: Number(remaining),
      releaseId: begun?.release.id ?? null,
    };
  },
});

/** Refuses ids that aren't graded submissions of this assignment. */
async function requireGraded(
  tx: Kysely<AssignmentsTables>,
  assignmentId: string,
  submissionIds: readonly string[],
): Promise<void> {
  const known = await tx
    .selectFrom("submissions")
    .select("id")
    .where("assignment_id", "=", assignmentId)
    .where("id", "in", submissionIds)
    .execute();
  if (known.length < submissionIds.length)
    throw invalidField("submissionIds", "Some of these submissions belong to another assignment.");
  const graded = await tx
    .selectFrom("grades")
    .select("submission_id")
    .distinct()
    .where("submission_id", "in", submissionIds)
    .execute();
  const ungraded = submissionIds.length - graded.length;
  if (ungraded > 0)
    throw new Refusal(
      "not_graded",
      `${ungraded} of the selected submissions ${ungraded === 1 ? "has" : "have"} no grade yet. Nothing was released.`,
    );
}
