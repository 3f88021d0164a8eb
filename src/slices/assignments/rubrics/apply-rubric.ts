import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gradesIn } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import {
  loadScoreMover,
  type RubricRow,
  requireProposal,
  selectScores,
  updateRubric,
} from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { requireNoGradeAbove, scaleGrades, scalesGradesField } from "../assignment/scale-grades.ts";
import { forecastScores } from "../grading/forecast.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { operation } from "../tables.ts";
import { proposalFields, takePoints } from "./rubric-change.ts";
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
  refusals: {
    stale_version: "conflict",
    rubric_changing: "conflict",
    no_proposal: "failed_precondition",
    points_below_grade: "failed_precondition",
  },
  async changesGrades({ input, found, database }) {
    const rubric = await requireProposal(database, input.assignmentId, input.version);
    return {
      ...gradesIn(found.row),
      forecast: async () => forecastScores(database, input.assignmentId, await moverTo(database, rubric)),
    };
  },
  async handle(context) {
    const { input, found, actor, tx, now, enqueue } = context;
    const { assignmentId, version } = input;
    const proposal = await requireProposal(tx, assignmentId, version);
    const by = changedBy(actor);
    const best = proposal.points_max_hundredths;
    if (input.scalesGrades && best > 0) await scaleGrades(context, found.row, best, proposal);
    else if (best < found.row.points_max_hundredths) {
      const move = await moverTo(tx, proposal);
      await requireNoGradeAbove(
        tx,
        found.row,
        best,
        ({ byGrader }) => byGrader === null || move(byGrader) === null,
      );
    }
    // The maximum changes together with the scaled scores, so that no one sees them out of the old one.
    await takePoints(tx, found.row, { best, by, now });
    const courseId = found.row.course_id;
    await enqueue(applyRubricJob, { assignmentId, version, by }, { courseId });
    return rubricOf(tx, await updateRubric(tx, proposal, { state: "applying" }));
  },
});

/** What the job would do to each of the assignment's scores, as they are now. */
async function moverTo(database: Database, rubric: RubricRow) {
  const assignment = await assignmentRow(tablesOf(database), rubric.activity_id);
  const scores = await selectScores(database).where("activity_id", "=", assignment.id).execute();
  return loadScoreMover(database, assignment, scores, rubric);
}
