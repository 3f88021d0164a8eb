import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { idField } from "#slices/courses/api.ts";
import { GradeRelease } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { releaseJob, releaseOf } from "./release.ts";

/** Returns a release of grades with its progress: the given one, or the latest. */
export const getGradeRelease = operation({
  name: "assignments.getGradeRelease",
  summary: "Returns the progress of a release of grades. Default: the latest.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, releaseId: idField("the release").optional() }),
  output: z
    .object({
      release: GradeRelease.nullable().meta({ description: "Null if nothing was released." }),
      job: jobField,
    })
    .meta({ id: "GradeReleaseAnswer" }),
  policy: isStaffOfAssignment,
  async handle({ input, db }) {
    let select = db
      .selectFrom("grade_releases")
      .selectAll()
      .where("assignment_id", "=", input.assignmentId)
      .orderBy("id", "desc")
      .limit(1);
    if (input.releaseId !== undefined) select = select.where("id", "=", input.releaseId);
    const row = await select.executeTakeFirst();
    if (row === undefined && input.releaseId !== undefined)
      throw new Refusal("not_found", "This assignment doesn't have this release.");
    return {
      release: row === undefined ? null : await releaseOf(db, row),
      job: row?.finished_at === null ? await jobAbout(db, [releaseJob], row.id) : null,
    };
  },
});
