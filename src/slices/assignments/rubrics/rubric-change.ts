/** Replaces a rubric: immediately if nothing was graded with the old one, otherwise as a proposal to confirm. */

import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { recordAllFacts, setActivity } from "#slices/activities/api.ts";
import { nextVersion, versionField } from "#slices/courses/api.ts";
import { bestOf, type Criterion, fromHundredths, requireSound, selectScores } from "#slices/grading/api.ts";
import { highestPoints } from "../assignment/scale-grades.ts";
import { assignmentIdField } from "../schema.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { latestVersion, refuseWhileApplying, rubricsInForce, type StoredRubric } from "./rubrics.ts";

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

/** Refuses unless `seen` is the version of the newest rubric, current or proposed. */
async function requireRubricVersion(tx: Db, assignmentId: string, seen: number): Promise<void> {
  const { current, next } = await rubricsInForce(tx, assignmentId);
  const version = next?.row.version ?? current?.row.version ?? 0;
  if (version !== seen)
    throw new Refusal(
      "stale_version",
      `Someone changed the rubric in the meantime. Check the latest version (${version}), then try again.`,
      { kind: "conflict" },
    );
}

/** Stores the rubric and returns its row. It is `proposed` if it would change existing grades. */
export async function putRubric(tx: Db, options: RubricInput): Promise<StoredRubric> {
  const { assignment, criteria } = options;
  await requireRubricVersion(tx, assignment.id, options.seen);
  refuseWhileApplying(await rubricsInForce(tx, assignment.id));
  const { testHundredths = 0 } = options;
  const best = criteria.length === 0 ? assignment.points_max_hundredths : bestOf(criteria) + testHundredths;
  requireSound(criteria, (options.takesPoints ? best : assignment.points_max_hundredths) - testHundredths);
  if (best < assignment.points_max_hundredths) await requireNoGradeByPointsAbove(tx, assignment, best);
  const grades = await gradesByRubric(tx, assignment.id);
  // A new maximum changes what grades without the rubric are worth, too.
  const anyGrade = tx
    .selectFrom("grades")
    .select("submission_id")
    .where("assignment_id", "=", assignment.id)
    .limit(1);
  const isProposal =
    grades > 0 || (best !== assignment.points_max_hundredths && (await anyGrade.execute()).length > 0);
  const version = (await latestVersion(tx, assignment.id)) + 1;
  const row = {
    assignment_id: assignment.id,
    version,
    course_id: assignment.course_id,
    criteria,
    points_max_hundredths: best,
    state: isProposal ? "proposed" : "current",
    grades,
    grades_done: 0,
    made_by: options.by,
    made_at: options.now,
    applied_at: isProposal ? null : options.now,
  } as const;
  await retire(tx, assignment.id, isProposal ? ["proposed"] : ["current", "proposed"]);
  await tx.insertInto("rubrics").values(row).execute();
  if (!isProposal) await takePoints(tx, assignment, { best, by: options.by, now: options.now });
  return { row, criteria };
}

/** Ends rubrics in these states. Grades given with them stay readable. */
export async function retire(
  tx: Db,
  assignmentId: string,
  states: readonly ("current" | "proposed")[],
): Promise<void> {
  await tx
    .updateTable("rubrics")
    .set({ state: "past" })
    .where("assignment_id", "=", assignmentId)
    .where("state", "in", states)
    .execute();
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

async function requireNoGradeByPointsAbove(
  tx: Db,
  assignment: AssignmentsTable,
  best: number,
): Promise<void> {
  const highest = await highestPoints(tx, assignment, ({ byGrader }) => byGrader?.rubric_version == null);
  if (highest > best)
    throw new Refusal(
      "points_below_grade",
      `Someone already has ${fromHundredths(highest)} points that were given without the rubric. Change that grade first.`,
      { kind: "failed_precondition" },
    );
}

/** The fields that identify a proposed rubric. */
export const proposalFields = {
  assignmentId: assignmentIdField,
  version: versionField("the proposal"),
} as const;

/** The proposal that was seen. Refuses if there is none or another one. */
export async function requireProposal(
  tx: Kysely<AssignmentsTables>,
  seen: { readonly assignmentId: string; readonly version: number },
) {
  const rubrics = await rubricsInForce(tx, seen.assignmentId);
  refuseWhileApplying(rubrics);
  if (rubrics.next === null)
    throw new Refusal("no_proposal", "There is no proposed change to this rubric.", {
      kind: "failed_precondition",
    });
  await requireRubricVersion(tx, seen.assignmentId, seen.version);
  return rubrics.next;
}
