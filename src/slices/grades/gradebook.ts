/** Builds a gradebook from a few queries: its scheme, its columns, and a row for each student. */

import type { Kysely } from "kysely";
import { lookUp } from "#base/look-up.ts";
import type { Time } from "#base/time.ts";
import { classAbsences } from "#contributions/absences.ts";
import type { AfterCurve } from "#contributions/gradebook.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { BareCell } from "#shared/grade-totals/calculation.ts";
import { calculator, curved } from "#shared/grade-totals/calculation.ts";
import type { GradeCell, GradeCurve, GradeTotal } from "#shared/grade-totals/schema.ts";
import type { Activity, Standing, StandingsQuestion } from "#slices/activities/api.ts";
import {
  activitiesIn,
  extraLateDaysIn,
  isAttendance,
  isDue,
  loadStandings,
  pathsOf,
  replacementsIn,
  usualDates,
  withParents,
  workInGradebook,
} from "#slices/activities/api.ts";
import { gradeIn, overridesOf } from "./final/overrides.ts";
import { isOwnColumn } from "./own-columns.ts";
import type { GradeColumn, GradingScheme } from "./schema.ts";
import { categoryIn, loadScheme } from "./scheme.ts";
import type { GradesTables } from "./tables.ts";

type Db = Kysely<GradesTables>;

export interface Book {
  readonly courseId: string;
  readonly slices: Contributors;
  readonly scheme: GradingScheme;
  /** Its activities, in the order of `columns`. */
  readonly activities: readonly Activity[];
  readonly columns: readonly GradeColumn[];
}

export async function loadBook(db: Db, courseId: string, slices: Contributors): Promise<Book> {
  const work = await workInGradebook({ database: db, slices }, courseId);
  const activities = [...work.filter((row) => !isOwnColumn(row)), ...work.filter(isOwnColumn)];
  const parents = await withParents(db, activities);
  const dueAtOf = (row: Activity) => usualDates(row.declared, row, lookUp(parents, row.parent_id)).dueAt;
  const scheme = await loadScheme(db, courseId);
  const all = await activitiesIn(db, [courseId]);
  const categoryOf = categoryIn(scheme, all);
  const replacements = replacementsIn(all);
  const curves = await loadCurves(db, [courseId]);
  const columns = activities.map((row) => ({
    columnId: row.id,
    assignmentId: isOwnColumn(row) ? null : row.id,
    title: row.title,
    categoryId: categoryOf(row).categoryId,
    pointsMax: row.points_max_hundredths / 100,
    dueAt: isDue(row.declared, row) ? dueAtOf(row) : null,
    posted: row.posted,
    counts: row.in_total,
    curve: curveAt(curves.get(row.id), row.points_max_hundredths),
    ...(replacements.has(row.id) && { replaces: replacements.get(row.id) }),
    hidesNames: row.hides_names,
    work: isOwnColumn(row)
      ? null
      : {
          kind: row.kind,
          ...(row.declared.isInPerson && { isInPerson: true }),
          ...pathsOf(row.declared, row),
        },
  }));
  return { courseId, slices, scheme, activities, columns };
}

async function loadCurves(db: Db, courseIds: readonly string[]) {
  const rows = await db.selectFrom("grade_curves").selectAll().where("course_id", "in", courseIds).execute();
  return new Map(rows.map((row) => [row.column_id, row]));
}

/** Returns a function that applies a column's curve to points. For lists of work, which show grades without loading a gradebook. */
export async function loadAfterCurve(database: Database, courseIds: readonly string[]): Promise<AfterCurve> {
  const curves = await loadCurves(tablesOf<GradesTables>(database), courseIds);
  return ({ id, points_max_hundredths: max }, points) =>
    curves.has(id) ? curved(points, { curve: curveAt(curves.get(id), max), pointsMax: max / 100 }) : null;
}

/** Points that a curve adds are scaled with the maximum. */
export function curveAt(
  row: GradesTables["grade_curves"] | undefined,
  hundredthsMax: number,
): GradeCurve | null {
  if (row === undefined) return null;
  const { curve, hundredths_max: earlierMax } = row;
  if (curve.method !== "add" || earlierMax === 0 || hundredthsMax === 0) return curve;
  return { ...curve, amount: Math.round((100 * curve.amount * hundredthsMax) / earlierMax) / 100 };
}

/** The activity behind a column. Refuses if the gradebook has none with this id. */
export function requireColumn({ activities }: Book, columnId: string): Activity {
  const row = activities.find(({ id }) => id === columnId);
  if (row === undefined) throw new Refusal("not_found", "This gradebook doesn't have this column.");
  return row;
}

export interface Line {
  readonly cells: readonly GradeCell[];
  readonly total: GradeTotal;
  readonly lateDaysLeft: number | null;
  /** How many late days the student has for the term, including any extra ones. */
  readonly lateDaysInAll: number | null;
  /** The student's standing in a column. */
  standingIn(columnId: string): Standing;
}

/** The row of each student as the reader may see it. The total only includes what they see. */
export async function loadLines(
  db: Db,
  book: Book,
  { now, ...question }: StandingsQuestion & { readonly now: Time },
): Promise<ReadonlyMap<string, Line>> {
  const standings = await loadStandings(
    { database: db, slices: book.slices, now },
    book.activities,
    question,
  );
  const overrides = await overridesOf(db, book.courseId, question.studentIds);
  const absentIds = await gather(book.scheme.absences ? classAbsences.of(book.slices) : [], (load) =>
    load(db, book.courseId, question.studentIds),
  );
  const absences = Map.groupBy(absentIds, (studentId) => studentId);
  const extraLateDays = book.scheme.lateDays === 0 ? null : await extraLateDaysIn(db, book.courseId);
  const isStaff = question.reader === "staff";
  const columns = book.columns.filter(({ posted }) => isStaff || posted);
  const hiddenIds = new Set(
    book.columns.flatMap(({ posted, columnId }) => (isStaff || posted ? [] : columnId)),
  );
  const attendanceIds = new Set(
    book.activities.flatMap(({ id, declared }) => (isAttendance(declared) ? id : [])),
  );
  const calculate = calculator(book);
  return new Map(
    question.studentIds.map((studentId) => {
      const standingIn = (id: string) => standings({ id }, studentId);
      const lateDaysInAll = extraLateDays && book.scheme.lateDays + (extraLateDays.get(studentId) ?? 0);
      let lateDaysLeft = lateDaysInAll;
      // Work in a hidden column spends late days too.
      for (const id of lateDaysInAll === null ? [] : hiddenIds)
        lateDaysLeft = standingIn(id).lateDays?.left ?? lateDaysLeft;
      const cells = columns.flatMap((column): BareCell | [] => {
        const own = standingIn(column.columnId);
        lateDaysLeft = own.lateDays?.left ?? lateDaysLeft;
        // A peer review keeps its grade if the work that it follows has a make-up.
        const isOriginal = (id: string) =>
          requireColumn(book, id).replaces?.activityIds.includes(column.columnId);
        if (own.makeUpId !== undefined && hiddenIds.has(own.makeUpId) && isOriginal(own.makeUpId))
          return { ...cellOf(column, own, isStaff), hasHiddenMakeUp: true };
        if (own.hundredths !== null || own.isAssigned)
          return cellOf(column, own, isStaff, { canBeOwed: !attendanceIds.has(column.columnId) });
        return isStaff ? { ...cellOf(column, own, isStaff), isUnassigned: true } : [];
      });
      const override = overrides.get(studentId);
      return [
        studentId,
        {
          ...calculate(cells, override ? gradeIn(override) : null, absences.get(studentId)?.length),
          lateDaysInAll,
          lateDaysLeft,
          standingIn,
        },
      ];
    }),
  );
}

function cellOf(
  { columnId, assignmentId }: GradeColumn,
  own: Standing,
  isStaff: boolean,
  { canBeOwed = true } = {},
): BareCell {
  const isOpen = own.hundredths === null && !own.isExcused;
  // Students can't tell work that isn't graded from a grade that isn't released.
  const isToGrade = isStaff
    ? own.toGrade > 0 && !own.isOverride && !own.isExcused
    : isOpen && own.isSubmitted;
  const hasNoDeadline = (own.dueAt ?? own.closesAt) === null;
  const isExpected = own.missingAfter !== null || (hasNoDeadline && own.isAssigned && !own.isConcealed);
  return {
    columnId,
    points: own.hundredths === null ? null : own.hundredths / 100,
    isOverride: own.isOverride && assignmentId !== null,
    isReleased: own.isReleased,
    isMissing: own.isMissing,
    isExcused: own.isExcused && own.makeUpId === undefined,
    version: own.cellVersion,
    ...(isToGrade && { isToGrade }),
    ...(own.isZeroForMissing && { isZeroForMissing: true }),
    ...(isStaff && own.lock && { lock: own.lock.reason }),
    ...(isStaff && own.hasNoPaper && { hasNoPaper: true }),
    ...(own.isLate && { isLate: true }),
    ...(canBeOwed && isOpen && !own.isSubmitted && isExpected && !own.isOptional && { isOwed: true }),
    ...(own.isOptional && { isOptional: true }),
    ...(own.lateDays?.spent && { lateDays: own.lateDays.spent }),
    ...(own.earlierHundredthsMax !== null && { earlierPointsMax: own.earlierHundredthsMax / 100 }),
  };
}
