/** What would make final grades wrong. Pure functions. */
import { median } from "simple-statistics";
import { countedPoints, filteredPath, hasState } from "#shared/grade-totals/cell-states.ts";
import type { GradeCell, GradeColumn, GradingScheme } from "../schema.ts";
import { type Finding, type FindingKind, finding, type NamedStudent } from "./finding-schema.ts";
import { unusualGrades } from "./unusual-grades.ts";

export interface CheckedColumn extends GradeColumn {
  readonly isExam: boolean;
  /** Points for taking part say nothing about a student's other grades. */
  readonly isParticipation: boolean;
}

export interface CheckedStudent {
  readonly studentId: string;
  readonly name: string;
  readonly sectionIds: readonly string[];
  readonly cells: ReadonlyMap<string, GradeCell>;
  /** The letter that an instructor has given instead of the calculated one. */
  readonly overriddenLetter: string | null;
}

export interface CheckedCourse {
  readonly courseId: string;
  readonly scheme: GradingScheme;
  readonly columns: readonly CheckedColumn[];
  readonly students: readonly CheckedStudent[];
  readonly sectionNames: ReadonlyMap<string, string>;
}

/** All that the gradebook itself shows. */
export function findingsIn(course: CheckedCourse): Finding[] {
  return [
    ...aboutCells(course),
    ...aboutUnusualGrades(course),
    ...aboutDrops(course),
    ...aboutScheme(course),
  ];
}

/** A missing grade counts as 0 even if it's dropped, because it then uses up a drop. */
const isZero = (cell: GradeCell) =>
  cell.points === null && ["missing_counted", "dropped"].includes(cell.fate);
const lacksGrade = (cell: GradeCell) =>
  isZero(cell) || cell.fate === "missing_ignored" || hasState(cell, "empty");

function kindsOf(cell: GradeCell, column: CheckedColumn): FindingKind[] {
  if (!column.counts) return cell.isUnassigned ? [] : ["not_counted"];
  if (column.hidesNames) return ["anonymous"];
  const { pointsMax, isExam } = column;
  if (isExam && isZero(cell)) return ["missed_exam"];
  if (lacksGrade(cell)) return [isZero(cell) ? "zero" : cell.isMissing ? "missing" : "empty"];
  const isAboveMax = pointsMax > 0 && countedPoints(cell) !== null && (cell.points ?? 0) > pointsMax;
  const states = (["to_grade", "unreleased", "not_counted"] as const).filter((state) =>
    hasState(cell, state),
  );
  return isAboveMax ? [...states, "above_max"] : states;
}

function pathOf(courseId: string, kind: FindingKind, { columnId, work, posted }: GradeColumn): string {
  if (work !== null && (kind === "anonymous" || kind === "to_grade" || (kind === "unreleased" && posted)))
    return work.gradingPath;
  if (kind === "missed_exam" || kind === "zero") return filteredPath(courseId, "missing", columnId);
  const isState = kind === "to_grade" || kind === "empty" || kind === "missing" || kind === "unreleased";
  return filteredPath(courseId, isState ? kind : "all", columnId);
}

/** Exams come first, and then the work with the most points. */
function aboutCells({ courseId, columns, students }: CheckedCourse): Finding[] {
  return columns
    .toSorted((one, other) => Number(other.isExam) - Number(one.isExam) || other.pointsMax - one.pointsMax)
    .flatMap((column) => {
      const found = students.flatMap(({ name, cells }) => {
        const cell = cells.get(column.columnId);
        return cell === undefined ? [] : kindsOf(cell, column).map((kind) => ({ kind, name }));
      });
      return [...Map.groupBy(found, ({ kind }) => kind)].map(([kind, some]) =>
        finding(
          kind,
          column.title,
          pathOf(courseId, kind, column),
          some.map(({ name }) => ({ name })),
        ),
      );
    });
}

function aboutUnusualGrades({ courseId, columns, students, sectionNames }: CheckedCourse): Finding[] {
  const compared = columns.filter(
    ({ counts, pointsMax, isParticipation }) => counts && pointsMax > 0 && !isParticipation,
  );
  const graded = students.map(({ studentId, sectionIds, cells }) => ({
    studentId,
    sectionIds,
    shares: new Map(
      compared.flatMap(({ columnId, pointsMax }) => {
        const cell = cells.get(columnId);
        // A late deduction explains a low grade, and one above the maximum has a finding of its own.
        const isExplained = cell === undefined || cell.isExcused || (cell.isLate && !cell.isOverride);
        return isExplained || cell.points === null || cell.points > pointsMax
          ? []
          : [[columnId, cell.points / pointsMax] as const];
      }),
    ),
  }));
  const byColumn = Map.groupBy(
    unusualGrades(
      compared.map(({ columnId }) => columnId),
      graded,
    ),
    ({ columnId }) => columnId,
  );
  const byId = new Map(students.map((student) => [student.studentId, student]));
  return compared.flatMap(({ columnId, title, pointsMax }) => {
    const path = filteredPath(courseId, "all", columnId);
    const named: NamedStudent[] = [];
    const groups: Finding[] = [];
    for (const unusual of byColumn.get(columnId) ?? []) {
      const percent = Math.round(100 * unusual.gap);
      if (unusual.of === "class") groups.push({ ...finding("unusual_class", title, path), percent });
      else if (unusual.of === "section")
        groups.push({
          ...finding("unusual_section", title, path),
          percent,
          within: sectionNames.get(unusual.sectionId) ?? "",
        });
      else {
        const student = byId.get(unusual.studentId);
        const points = student?.cells.get(columnId)?.points ?? 0;
        named.push({ name: student?.name ?? "", points, usualPercent: Math.round(100 * unusual.usual) });
      }
    }
    return named.length === 0
      ? groups
      : [...groups, { ...finding("unusual_grade", title, path, named), pointsMax }];
  });
}

/** Work that is out of place in a category that drops grades: an exam among other work, or twice as large as the rest. */
function aboutDrops({ courseId, scheme, columns }: CheckedCourse): Finding[] {
  return scheme.categories.flatMap(({ categoryId, title, dropLowest }) => {
    const inCategory = columns.filter(
      (column) => column.categoryId === categoryId && column.counts && column.pointsMax > 0,
    );
    return (dropLowest === 0 ? [] : inCategory).flatMap((column) => {
      const others = inCategory.filter((other) => other !== column);
      if (others.length === 0) return [];
      const isLarge = column.pointsMax >= 2 * median(others.map(({ pointsMax }) => pointsMax));
      const isOutOfPlace =
        isLarge || (column.isExam && others.filter(({ isExam }) => isExam).length < others.length / 2);
      return isOutOfPlace
        ? {
            ...finding("droppable", column.title, filteredPath(courseId, "all", column.columnId)),
            within: title,
          }
        : [];
    });
  });
}

function aboutScheme({ courseId, scheme, columns, students }: CheckedCourse): Finding[] {
  const path = `/courses/${courseId}/grades/scheme`;
  const weighted = scheme.method === "weighted" ? scheme.categories.filter(({ weight }) => weight > 0) : [];
  const sum = weighted.reduce((all, { weight }) => all + weight, 0);
  const lowest = Math.min(...scheme.letters.map(({ from }) => from));
  const isUsed = (categoryId: string) =>
    columns.some((column) => column.categoryId === categoryId && column.counts);
  const withOtherLetters = students.flatMap(({ name, overriddenLetter: letter }) =>
    letter === null || scheme.letters.some((each) => each.letter === letter) ? [] : { name, letter },
  );
  const hasLetters = scheme.letters.length > 0;
  const found: (Finding | false)[] = [
    // Three thirds of 33.33 are meant to be the whole.
    weighted.length > 0 && Math.abs(sum - 100) > 0.05 && { ...finding("weights", "", path), percent: sum },
    ...weighted.map(({ categoryId, title }) => !isUsed(categoryId) && finding("empty_category", title, path)),
    !hasLetters && finding("no_letters", "", path),
    hasLetters && lowest > 0 && { ...finding("below_letters", "", path), percent: lowest },
    hasLetters &&
      withOtherLetters.length > 0 &&
      finding("unknown_letter", "", `/courses/${courseId}/grades/final#final-adjust`, withOtherLetters),
  ];
  return found.filter((each) => each !== false);
}
