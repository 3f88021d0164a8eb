/** Cells and course grades in words. */
import { percentText, pointsText } from "../../shared/numbers.ts";
import { listText } from "../../ui/list-text.ts";
import { text } from "../../ui/text.ts";
import { type Book, type Cell, type Column, type CourseGrade, cellStates, hasState } from "./book.ts";
import type { Figure } from "./figures.ts";
import type { CellChange } from "./use-cells.ts";

/** "91.5% A", or a dash while nothing counts. */
export function gradeText({ percent, letter }: CourseGrade): string {
  return [percent === null ? "" : percentText(percent), letter ?? ""].join(" ").trim() || "–";
}

/** "make-up for Midterm". False if the column replaces none of `columns`. */
export function replacesText({ replaces }: Column, columns: readonly Column[]): string | false {
  const titles = columns.flatMap(({ columnId, title }) =>
    replaces?.activityIds.includes(columnId) ? title : [],
  );
  if (replaces === undefined || titles.length === 0) return false;
  return text(`gradebook.replaces.${replaces.rule}`, { titles: listText(titles) });
}

/** How a category weights its grades by rank. False if it adds up their points. */
export function ranksText({ method }: Book["scheme"], weights: readonly number[] = []): string | false {
  if (method !== "weighted" || weights.length === 0) return false;
  return text("myGrades.ranks", { weights: weights.map((weight) => pointsText(weight)).join(" / ") });
}

/** What absences cost beyond the allowed ones. */
export function absenceRuleText({
  deductionEach,
  deductionMax,
}: NonNullable<Book["scheme"]["absences"]>): string {
  const each = text("myGrades.absenceRule", { count: deductionEach });
  return deductionMax === null
    ? each
    : `${each} ${text("myGrades.absenceMax", { points: pointsText(deductionMax) })}`;
}

export interface CellWords {
  /** The grade that counts. Empty without one. */
  readonly points: string;
  /** Its states, such as "late". */
  readonly notes: readonly string[];
}

/** What a cell shows. A value that is being saved appears already. */
export function wordsOf(cell: Cell | undefined, pending?: CellChange): CellWords {
  const points = pending === undefined ? (cell?.curvedPoints ?? cell?.points ?? null) : pending.points;
  const shown = points === null ? "" : pointsText(points);
  if (pending !== undefined)
    return { points: shown, notes: pending.excused ? [text("gradebook.state.excused")] : [] };
  if (cell === undefined) return { points: shown, notes: [] };
  const { curvedPoints, lateDays, isUnassigned } = cell;
  const states = cellStates.filter((state) => state !== "empty" && hasState(cell, state));
  return {
    points: shown,
    notes: [
      ...states.map((state) =>
        state === "late" && lateDays
          ? text("gradebook.lateDays", { count: lateDays })
          : text(`gradebook.state.${state}`),
      ),
      ...(cell.isZeroForMissing ? [text("gradebook.state.missing")] : []),
      ...(cell.lock ? [text("gradebook.locked")] : []),
      ...(isUnassigned ? [text("gradebook.unassigned")] : []),
      ...(curvedPoints === undefined || cell.points === null
        ? []
        : [text("gradebook.curved"), text("gradebook.beforeCurve", { points: pointsText(cell.points) })]),
    ],
  };
}

/** For screen readers and messages: whose grade it is, in which column, and what it says. */
export function cellLabel(student: string, column: string, { points, notes }: CellWords): string {
  const grade = [points, ...notes].filter((word) => word !== "").join(", ");
  return text("gradebook.cellLabel", { student, column, grade: grade || text("gradebook.noGrade") });
}

/** A column's points, or a total's percentage. */
export const figureText = ({ unit }: Pick<Figure, "unit">, value: number | null | undefined) =>
  value == null ? "–" : unit === "percent" ? percentText(value) : pointsText(value);
