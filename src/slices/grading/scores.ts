/** Loads and saves scores, and turns those of one student's work into the points of its attempts. */

import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { pointsOfAttempts } from "#shared/grade-totals/attempt-points.ts";
import type { Applied, DeductedPoints } from "./deductions/deducted.ts";
import { deduct, startOf, sumOf } from "./deductions/deducted.ts";
import type { GradingTables, Score } from "./tables.ts";

const tables = (database: Database) => tablesOf<GradingTables>(database);

/** A query for scores, in the order of work, students and attempts. */
export const selectScores = (database: Database) =>
  tables(database)
    .selectFrom("scores")
    .selectAll()
    .orderBy("work_id")
    .orderBy("student_id")
    .orderBy("attempt")
    .orderBy("part_id");

/** The scores of these pieces of work. With `studentIds`, only theirs. */
export async function scoresOfWork(
  database: Database,
  workIds: readonly string[],
  studentIds?: readonly string[],
): Promise<Score[]> {
  if (workIds.length === 0) return [];
  return selectScores(database)
    .where("work_id", "in", [...new Set(workIds)])
    .$if(studentIds !== undefined, (some) => some.where("student_id", "in", [...new Set(studentIds)]))
    .execute();
}

/** Stores a score, in place of the one that its part had. */
export async function saveScore(tx: Database, score: Score): Promise<void> {
  const { work_id, student_id, attempt, part_id, ...columns } = score;
  await tables(tx)
    .insertInto("scores")
    .values(score)
    .onConflict((conflict) =>
      conflict.columns(["work_id", "student_id", "attempt", "part_id"]).doUpdateSet(columns),
    )
    .execute();
}

/** Deletes the scores of a piece of work, or only one student's. Returns how many there were. */
export async function dropScores(tx: Database, workId: string, studentId?: string): Promise<number> {
  const { numDeletedRows } = await tables(tx)
    .deleteFrom("scores")
    .where("work_id", "=", workId)
    .$call((all) => (studentId === undefined ? all : all.where("student_id", "=", studentId)))
    .executeTakeFirstOrThrow();
  return Number(numDeletedRows);
}

/** `scores` with `changed` in the place of those for the same parts. All are of one student and one piece of work. */
export function withScores(scores: readonly Score[], changed: readonly Score[]): Score[] {
  const byPart = new Map([...scores, ...changed].map((each) => [`${each.attempt} ${each.part_id}`, each]));
  return [...byPart.values()];
}

/** The columns of a score for these points and deductions. Unlike a grade, a score can go below 0. */
export function scorePoints(startHundredths: number, applied: readonly Applied[]): DeductedPoints {
  return {
    hundredths: startHundredths - sumOf(applied),
    deductions: applied.length === 0 ? null : { applied, excessHundredths: 0 },
  };
}

/** An attempt with its points, before any late deduction. */
export interface ScoredAttempt extends DeductedPoints {
  readonly attempt: number;
  /** What its tests add, or what the grader gave for them. Null if it has no score, or the grader's points replace it. */
  readonly testHundredths: number | null;
  /** What a grader gave it. Null if it only has tests. It can be kept from an earlier attempt. */
  readonly byGrader: Score | null;
  readonly isGradedByHand: boolean;
}

/** What a grader gave in place of this attempt's test score. It isn't kept for later attempts, which have their own code. */
export function testsByHandOf({ byGrader, isGradedByHand }: ScoredAttempt): Score["tests_by_hand"] {
  const isWholeGrade = byGrader?.replaces_tests === true && !byGrader.is_adjusted;
  return isGradedByHand && !isWholeGrade ? (byGrader?.tests_by_hand ?? null) : null;
}

/** The attempts that have points, oldest first, given all scores of one student for one piece of work. */
export function scoredAttempts(scores: readonly Score[], hundredthsMax: number): ScoredAttempt[] {
  const byAttempt = [...Map.groupBy(scores, (each) => each.attempt)].sort(([one], [other]) => one - other);
  const parts = byAttempt.map(([attempt, own]) => {
    const score = own.find(({ source }) => source === "grader");
    const tests = own.find(({ source }) => source === "tests");
    return {
      attempt,
      testHundredths: tests?.hundredths ?? null,
      extraHundredths: tests?.extra_hundredths ?? 0,
      grader: score === undefined ? null : graderPoints(score),
    };
  });
  return pointsOfAttempts(parts, hundredthsMax).map(({ grader, startHundredths, ...points }) => ({
    ...points,
    deductions: deduct(startHundredths, grader?.score.deductions?.applied ?? []).deductions,
    byGrader: grader?.score ?? null,
  }));
}

function graderPoints(score: Score) {
  const deducted = sumOf(score.deductions?.applied ?? []);
  const tests = { replacesTests: score.replaces_tests, testHundredths: score.tests_by_hand?.hundredths };
  return { score, hundredths: startOf(score), deducted, ...tests };
}
