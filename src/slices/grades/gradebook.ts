/** Builds a gradebook from a few queries: its scheme, its columns, and a row for each student. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { type GradeSource, gradeKey, type StudentGrade } from "#contributions/grades.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { loadAssigned, workInGradebook } from "#slices/courses/api.ts";
import type { GradeCell, GradeColumn, GradeTotal, GradingScheme } from "./schema.ts";
import type { GradeCellsTable, GradeColumnsTable, GradesTables, GradingSchemesTable } from "./tables.ts";
import { type Cell, letterOf, type Rules, totalOf } from "./total.ts";

type Db = Kysely<GradesTables>;

export const usualScheme: Pick<GradingSchemesTable, "method" | "missing" | "letters" | "shows_total"> = {
  method: "points",
  missing: "ignored",
  letters: [],
  shows_total: true,
};

export interface Book {
  readonly courseId: string;
  readonly scheme: GradingScheme;
  readonly columns: readonly GradeColumn[];
  /** The slices that have columns in it. */
  readonly sources: readonly GradeSource[];
  /** The columns whose work says that it doesn't count. */
  readonly uncountedIds: readonly string[];
  /** The activity that says who each column is for. */
  readonly activityIds: ReadonlyMap<string, string>;
  /** When missing work counts as missing, by column. Milliseconds UTC. */
  readonly missingAfter: ReadonlyMap<string, number | null>;
}

export async function loadBook(db: Db, courseId: string, slices: Contributors): Promise<Book> {
  const row = await db
    .selectFrom("grading_schemes")
    .selectAll()
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const categories = await db
    .selectFrom("grade_categories")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("position")
    .execute();
  const savedColumns = await db
    .selectFrom("grade_columns")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  const work = await workInGradebook({ database: db, slices }, courseId);
  const scheme = row ?? usualScheme;
  const savedById = new Map(savedColumns.map((column) => [column.id, column]));
  return {
    courseId,
    scheme: {
      method: scheme.method,
      missing: scheme.missing,
      letters: scheme.letters.map(({ letter, from }) => ({ letter, from: from / 100 })),
      showsTotal: scheme.shows_total,
      categories: categories.map(({ id, title, weight, drop_lowest }) => ({
        categoryId: id,
        title,
        weight: weight / 100,
        dropLowest: drop_lowest,
      })),
      version: row?.version ?? 1,
    },
    sources: [...new Set(work.map(({ source }) => source))],
    uncountedIds: work.filter(({ counts }) => !counts).map(({ id }) => id),
    activityIds: new Map(work.map((each) => [each.id, each.activityId])),
    missingAfter: new Map(work.map((each) => [each.id, each.missingAfter])),
    columns: [
      ...work.map(({ id, title, hundredthsMax, dueAt, hidesNames, counts, source }) => ({
        ...settingsOf(savedById.get(id)),
        ...(!counts && { counts }),
        columnId: id,
        assignmentId: id,
        title,
        pointsMax: hundredthsMax / 100,
        dueAt,
        hidesNames,
        work: {
          kind: source.about.kind,
          path: source.about.path({ courseId, id }),
          gradingPath: source.gradingPath({ courseId, id }),
        },
      })),
      ...savedColumns
        .filter(({ assignment_id }) => assignment_id === null)
        .map((column) => ({
          ...settingsOf(column),
          columnId: column.id,
          assignmentId: null,
          title: column.title,
          pointsMax: column.hundredths_max / 100,
          dueAt: null,
          hidesNames: false,
          work: null,
        })),
    ],
  };
}

function settingsOf(
  row: GradeColumnsTable | undefined,
): Pick<GradeColumn, "categoryId" | "posted" | "counts"> {
  return {
    categoryId: row?.category_id ?? null,
    posted: row?.posted !== false,
    counts: row?.counts !== false,
  };
}

export interface Line {
  readonly cells: readonly GradeCell[];
  readonly total: GradeTotal;
}

/**
 * Who is reading. `staff` see all grades, students see `own` released ones in visible columns, and `staff_as_student`
 * see what a student sees.
 */
export type Reader = "staff" | "own" | "staff_as_student";

/** The row of each student as the reader may see it. The total only includes what they see. */
export async function loadLines(
  db: Db,
  book: Book,
  {
    studentIds,
    reader,
    now,
  }: { readonly studentIds: readonly string[]; readonly reader: Reader; readonly now: number },
  /** From `gradesIn`, if the caller needs them too. */
  loadedGrades?: ReadonlyMap<string, StudentGrade>,
): Promise<ReadonlyMap<string, Line>> {
  const { courseId } = book;
  const set =
    studentIds.length === 0
      ? []
      : await db
          .selectFrom("grade_cells")
          .selectAll()
          .where("course_id", "=", courseId)
          .where("student_id", "in", studentIds)
          .execute();
  const grades = loadedGrades ?? (await gradesIn(db, book, { studentIds, now }));
  const assigned = await loadAssigned(db, [courseId], studentIds);
  const setOf = new Map(set.map((cell) => [gradeKey(cell.column_id, cell.student_id), cell]));
  return new Map(
    studentIds.map((studentId) => {
      const columns = book.columns.filter(({ posted }) => reader === "staff" || posted);
      const cells = columns.flatMap((column) => {
        const key = gradeKey(column.columnId, studentId);
        // Graders don't see anonymous assignments next to a name.
        const isHidden = reader !== "own" && column.hidesNames;
        const cell = cellOf(column, {
          set: setOf.get(key),
          grade: isHidden ? undefined : grades.get(key),
          reader,
          missingAfter: isHidden ? null : (book.missingAfter.get(column.columnId) ?? null),
          now,
        });
        const activityId = book.activityIds.get(column.columnId) ?? column.columnId;
        if (cell.points !== null || assigned.isFor(activityId, studentId)) return cell;
        return reader === "staff" ? { ...cell, isMissing: false, isUnassigned: true } : [];
      });
      return [studentId, withTotal(book, columns, cells)];
    }),
  );
}

/** What other slices know of these students' work, by `gradeKey`. Includes unreleased and anonymous grades. */
export async function gradesIn(
  db: Db,
  { courseId, sources }: Book,
  { studentIds, now }: { readonly studentIds: readonly string[]; readonly now: number },
): Promise<ReadonlyMap<string, StudentGrade>> {
  if (studentIds.length === 0) return new Map();
  return new Map(await gather(sources, ({ grades }) => grades(db, { courseId, studentIds, now })));
}

type Unfated = Omit<GradeCell, "fate">;

function cellOf(
  { columnId, assignmentId, posted }: GradeColumn,
  known: {
    readonly set: GradeCellsTable | undefined;
    readonly grade: StudentGrade | undefined;
    readonly reader: Reader;
    /** For everyone. Null if nothing is missing, or if we can't say. */
    readonly missingAfter: number | null;
    readonly now: number;
  },
): Unfated {
  const { set, grade, reader, missingAfter, now } = known;
  const isOverride = set !== undefined && set.hundredths !== null;
  const hundredths = set?.hundredths ?? grade?.hundredths ?? null;
  const isReleased = posted && hundredths !== null && (isOverride || grade?.isReleased === true);
  const isSeen = reader === "staff" || isReleased;
  const deadline = grade?.ownMissingAfter ?? missingAfter;
  const isOverdue = deadline !== null && deadline < now;
  return {
    columnId,
    points: hundredths === null || !isSeen ? null : hundredths / 100,
    isOverride: isOverride && assignmentId !== null,
    isReleased,
    isMissing: isOverdue && grade?.isExpected !== false && grade?.isSubmitted !== true && hundredths === null,
    isExcused: set?.excused === true,
    version: set?.version ?? 1,
  };
}

function withTotal({ scheme }: Book, columns: readonly GradeColumn[], cells: readonly Unfated[]): Line {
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
