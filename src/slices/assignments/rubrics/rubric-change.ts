/** Replaces a rubric: immediately if nothing was graded with the old one, otherwise as a proposal to confirm. */

import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { recordAllFacts, setActivity } from "#slices/activities/api.ts";
import { nextVersion, versionField } from "#slices/courses/api.ts";
import {
  bestOf,
  type Criterion,
  fromHundredths,
  proposeRubric,
  type RubricRow,
  refuseWhileApplying,
  requireRubricVersion,
  requireSound,
  rubricsInForce,
  selectScores,
} from "#slices/grading/api.ts";
import { assignmentIdField } from "../schema.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { makeCurrent, scoresToRegrade } from "./regrading.ts";

type Db = Kysely<AssignmentsTables>;

export interface RubricInput {
  readonly assignment: AssignmentsTable;
  readonly criteria: readonly Criterion[];
  /** The version of the rubric or proposal that was seen, 0 for none. */
  readonly seen: number;
  readonly takesPoints: boolean;
  /** The points that it leaves to tests. */
  readonly testHundredths?: number;
  readonly by: string;
  readonly now: number;
}

/** Stores the rubric and returns its row. It is `proposed` if it would change existing grades. */
export async function putRubric(tx: Db, options: RubricInput): Promise<RubricRow> {
  const { assignment, criteria, by, now } = options;
  const rubrics = await rubricsInForce(tx, assignment.id);
  requireRubricVersion(rubrics, options.seen);
  refuseWhileApplying(rubrics);
  const { testHundredths = 0 } = options;
  const best = criteria.length === 0 ? assignment.points_max_hundredths : bestOf(criteria) + testHundredths;
  const max = options.takesPoints ? best : assignment.points_max_hundredths;
  requireSound(criteria, best < max ? bestOf(criteria) : max - testHundredths);
  if (best < max)
    throw new Refusal(
      "rubric_sum",
      `The rubric covers ${fromHundredths(best)} of the assignment's ${fromHundredths(max)} points. Change a level, set the assignment's points to the rubric's total, or leave the rest to code tests.`,
      { kind: "failed_precondition" },
    );
  const grades = await gradesByRubric(tx, assignment.id);
  // A new maximum changes what grades without the rubric are worth, too.
  const anyGrade = tx
    .selectFrom("grades")
    .select("submission_id")
    .where("assignment_id", "=", assignment.id)
    .limit(1);
  const isProposal =
    grades > 0 || (best !== assignment.points_max_hundredths && (await anyGrade.execute()).length > 0);
  const proposal = await proposeRubric(tx, {
    activity_id: assignment.id,
    course_id: assignment.course_id,
    criteria,
    points_max_hundredths: best,
    grades,
    made_by: by,
    made_at: now,
  });
  if (isProposal || (await scoresToRegrade(tx, proposal)).length > 0) return proposal;
  await takePoints(tx, assignment, { best, by, now });
  return makeCurrent(tx, proposal, now);
}

/** Sets the assignment's points to the rubric's. */
export async function takePoints(
  tx: Db,
  assignment: Pick<AssignmentsTable, "id" | "version" | "points_max_hundredths">,
  { best, by, now }: { readonly best: number; readonly by: string; readonly now: number },
): Promise<void> {
  if (best === assignment.points_max_hundredths) return;
  await setActivity(tx, assignment.id, { points_max_hundredths: best, ...nextVersion(assignment, by, now) });
  await recordAllFacts(tx, assignment.id);
}

/** The number of grades given with a rubric, including those of graders who haven't agreed yet. */
async function gradesByRubric(tx: Db, assignmentId: string): Promise<number> {
  const scores = await selectScores(tx)
    .where("activity_id", "=", assignmentId)
    .where("rubric_version", "is not", null)
    .execute();
  const provisional = await tx
    .selectFrom("provisional_grades")
    .select("submission_id")
    .where("assignment_id", "=", assignmentId)
    .where("rubric_version", "is not", null)
    .execute();
  return scores.length + provisional.length;
}

/** The fields that identify a proposed rubric. */
export const proposalFields = {
  assignmentId: assignmentIdField,
  version: versionField("the proposal"),
} as const;
