/** One column in the gradebook for all classes of a course: the share that each student attended. */

import { classAbsences } from "#contributions/absences.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { ActivityRow, FactSource } from "#slices/activities/api.ts";
import {
  activityKind,
  activitySubject,
  allActivitiesIn,
  gradesIn,
  recordFacts,
} from "#slices/activities/api.ts";
import { classesByIds, selectClasses } from "../class/classes.ts";
import type { LiveClassesTables } from "../tables.ts";
import { hasAttended, loadRecords } from "./records.ts";

export const attendanceSubject = activitySubject(
  "attendance",
  ({ courseId }) => `/courses/${courseId}/live-classes`,
  { forObservers: true },
);

/** A course has at most one, which may be in the trash. */
export async function attendanceIn(database: Database, courseId: string): Promise<ActivityRow | undefined> {
  return (await allActivitiesIn(database, [courseId])).find(({ kind }) => kind === attendanceSubject.kind);
}

/** For commands that change which classes count, or how. */
export async function gradesOfAttendance({
  database,
  found,
}: {
  readonly database: Database;
  readonly found: { readonly courseId: string };
}) {
  const column = await attendanceIn(database, found.courseId);
  return column === undefined ? null : gradesIn(column);
}

/** How many absences of each student count as if they had attended. */
export async function freeAbsencesIn(database: Database, courseId: string): Promise<number> {
  const row = await tablesOf<LiveClassesTables>(database)
    .selectFrom("attendance_rules")
    .select("free_absences")
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  return row?.free_absences ?? 0;
}

async function recordsInCourse(database: Database, courseId: string, studentIds: readonly string[]) {
  const classes = await selectClasses(database)
    .clearSelect()
    .select("id")
    .where("course_id", "=", courseId)
    .execute();
  return loadRecords(
    tablesOf(database),
    classes.map(({ id }) => id),
    studentIds,
  );
}

/** Each student's absences from classes. They don't depend on the attendance column, or on its free absences. */
export const absencesFromClasses = classAbsences(async (database, courseId, studentIds) =>
  (await recordsInCourse(database, courseId, studentIds)).flatMap(({ status, person_id }) =>
    status === "absent" ? person_id : [],
  ),
);

const attendanceFacts: FactSource = async (
  database,
  { course_id, graded, points_max_hundredths },
  studentIds,
) => {
  if (!graded) return [];
  const records = await recordsInCourse(database, course_id, studentIds);
  const free = await freeAbsencesIn(database, course_id);
  const counted = records.filter(({ status }) => status !== "excused");
  return [...Map.groupBy(counted, (record) => record.person_id)].map(([studentId, own]) => {
    const credited = Math.min(own.length, own.filter(hasAttended).length + free);
    const hundredths = Math.round((points_max_hundredths * credited) / own.length);
    return [studentId, { is_started: true, hundredths, released_at: 0 }];
  });
};

/** Call it after every change to these people's attendance at a class. */
export async function recordAttendance(
  tx: Database,
  classId: string,
  personIds: readonly string[],
): Promise<void> {
  const [row] = personIds.length === 0 ? [] : await classesByIds(tx, [classId]);
  const column = row && (await attendanceIn(tx, row.course_id));
  if (column?.graded) await recordFacts(tx, attendanceFacts, column.id, personIds);
}

export const attendanceColumn = activityKind({
  about: attendanceSubject,
  dates: [],
  facts: attendanceFacts,
  isOnlyColumn: true,
  isParticipation: true,
  isSingle: true,
});
