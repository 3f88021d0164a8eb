/** Builds a gradebook from a few queries: its scheme, its columns, and a row for each student. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Activity, Standing, StandingsQuestion } from "#slices/activities/api.ts";
import {
  isDue,
  loadStandings,
  pathsOf,
  usualDates,
  withParents,
  workInGradebook,
} from "#slices/activities/api.ts";
import { isOwnColumn } from "./own-columns.ts";
import type { GradeCell, GradeColumn, GradeTotal, GradingScheme } from "./schema.ts";
import { categoryIn, loadScheme } from "./scheme.ts";
import type { GradesTables } from "./tables.ts";
import { type Cell, letterOf, type Rules, totalOf } from "./total.ts";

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
  const dueAtOf = (row: Activity) => usualDates(row.declared, row, parents.get(row.parent_id ?? "")).dueAt;
  const scheme = await loadScheme(db, courseId);
  const categoryOf = categoryIn(scheme);
  const columns = activities.map((row) => ({
    columnId: row.id,
    assignmentId: isOwnColumn(row) ? null : row.id,
    title: row.title,
    categoryId: categoryOf(row).categoryId,
    pointsMax: row.points_max_hundredths / 100,
    dueAt: isDue(row.declared, row) ? dueAtOf(row) : null,
    posted: row.posted,
    counts: row.in_total,
    hidesNames: row.hides_names,
    work: isOwnColumn(row) ? null : { kind: row.kind, ...pathsOf(row.declared, row) },
  }));
  return { courseId, slices, scheme, activities, columns };
}

export interface Line {
  readonly cells: readonly GradeCell[];
  readonly total: GradeTotal;
  /** The student's standing in a column. */
  standingIn(columnId: string): Standing;
}

/** The row of each student as the reader may see it. The total only includes what they see. */
export async function loadLines(
  db: Db,
  book: Book,
  { now, ...question }: StandingsQuestion & { readonly now: number },
): Promise<ReadonlyMap<string, Line>> {
  const standings = await loadStandings(
    { database: db, slices: book.slices, now },
    book.activities,
    question,
  );
  const isStaff = question.reader === "staff";
  const columns = book.columns.filter(({ posted }) => isStaff || posted);
  return new Map(
    question.studentIds.map((studentId) => {
      const standingIn = (id: string) => standings({ id }, studentId);
      const cells = columns.flatMap((column): Unfated | [] => {
        const own = standingIn(column.columnId);
        const cell = {
          columnId: column.columnId,
          points: own.hundredths === null ? null : own.hundredths / 100,
          isOverride: own.isOverride && column.assignmentId !== null,
          isReleased: own.isReleased,
          isMissing: own.isMissing,
          isExcused: own.isExcused,
          version: own.cellVersion,
        };
        if (cell.points !== null || own.isAssigned) return cell;
        return isStaff ? { ...cell, isUnassigned: true } : [];
      });
      return [studentId, { ...withTotal(book, columns, cells), standingIn }];
    }),
  );
}

type Unfated = Omit<GradeCell, "fate">;

function withTotal(
  { scheme }: Book,
  columns: readonly GradeColumn[],
  cells: readonly Unfated[],
): Omit<Line, "standingIn"> {
  const columnOf = new Map(columns.map((column) => [column.columnId, column]));
  const rules: Rules = {
    method: scheme.method,
    missing: scheme.missing,
    categories: scheme.categories.map(({ categoryId, weight, dropLowest }) => ({
      categoryId,
      weight: Math.round(weight * 100),
      dropLowest,
    })),
  };
  const counting = cells.flatMap((cell): Cell[] => {
    const column = present(columnOf.get(cell.columnId), "a cell is in a column");
    if (!column.counts || cell.isUnassigned) return [];
    return [
      {
        columnId: cell.columnId,
        categoryId: column.categoryId,
        hundredthsMax: Math.round(column.pointsMax * 100),
        hundredths: cell.points === null ? null : Math.round(cell.points * 100),
        isExcused: cell.isExcused,
        isMissing: cell.isMissing,
      },
    ];
  });
  const total = totalOf(rules, counting);
  const letters = scheme.letters.map(({ letter, from }) => ({ letter, from: Math.round(from * 100) }));
  return {
    cells: cells.map((cell) => ({ ...cell, fate: total.fates.get(cell.columnId) ?? "left_out" })),
    total: {
      percent: total.percent === null ? null : total.percent / 100,
      letter: letterOf(total.percent, letters),
      categories: total.categories.map(({ categoryId, hundredths, hundredthsMax, percent, share }) => ({
        categoryId,
        points: hundredths / 100,
        pointsMax: hundredthsMax / 100,
        percent: percent === null ? null : percent / 100,
        share: share / 100,
      })),
    },
  };
}
