/** Runs the calculation before and after a command that declares `changesGrades` or `announcesGrades`. */

import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type GradeScope, gradeWatchers, type WatchedCommand } from "#kernel/declare/grade-changes.ts";
import {
  activitiesIn,
  affectedWork,
  announceGradeChanges,
  idsWithReleasedGrades,
} from "#slices/activities/api.ts";
import { rolesIn, studentIdsOf } from "#slices/courses/api.ts";
import type { GradesTables } from "../tables.ts";
import { reportOf } from "./report.ts";
import { changedGrades, changedTotals, loadSeen } from "./seen-grades.ts";

export const gradeWatcher = gradeWatchers(async (command, scope) => {
  const { courseId } = scope;
  const { columnIds, withTotals, anonymousWork } = await whatToCompare(command, scope);
  if (columnIds.size === 0 && !withTotals) return async () => null;
  const question = { courseId, columnIds, withTotals, studentIds: await studentsIn(command.database, scope) };
  const before = await loadSeen(command, question);

  return async () => {
    const after = await loadSeen(command, question);
    const grades = changedGrades(before.byStaff, after.byStaff).filter(({ hidesNames }) => !hidesNames);
    const known = new Set(grades.map(({ activityId, studentId }) => gradeKey(activityId, studentId)));
    await announceGradeChanges(
      command,
      changedGrades(before.byStudents, after.byStudents).flatMap(({ activityId, studentId, pointsAfter }) =>
        pointsAfter === null
          ? []
          : { activityId, studentId, isConcealed: !known.has(gradeKey(activityId, studentId)) },
      ),
    );
    const totals = changedTotals(before.byStaff, after.byStaff);
    return command.isReported ? reportOf(command, scope, { grades, totals, anonymousWork }) : null;
  };
});

/** Only work in which students can have seen a grade is calculated, so before a release, nothing is. */
async function whatToCompare(command: WatchedCommand, scope: GradeScope) {
  const { database } = command;
  const affected = (await affectedWork(command, scope)).filter(
    (row) => row.graded && row.deleted_at === null,
  );
  const candidates = scope.withTotals ? await activitiesIn(database, [scope.courseId]) : affected;
  const ids = candidates.map(({ id }) => id);
  const released = new Set(await idsWithReleasedGrades(database, ids));
  const graded = new Set([
    ...released,
    ...(await idsWithEnteredGrades(
      database,
      scope,
      ids.filter((id) => !released.has(id)),
    )),
    // Their stored facts may be out of date.
    ...candidates.flatMap((row) => (row.facts_cursor === null ? [] : row.id)),
  ]);
  const isGiven = (id: string) => scope.isGiven !== undefined && scope.activityIds?.includes(id);
  return {
    columnIds: graded.intersection(new Set(affected.map(({ id }) => id))),
    withTotals: scope.withTotals === true && graded.size > 0,
    // It must not depend on any one student's work. Even a count would tell, after an extension, whether they were late.
    anonymousWork: affected
      .filter((row) => row.hides_names && row.posted && released.has(row.id) && !isGiven(row.id))
      .map(({ id, title }) => ({ activityId: id, title })),
  };
}

async function idsWithEnteredGrades(database: Database, { courseId }: GradeScope, ids: readonly string[]) {
  if (ids.length === 0) return [];
  const rows = await tablesOf<GradesTables>(database)
    .selectFrom("grade_cells")
    .select("column_id")
    .distinct()
    .where("course_id", "=", courseId)
    .where("column_id", "in", ids)
    .where("hundredths", "is not", null)
    .execute();
  return rows.map((row) => row.column_id);
}

/** Students who have left see no grades. */
async function studentsIn(database: Database, { courseId, studentIds }: GradeScope): Promise<string[]> {
  if (studentIds === undefined) return [...(await studentIdsOf(database, courseId))].sort();
  const roles = await rolesIn(database, courseId, studentIds);
  return [...new Set(studentIds)].filter((id) => roles.get(id) === "student").sort();
}
