/** Changes scores that exist, and keeps the history of grades. */

import type { Kysely } from "kysely";
import type { JsonObject } from "#base/json.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { School } from "#contributions/subject.ts";
import type { EventType } from "#kernel/declare/event.ts";
import type { Score, ScoreChange, ScoredAttempt } from "#slices/grading/api.ts";
import { addToHistory, saveScore, scoredAttempts, withScores } from "#slices/grading/api.ts";
import { watchReleasedGrades } from "../release/changed-grades.ts";
import { recordWork } from "../submissions/facts.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { loadScores } from "./counted-grades.ts";

type Db = Kysely<AssignmentsTables>;

/** What it takes to write grades: the context of a command or of a background step. */
export interface GradeContext {
  readonly tx: Db;
  readonly now: number;
  readonly by: string;
  readonly newId: () => string;
  readonly emit: <Data extends JsonObject>(type: EventType<Data>, data: Data) => void;
}

export interface Change {
  readonly kind: ScoreChange["kind"];
  readonly reason: string;
}

/** Adds an entry to the history of a grade. It has the points that were given, because late deductions are never stored. */
export async function addChange(
  context: Omit<GradeContext, "emit">,
  {
    submission_id,
    student_id,
    assignment_id,
    course_id,
  }: Omit<GradesTable, "attempt" | "graded_by" | "graded_at" | "released_at" | "release_id">,
  {
    attempt,
    hundredths,
    deductions,
    byGrader,
  }: Pick<ScoredAttempt, "attempt" | "hundredths" | "deductions"> & {
    readonly byGrader: Pick<Score, "levels" | "rubric_version" | "feedback"> | null;
  },
  { kind, reason, from }: Change & { readonly from: number | null },
): Promise<void> {
  await addToHistory(context, {
    ...{ work_id: submission_id, student_id, attempt, part_id: "", activity_id: assignment_id, course_id },
    ...{ kind, reason, from_hundredths: from, hundredths, deductions, changed_by: context.by },
    levels: byGrader?.levels ?? null,
    rubric_version: byGrader?.rubric_version ?? null,
    feedback: byGrader?.feedback ?? "",
  });
}

/** Increases the version of these submissions, so that graders who have one open notice. */
export async function markAllAsChanged(
  { tx, by, now }: Pick<GradeContext, "tx" | "by" | "now">,
  submissionIds: readonly string[],
): Promise<void> {
  if (submissionIds.length === 0) return;
  await tx
    .updateTable("submissions")
    .set((each) => ({ version: each("version", "+", 1), updated_by: by, updated_at: now }))
    .where("id", "in", submissionIds)
    .execute();
}

/**
 * Saves new versions of scores of one assignment. Each grade whose points change gets an entry in its history, and its student is told
 * if they have seen it. Returns how many those are. `maxima` are the assignment's points before and after.
 */
export async function changeScores(
  context: GradeContext & Pick<School, "slices">,
  changed: readonly Score[],
  { maxima: [maxBefore, maxAfter], ...change }: Change & { readonly maxima: readonly [number, number] },
): Promise<number> {
  const { tx } = context;
  const [first] = changed;
  if (first === undefined) return 0;
  const submissionIds = [...new Set(changed.map((each) => each.work_id))];
  const byGrade = Map.groupBy(changed, (each) => gradeKey(each.work_id, each.student_id));
  const grades = await tx
    .selectFrom("grades")
    .selectAll()
    .where("submission_id", "in", submissionIds)
    .execute();
  const scoresOf = await loadScores(tx, grades);
  const announce = await watchReleasedGrades(context, grades);
  for (const score of changed) await saveScore(tx, score);
  const changedIds = new Set<string>();
  for (const grade of grades) {
    const own = byGrade.get(gradeKey(grade.submission_id, grade.student_id)) ?? [];
    const before = new Map(scoredAttempts(scoresOf(grade), maxBefore).map((each) => [each.attempt, each]));
    const differing = scoredAttempts(withScores(scoresOf(grade), own), maxAfter).filter((each) => {
      const was = before.get(each.attempt);
      return each.hundredths !== was?.hundredths || each.byGrader?.feedback !== was.byGrader?.feedback;
    });
    // Many attempts can have only a test score, so those only get an entry in the history if they are the latest that changed.
    for (const each of differing.filter((one) => one.isGradedByHand || one === differing.at(-1)))
      await addChange(context, grade, each, {
        ...change,
        from: before.get(each.attempt)?.hundredths ?? null,
      });
    if (differing.length > 0) changedIds.add(grade.student_id);
  }
  await recordWork(
    tx,
    first.activity_id,
    changed.map((each) => each.student_id),
  );
  await markAllAsChanged(context, submissionIds);
  await announce(changedIds);
  return changedIds.size;
}
