/** Loads how far students are, and what that is worth. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { FactSource, Facts } from "#slices/activities/api.ts";
import { selectPackages } from "../package/packages.ts";
import type { ScormPackagesTable, ScormTables } from "../tables.ts";
import { gradeShare, notStarted, type Progress, storedProgress } from "./progress.ts";

export interface Result {
  readonly isStarted: boolean;
  readonly parts: readonly Progress[];
  /** Both are null until all parts are finished. */
  readonly hundredths: number | null;
  readonly finishedAt: number | null;
  /** Finishing, and each improvement after that, with the points from then on. */
  readonly attempts: NonNullable<Facts["attempts"]>;
}

/** Returns a function for the result of each of these students, who may not have started. */
export async function loadResults(
  database: Database,
  row: ScormPackagesTable,
  studentIds: readonly string[],
) {
  const rows = await tablesOf<ScormTables>(database)
    .selectFrom("scorm_attempts")
    .select(["student_id", "part", "status", "score", "finished_at", "earlier_results"])
    .where("course_id", "=", row.course_id)
    .where("student_id", "in", studentIds)
    .where("package_id", "=", row.id)
    .execute();
  const byStudent = Map.groupBy(rows, (attempt) => attempt.student_id);
  const listed = row.parts;
  return (studentId: string): Result => {
    const own = byStudent.get(studentId) ?? [];
    const parts = listed.map(
      (_, at) => own.filter(({ part }) => part === at).map(storedProgress)[0] ?? notStarted,
    );
    const share = gradeShare(parts);
    if (share === null)
      return { isStarted: own.length > 0, parts, hundredths: null, finishedAt: null, attempts: [] };
    const finishedAt = Math.max(...own.map((attempt) => attempt.finished_at ?? 0));
    // A status without a score can still get worse, so the points at an earlier time are capped at the current ones.
    const pointsAt = (at: number) => {
      const then = own.map(
        (each) => each.earlier_results.find(({ until }) => until > at) ?? storedProgress(each),
      );
      return Math.round(Math.min(gradeShare(then) ?? 0, share) * row.points_max_hundredths);
    };
    const improvedAt = own.flatMap((each) => each.earlier_results.map(({ until }) => until));
    const attempts = [
      finishedAt,
      ...improvedAt.filter((at) => at > finishedAt).sort((one, other) => one - other),
    ].map((submittedAt, at) => ({ attempt: at + 1, submittedAt, hundredths: pointsAt(submittedAt) }));
    return {
      isStarted: true,
      parts,
      hundredths: Math.round(share * row.points_max_hundredths),
      finishedAt,
      attempts,
    };
  };
}

/** A package shows its score itself, so there is nothing to release. */
export const packageFacts: FactSource = async (database, activity, studentIds) => {
  const row = await selectPackages(database).where("id", "=", activity.id).executeTakeFirst();
  if (row === undefined) return [];
  const resultOf = await loadResults(database, { ...row, ...activity }, studentIds);
  return studentIds.map((studentId) => {
    const { isStarted: is_started, hundredths, finishedAt, attempts } = resultOf(studentId);
    if (finishedAt === null) return [studentId, { is_started, is_in_progress: is_started }];
    const grade = activity.graded
      ? { hundredths, graded_at: finishedAt, released_at: 0, attempts: attempts.length > 1 ? attempts : null }
      : {};
    return [studentId, { is_started, is_submitted: true, submitted_at: finishedAt, ...grade }];
  });
};
