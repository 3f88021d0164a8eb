/** One column in the gradebook for all classes of a course: the share that each student attended. */

import { gradedWork, gradeKey, ungraded } from "#contributions/grades.ts";
import { courseParts } from "#contributions/parts.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { belongs, loadAccessByCourse } from "#slices/courses/api.ts";
import { selectClasses } from "../class/classes.ts";
import type { LiveClassesTables } from "../tables.ts";
import { hasAttended, loadRecords } from "./records.ts";

async function columnsWith(database: Database, key: "id" | "course_id", values: readonly string[]) {
  return tablesOf<LiveClassesTables>(database)
    .selectFrom("attendance_columns")
    .selectAll()
    .where(key, "in", values)
    .execute();
}

/** One or none. */
export const attendanceColumnsIn = (database: Database, courseId: string) =>
  columnsWith(database, "course_id", [courseId]);

export const attendanceThing: ThingKind = {
  kind: "attendance",
  named: async (database, ids) =>
    new Map(
      (await columnsWith(database, "id", ids)).map((row) => [
        row.id,
        { title: row.title, courseId: row.course_id },
      ]),
    ),
};

const about: Subject = {
  kind: attendanceThing.kind,
  path: ({ courseId }) => `/courses/${courseId}/live-classes`,
  async seenBy({ database, actor }, ids) {
    const rows = await columnsWith(database, "id", ids);
    const accessByCourse = await loadAccessByCourse(
      database,
      actor,
      rows.map((row) => row.course_id),
    );
    const seen = rows.filter((row) => belongs(accessByCourse.get(row.course_id) ?? { kind: "outsider" }));
    return new Map(seen.map(({ id, title }) => [id, { title }]));
  },
};

export const attendanceColumn = gradedWork({
  about,
  gradingPath: about.path,
  isParticipation: true,
  inCourse: async (database, courseId) =>
    (await attendanceColumnsIn(database, courseId)).map(({ id, title, points }) => ({
      id,
      title,
      hundredthsMax: points * 100,
      dueAt: null,
      // It runs all term.
      isStarted: async () => true,
    })),
  async grades(database, { courseId, studentIds }) {
    const [column] = await attendanceColumnsIn(database, courseId);
    if (column === undefined || column.points === 0) return new Map();
    const classes = await selectClasses(database)
      .clearSelect()
      .select("id")
      .where("course_id", "=", courseId)
      .execute();
    const records = await loadRecords(
      tablesOf(database),
      classes.map(({ id }) => id),
      studentIds,
    );
    const counted = records.filter(({ status }) => status !== "excused");
    return new Map(
      [...Map.groupBy(counted, (record) => record.person_id)].map(([studentId, own]) => {
        const hundredths = Math.round((column.points * 100 * own.filter(hasAttended).length) / own.length);
        return [gradeKey(column.id, studentId), { ...ungraded, hundredths, isReleased: true }];
      }),
    );
  },
});

export const attendanceParts = courseParts(async (database, courseId) => ({
  grades: (await attendanceColumnsIn(database, courseId)).some(({ points }) => points > 0),
}));
