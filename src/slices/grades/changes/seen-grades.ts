/** The grades and totals that students see, and what differs between two times. */

import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { JobForecast } from "#kernel/contributions/grade-changes.ts";
import type { CourseGrade } from "#shared/grade-totals/schema.ts";
import type { Standing } from "#slices/activities/api.ts";
import { loadBook, loadLines } from "../gradebook.ts";
import type { GradeColumn } from "../schema.ts";
import type { GradesTables } from "../tables.ts";

export interface SeenQuestion {
  readonly courseId: string;
  readonly studentIds: readonly string[];
  readonly columnIds: ReadonlySet<string>;
  readonly withTotals: boolean;
  readonly forecast?: JobForecast | undefined;
}

interface SeenLine {
  /** By column, after its curve. Excused work is left out. */
  readonly points: ReadonlyMap<string, number>;
  /** The scores that a column's grade is calculated from, as a text to compare. */
  scoresIn(columnId: string): string;
  /** Null unless it was asked for, and students see it. */
  readonly total: CourseGrade | null;
}

/** What some students see at one time. */
export interface Seen {
  readonly columns: ReadonlyMap<string, GradeColumn>;
  readonly lines: ReadonlyMap<string, SeenLine>;
}

/** What the students see, and the part of it that staff may know. They only differ while some work hides names. */
export async function loadSeen(
  { database, slices, now }: Looking,
  { courseId, studentIds, columnIds, withTotals, forecast }: SeenQuestion,
): Promise<{ readonly byStudents: Seen; readonly byStaff: Seen }> {
  const db = tablesOf<GradesTables>(database);
  const whole = await loadBook(db, courseId, slices);
  const hasTotals = withTotals && whole.scheme.showsTotal;
  const asked = whole.columns.filter(({ columnId }) => columnIds.has(columnId));
  const activities = whole.activities.filter(({ id }) => columnIds.has(id));
  const book = hasTotals ? whole : { ...whole, columns: asked, activities };

  async function seenBy(reader: "own" | "staff_as_student"): Promise<Seen> {
    const lines = new Map<string, SeenLine>();
    const loaded = await loadLines(db, book, { studentIds, reader, now, forecast });
    for (const [studentId, { cells, total, standingIn }] of loaded) {
      const points = new Map<string, number>();
      for (const cell of cells)
        if (cell.points !== null && !cell.isExcused)
          points.set(cell.columnId, cell.curvedPoints ?? cell.points);
      lines.set(studentId, {
        points,
        scoresIn: (id) => scoresOf(standingIn(id)),
        total: hasTotals ? total : null,
      });
    }
    return { columns: new Map(asked.map((column) => [column.columnId, column])), lines };
  }
  const byStudents = await seenBy("own");
  const hidesNames = whole.activities.some((row) => row.hides_names);
  return { byStudents, byStaff: hidesNames ? await seenBy("staff_as_student") : byStudents };
}

function scoresOf(standing: Standing): string {
  if (standing.isOverride) return `entered ${standing.hundredths}`;
  const attempts = standing.work?.attempts.flatMap(({ givenHundredths }) => givenHundredths ?? []);
  return String(attempts ?? standing.givenHundredths);
}

/** The grades that are different although their scores are the same, in hundredths. */
export function recalculatedGrades(before: Seen, after: Seen) {
  return changedGrades(before, after).flatMap(({ studentId, activityId, pointsBefore, pointsAfter }) => {
    if (pointsAfter === null || pointsAfter === pointsBefore) return [];
    const [old, current] = [before, after].map(({ lines }) => lines.get(studentId)?.scoresIn(activityId));
    if (old !== current) return [];
    return {
      activity_id: activityId,
      student_id: studentId,
      hundredths_before: Math.round(pointsBefore * 100),
      hundredths_after: Math.round(pointsAfter * 100),
    };
  });
}

/** The grades that are now different or gone. One that wasn't there before has been released, which is no change. */
export function changedGrades(before: Seen, after: Seen) {
  return [...before.lines].flatMap(([studentId, { points }]) =>
    [...points].flatMap(([activityId, pointsBefore]) => {
      const old = before.columns.get(activityId);
      if (old === undefined) return [];
      const { title, pointsMax: pointsMaxAfter, hidesNames } = after.columns.get(activityId) ?? old;
      const pointsAfter = after.lines.get(studentId)?.points.get(activityId) ?? null;
      if (pointsAfter === pointsBefore && pointsMaxAfter === old.pointsMax) return [];
      const figures = { pointsBefore, pointsMaxBefore: old.pointsMax, pointsAfter, pointsMaxAfter };
      return { studentId, activityId, title, ...figures, hidesNames: hidesNames || old.hidesNames };
    }),
  );
}

/** The totals that students saw before, and that are now different. */
export function changedTotals(before: Seen, after: Seen) {
  return [...before.lines].flatMap(([studentId, { total: old }]) => {
    const total = after.lines.get(studentId)?.total;
    if (!old || !total || (old.percent ?? old.letter) === null) return [];
    if (old.percent === total.percent && old.letter === total.letter) return [];
    return {
      studentId,
      percentBefore: old.percent,
      letterBefore: old.letter,
      percentAfter: total.percent,
      letterAfter: total.letter,
    };
  });
}
