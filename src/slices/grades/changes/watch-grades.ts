/** Runs the calculation before and after a command that declares `changesGrades` or `announcesGrades`. */

import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import {
  forecastFor,
  type GradeScope,
  gradeWatchers,
  type JobForecast,
  type WatchedCommand,
} from "#kernel/contributions/grade-changes.ts";
import {
  type ActivityRow,
  activitiesIn,
  affectedWork,
  announceGradeChanges,
  idsWithReleasedGrades,
  idsWithWork,
  recordRecalculation,
} from "#slices/activities/api.ts";
import { rolesIn, studentIdsOf } from "#slices/courses/api.ts";
import type { GradesTables } from "../tables.ts";
import { followNewMaximums } from "./new-maximum.ts";
import { reportOf } from "./report.ts";
import { changedGrades, changedTotals, loadSeen, recalculatedGrades } from "./seen-grades.ts";

export const gradeWatcher = gradeWatchers(async (command, scope) => {
  const work = await affectedWork(command, scope);
  // Comparing totals is costly, and a change to the outline can only show or hide a make-up that is in a module.
  const canMatter = (row: ActivityRow) => row.module_id !== null || scope.activityIds !== undefined;
  if (scope.onlyMakeUps && !work.named.some(canMatter)) return async () => null;
  const compare = await startComparison(command, scope, work);
  return async () => {
    // What only concerns some students can't change a maximum.
    if (scope.studentIds === undefined) await followNewMaximums(command, work.named);
    return compare();
  };
});

/**
 * Calculates what students see now. Returns a function that calculates it again after the command, then announces and reports the
 * difference.
 */
async function startComparison(
  command: WatchedCommand,
  scope: GradeScope,
  { named, all }: Awaited<ReturnType<typeof affectedWork>>,
) {
  const { courseId } = scope;
  const { columnIds, withTotals, anonymousWork } = await whatToCompare(command, scope, all);
  if (columnIds.size === 0 && !withTotals) return async () => null;
  const studentIds = await studentsIn(command, scope, named);
  if (studentIds === null) return async () => null;
  const question = { courseId, columnIds, withTotals, studentIds };
  const before = await loadSeen(command, question);

  return async () => {
    const forecast = await scope.forecast?.();
    const after = await loadSeen(command, { ...question, forecast });
    const grades = changedGrades(before.byStaff, after.byStaff).filter(({ hidesNames }) => !hidesNames);
    const known = new Set(grades.map(({ activityId, studentId }) => gradeKey(activityId, studentId)));
    await announceGradeChanges(
      command,
      changedGrades(before.byStudents, after.byStudents).flatMap(({ activityId, studentId, pointsAfter }) =>
        pointsAfter === null || isLeftToJob(forecast, activityId, studentId)
          ? []
          : { activityId, studentId, isConcealed: !known.has(gradeKey(activityId, studentId)) },
      ),
    );
    // While names are hidden, late days can change a grade in a way that staff mustn't see.
    const hidesNames = (id: string) => before.byStudents.columns.get(id)?.hidesNames;
    const recalculated = [
      ...recalculatedGrades(before.byStaff, after.byStaff).filter((each) => !hidesNames(each.activity_id)),
      ...recalculatedGrades(before.byStudents, after.byStudents).filter((each) =>
        hidesNames(each.activity_id),
      ),
    ];
    await recordRecalculation(
      command,
      recalculated.map((each) => ({ ...each, course_id: courseId })),
    );
    const totals = changedTotals(before.byStaff, after.byStaff);
    return command.isReported ? reportOf(command, scope, { grades, totals, anonymousWork }) : null;
  };
}

/** Whether the job, and not the command, tells the student of this changed grade. */
function isLeftToJob(all: JobForecast | undefined, activityId: string, studentId: string): boolean {
  const forecast = forecastFor(all, activityId);
  if (forecast === undefined) return false;
  if ("cells" in forecast) return true;
  if ("isReleased" in forecast) return forecast.studentIds.has(studentId);
  return forecast.activityId === activityId && forecast.points.has(studentId);
}

/** Only work in which students can have seen a grade is calculated, so before a release, nothing is. */
async function whatToCompare(command: WatchedCommand, scope: GradeScope, work: readonly ActivityRow[]) {
  const { database } = command;
  const affected = work.filter((row) => row.graded && row.deleted_at === null);
  const candidates = scope.withTotals ? await activitiesIn(database, [scope.courseId]) : affected;
  const ids = candidates.map(({ id }) => id);
  const released = new Set(await idsWithReleasedGrades(database, ids));
  const unreleased = ids.filter((id) => !released.has(id));
  const entered = await enteredGrades(database, scope, unreleased).select("column_id").execute();
  const graded = new Set([
    ...released,
    ...entered.map((row) => row.column_id),
    // Also include work whose facts are still being recorded, because its stored facts may be out of date.
    ...candidates.flatMap((row) => (row.facts_cursor === null ? [] : row.id)),
  ]);
  const isGiven = (id: string) => scope.isGiven !== undefined && scope.activityIds?.includes(id);
  const columnIds = graded.intersection(new Set(affected.map(({ id }) => id)));
  // Even before its release, work can take late days from other work.
  const canChangeGrades = (row: ActivityRow) =>
    (row.posted && released.has(row.id)) ||
    (row.late_policy !== "none" && columnIds.size > 0 && scope.activityIds?.includes(row.id));
  return {
    columnIds,
    withTotals: scope.withTotals === true && graded.size > 0,
    // This list must not depend on any one student's work. After an extension, even a count would reveal whether that student was late.
    anonymousWork: affected
      .filter((row) => row.hides_names && canChangeGrades(row) && !isGiven(row.id))
      .map(({ id, title }) => ({ activityId: id, title })),
  };
}

function enteredGrades(database: Database, { courseId }: GradeScope, columnIds: readonly string[]) {
  return tablesOf<GradesTables>(database)
    .selectFrom("grade_cells")
    .distinct()
    .where("course_id", "=", courseId)
    .where("column_id", "in", ["", ...columnIds])
    .where("hundredths", "is not", null);
}

/**
 * The students whose grades must be compared, or null if there are none. Students who have left see no grades, and a change to
 * an activity can only affect students who have work or a grade in it, unless it replaces other work.
 */
async function studentsIn(
  command: WatchedCommand,
  scope: GradeScope,
  named: readonly ActivityRow[],
): Promise<string[] | null> {
  const { database } = command;
  const { courseId, studentIds, activityIds, withTotals } = scope;
  if (studentIds !== undefined) {
    const roles = await rolesIn(database, courseId, studentIds);
    return [...new Set(studentIds)].filter((id) => roles.get(id) === "student").sort();
  }
  const enrolled = [...(await studentIdsOf(database, courseId))].sort();
  if (activityIds === undefined || withTotals || named.some((row) => row.replaces !== null)) return enrolled;
  const entered = await enteredGrades(
    database,
    scope,
    named.map(({ id }) => id),
  )
    .select("student_id")
    .execute();
  const involved = new Set([...(await idsWithWork(command, named)), ...entered.map((row) => row.student_id)]);
  return involved.size === 0 ? null : enrolled.filter((id) => involved.has(id));
}
