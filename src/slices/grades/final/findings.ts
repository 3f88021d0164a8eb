/** What would make final grades wrong. Pure functions. */
import { median, sum } from "simple-statistics";
import { present } from "#base/assert.ts";
import { countedPoints, filteredPath, hasState, isAboveMax } from "#shared/grade-totals/cell-states.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import { originalIdOf } from "#slices/activities/api.ts";
import type { GradeColumn, GradingScheme } from "../schema.ts";
import { type Finding, type FindingKind, finding, type NamedStudent } from "./finding-schema.ts";
import { unusualGrades } from "./unusual-grades.ts";

export interface CheckedColumn extends GradeColumn {
  readonly isExam: boolean;
  /** It counts in the default category, because no one has chosen one. */
  readonly isUncategorized: boolean;
  /** Points for taking part say nothing about a student's other grades. */
  readonly isParticipation: boolean;
}

export interface CheckedStudent {
  readonly studentId: string;
  readonly name: string;
  readonly sectionIds: readonly string[];
  readonly cells: ReadonlyMap<string, GradeCell>;
  /** The columns whose work they have started and not submitted. */
  readonly inProgressIds: readonly string[];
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

/** `weight` is its part of the course's total, from 0 to 1, before anything is dropped. */
type WeighedColumn = CheckedColumn & { readonly weight: number };
type WeighedCourse = Omit<CheckedCourse, "columns"> & { readonly columns: readonly WeighedColumn[] };

/** Many exams are columns or assignments in Lyceum, and many timed quizzes are small. So work counts as an exam from this weight on. */
const examWeightMin = 0.1;
/** A mistake that moves a total by less than a percentage point isn't worth a false alarm. */
const effectMin = 0.01;

/** The findings that follow from the gradebook alone. Within each kind, the work with the most weight comes first. */
export function findingsIn(given: CheckedCourse): Finding[] {
  const course = { ...given, columns: weighed(given).sort((one, other) => other.weight - one.weight) };
  return [
    ...aboutCells(course),
    ...aboutUnusualGrades(course),
    ...aboutDrops(course),
    ...aboutScheme(course),
  ];
}

function weighed({ scheme, columns }: CheckedCourse): WeighedColumn[] {
  const pointsOf = (some: readonly CheckedColumn[]) =>
    sum(
      some.map(({ counts, pointsMax, replaces }) => (counts && replaces?.rule !== "make_up" ? pointsMax : 0)),
    );
  // A make-up has the weight of its original.
  const placeOf = (column: CheckedColumn) =>
    columns.find(({ columnId }) => columnId === originalIdOf(column.replaces)) ?? {
      ...column,
      replaces: undefined,
    };
  const allWeights = sum(scheme.categories.map(({ weight }) => weight));
  const isWeighted = scheme.method === "weighted";
  // Without weights, all work is one group.
  return [...Map.groupBy(columns, ({ categoryId }) => (isWeighted ? categoryId : null))].flatMap(
    ([id, group]) => {
      const weight = scheme.categories.find(({ categoryId }) => categoryId === id)?.weight ?? 0;
      const ofGroup = isWeighted ? weight / (allWeights || 1) : 1;
      const points = pointsOf(group) || 1;
      return group.map((column) => ({ ...column, weight: ofGroup * (pointsOf([placeOf(column)]) / points) }));
    },
  );
}

/** A missing grade counts as 0 even if it's dropped, because it then uses up a drop. */
const isZero = (cell: GradeCell) =>
  cell.points === null && ["missing_counted", "dropped"].includes(cell.fate);
const lacksGrade = (cell: GradeCell) =>
  isZero(cell) || cell.fate === "missing_ignored" || hasState(cell, "empty");

function findingKindsOf(cell: GradeCell, column: WeighedColumn, isInProgress: boolean): FindingKind[] {
  if (cell.fate === "made_up") return [];
  if (!column.counts)
    return cell.isUnassigned || column.replaces?.rule === "if_better" ? [] : ["not_counted"];
  if (column.hidesNames) return ["anonymous"];
  const { pointsMax, weight } = column;
  // No one has to do work for extra credit.
  if (lacksGrade(cell) && pointsMax === 0) return [];
  if (isZero(cell)) return [weight >= examWeightMin ? "missed_exam" : "zero"];
  if (lacksGrade(cell)) return [cell.isMissing ? "missing" : isInProgress ? "in_progress" : "empty"];
  const states = (["to_grade", "unreleased", "not_counted"] as const).filter((state) =>
    hasState(cell, state),
  );
  return !cell.isExcused && isAboveMax(cell.points, pointsMax) ? [...states, "above_max"] : states;
}

function pathOf(courseId: string, kind: FindingKind, { columnId, work, posted }: GradeColumn): string {
  if (
    work !== null &&
    (["anonymous", "to_grade", "in_progress"].includes(kind) || (kind === "unreleased" && posted))
  )
    return work.gradingPath;
  if (kind === "missed_exam" || kind === "zero") return filteredPath(courseId, "missing", columnId);
  const isState = kind === "to_grade" || kind === "empty" || kind === "missing" || kind === "unreleased";
  return filteredPath(courseId, isState ? kind : "all", columnId);
}

function aboutCells({ courseId, columns, students }: WeighedCourse): Finding[] {
  return columns.flatMap((column) => {
    const found = students.flatMap(({ name, cells, inProgressIds }) => {
      const cell = cells.get(column.columnId);
      return cell === undefined
        ? []
        : findingKindsOf(cell, column, inProgressIds.includes(column.columnId)).map((kind) => ({
            kind,
            student: { name },
          }));
    });
    return [...Map.groupBy(found, ({ kind }) => kind)].map(([kind, some]) =>
      finding(
        kind,
        column.title,
        pathOf(courseId, kind, column),
        some.map(({ student }) => student),
      ),
    );
  });
}

/** A grade above the maximum has a finding of its own. */
function shareOf(cell: GradeCell | undefined, { pointsMax }: GradeColumn): number | null {
  const points = countedPoints(cell);
  return points === null || (cell?.points ?? 0) > pointsMax ? null : points / pointsMax;
}

function aboutUnusualGrades({ courseId, columns, students, sectionNames }: WeighedCourse): Finding[] {
  const compared = columns.filter(({ weight, isParticipation }) => weight > 0 && !isParticipation);
  const graded = students.map(({ studentId, sectionIds, cells }) => {
    const shares = compared.flatMap((column) => {
      const share = shareOf(cells.get(column.columnId), column);
      return share === null ? [] : [[column.columnId, share] as const];
    });
    return { studentId, sectionIds, shares: new Map(shares) };
  });
  const columnIds = compared.map(({ columnId }) => columnId);
  const byColumn = Map.groupBy(unusualGrades(columnIds, graded), ({ columnId }) => columnId);
  const byId = new Map(students.map((student) => [student.studentId, student]));
  return compared.flatMap(({ columnId, title, pointsMax, weight }) => {
    const path = filteredPath(courseId, "all", columnId);
    const named: NamedStudent[] = [];
    const groups: Finding[] = [];
    for (const unusual of byColumn.get(columnId) ?? []) {
      const percent = Math.round(100 * unusual.gap);
      if (unusual.of === "class") groups.push({ ...finding("unusual_class", title, path), percent });
      else if (unusual.of === "section") {
        const within = sectionNames.get(unusual.sectionId) ?? "";
        groups.push({ ...finding("unusual_section", title, path), percent, within });
      } else if (Math.abs(unusual.gap) * weight >= effectMin) {
        const { name, cells } = present(byId.get(unusual.studentId), "only these students were compared");
        const usualPercent = Math.round(100 * unusual.expected);
        named.push({ name, points: countedPoints(cells.get(columnId)) ?? 0, usualPercent });
      }
    }
    return named.length === 0
      ? groups
      : [...groups, { ...finding("unusual_grade", title, path, named), pointsMax }];
  });
}

function aboutDrops({ courseId, scheme, columns }: WeighedCourse): Finding[] {
  return scheme.categories.flatMap(({ categoryId, title, dropLowest }) => {
    const droppable = columns.filter(
      (each) => dropLowest > 0 && each.categoryId === categoryId && each.weight > 0,
    );
    return droppable
      .filter((column) =>
        isOutOfPlace(
          column,
          droppable.filter((other) => other !== column),
        ),
      )
      .map((column) => ({
        ...finding("droppable", column.title, filteredPath(courseId, "all", column.columnId)),
        within: title,
      }));
  });
}

/**
 * Whether work seems too important to be dropped like the `others` in its category: it's worth at least twice their median. An
 * exam or uncategorized work only has to reach the median, if it's in the minority.
 */
function isOutOfPlace(column: CheckedColumn, others: readonly CheckedColumn[]): boolean {
  if (others.length === 0) return false;
  const size = column.pointsMax / median(others.map(({ pointsMax }) => pointsMax));
  const standsOut = (mark: "isExam" | "isUncategorized") =>
    column[mark] && others.filter((other) => other[mark]).length < others.length / 2;
  return size >= 2 || (size >= 1 && (standsOut("isExam") || standsOut("isUncategorized")));
}

function aboutScheme({ courseId, scheme, columns, students }: CheckedCourse): Finding[] {
  const path = `/courses/${courseId}/grades/scheme`;
  const weighted = scheme.method === "weighted" ? scheme.categories.filter(({ weight }) => weight > 0) : [];
  const weights = sum(weighted.map(({ weight }) => weight));
  const lowest = Math.min(...scheme.letters.map(({ from }) => from));
  const isUsed = (categoryId: string) =>
    columns.some((column) => column.categoryId === categoryId && column.counts);
  const withOtherLetters = students.flatMap(({ name, overriddenLetter: letter }) =>
    letter === null || scheme.letters.some((each) => each.letter === letter) ? [] : { name, letter },
  );
  const hasLetters = scheme.letters.length > 0;
  const found: (Finding | false)[] = [
    // Allow for rounding: three weights of 33.33 are meant to add up to 100.
    weighted.length > 0 &&
      Math.abs(weights - 100) > 0.05 && { ...finding("weights", "", path), percent: weights },
    ...weighted.map(({ categoryId, title }) => !isUsed(categoryId) && finding("empty_category", title, path)),
    !hasLetters && finding("no_letters", "", path),
    hasLetters && lowest > 0 && { ...finding("below_letters", "", path), percent: lowest },
    withOtherLetters.length > 0 &&
      finding("unknown_letter", "", `/courses/${courseId}/grades/final#final-adjust`, withOtherLetters),
  ];
  return found.filter((each) => each !== false);
}
