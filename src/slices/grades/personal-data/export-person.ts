/** Someone's grades in the export of their data: those that they can see. */

import { gather } from "#kernel/contributions/point.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import { loadStandings, withActivities } from "#slices/activities/api.ts";
import { gradeIn } from "../final/overrides.ts";
import { gradesOfStudent } from "../get-student-grades.ts";
import type { GradesTables } from "../tables.ts";

/** Hidden columns are for instructors only. */
export const cellsSection = personSectionFor<GradesTables>()({
  name: "gradebook-grades",
  title: "Gradebook grades",
  async page({ db, personId, slices, now }, { limit, offset }) {
    const cells = await db
      .selectFrom("grade_cells")
      .select(["course_id", "column_id as id", "hundredths", "excused", "is_held"])
      .where("student_id", "=", personId)
      .orderBy("column_id")
      .execute();
    const posted = (await withActivities(db, cells, { inTrash: true })).filter((row) => row.posted);
    const held = posted.filter((row) => row.is_held && row.hundredths !== null);
    const standings = await loadStandings({ database: db, slices, now }, held, {
      studentIds: [personId],
      reader: "own",
    });
    const rows = posted
      .map((row) =>
        held.includes(row) && !standings(row, personId).isOverride ? { ...row, hundredths: null } : row,
      )
      // An empty cell would tell of a grade that isn't released.
      .filter(({ hundredths, excused }) => hundredths !== null || excused)
      .slice(offset, offset + limit);
    return {
      rows: rows.map(({ course_id, title, hundredths, points_max_hundredths, excused }) => ({
        course_id,
        title,
        points: hundredths === null ? null : hundredths / 100,
        points_max: points_max_hundredths / 100,
        excused,
      })),
    };
  },
});

/** Overridden and finalized grades, in the courses that show students their total. */
export const courseGradesSection = personSectionFor<GradesTables>()({
  name: "course-grades",
  title: "Course grades",
  async page({ db, personId: studentId, now, slices }, { limit, offset }) {
    const overrides = await db
      .selectFrom("total_overrides")
      .selectAll()
      .where("student_id", "=", studentId)
      .execute();
    const finals = await db
      .selectFrom("final_grades")
      .innerJoin("final_grade_records as record", "record.id", "record_id")
      .select(["record.course_id", "percent", "letter", "calculation", "made_at"])
      .where("student_id", "=", studentId)
      .where("student_count", "is not", null)
      .orderBy("record_id")
      .execute();
    const courseIds = [...new Set([...overrides, ...finals].map((row) => row.course_id))].sort();
    const rows = await gather(courseIds, async (course_id) => {
      const seen = await gradesOfStudent(db, { courseId: course_id, studentId, reader: "own", now, slices });
      if (!seen.scheme.showsTotal) return [];
      return [
        ...overrides
          .filter((row) => row.course_id === course_id)
          .map((row) => ({ course_id, kind: "override", ...gradeIn(row), at: row.changed_at })),
        ...finals
          .filter((row) => row.course_id === course_id && revealsNothing(row.calculation.cells, seen.cells))
          .map((row) => ({ course_id, kind: "final", ...gradeIn(row), at: row.made_at })),
      ];
    });
    return { rows: rows.slice(offset, offset + limit) };
  },
});

/** Whether a final grade is safe to export. It can include grades that aren't released, and the student could work those out from it. */
function revealsNothing(recorded: readonly GradeCell[], seen: readonly GradeCell[]): boolean {
  return recorded.every(
    ({ columnId, points, isReleased }) =>
      points === null ||
      isReleased ||
      seen.some((cell) => cell.columnId === columnId && cell.points === points),
  );
}
