import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { scaleGrades, scalesGradesField } from "../assignment/scale-grades.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { operation } from "../tables.ts";
import { proposalFields, requireProposal } from "./rubric-change.ts";
import { applyRubricJob } from "./rubric-job.ts";
import { rubricOf } from "./rubrics.ts";

/** Applies a proposed rubric. Grades change in the background, and `getRubric` reports the progress. */
export const applyRubric = operation({
  name: "assignments.applyRubric",
  summary: "Applies a proposed rubric and updates the grades that used the previous one.",
  kind: "command",
  input: z.strictObject({ ...proposalFields, scalesGrades: scalesGradesField }),
  output: Rubric,
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict", rubric_changing: "conflict", no_proposal: "failed_precondition" },
  async handle(context) {
    const { input, found, actor, tx, enqueue } = context;
    const { assignmentId, version } = input;
    const proposal = await requireProposal(tx, input);
    if (input.scalesGrades) await scaleGrades(context, found.row, proposal.row.points_max_hundredths);
    await tx
      .updateTable("rubrics")
      .set({ state: "applying" })
      .where("assignment_id", "=", assignmentId)
      .where("version", "=", version)
      .execute();
    const courseId = found.row.course_id;
    await enqueue(applyRubricJob, { assignmentId, version, by: changedBy(actor) }, { courseId });
    return rubricOf(tx, { ...proposal, row: { ...proposal.row, state: "applying" } });
  },
});
