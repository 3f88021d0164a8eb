/**
 * From a student's cells to their course grade, in the API's units. The browser runs the same code for "what if" grades and
 * for the previews of a curve or of other letters, so a preview is exactly what will be saved.
 */
import { bestTotal, type Entry, withMakeUps } from "./replacements.ts";
import type { AbsenceRule, CourseGrade, GradeCategory, GradeCell, GradeCurve, GradeTotal } from "./schema.ts";
import { letterOf, type Rules } from "./total.ts";

/** The letter grades, each with its lowest percentage. */
type Letters = readonly { readonly letter: string; readonly from: number }[];

interface Column extends Pick<Entry, "columnId" | "categoryId" | "counts"> {
  readonly pointsMax: number;
  readonly curve: GradeCurve | null;
  readonly replaces?: Entry["replaces"];
}

/** The settings of a gradebook that a calculation depends on. */
export interface Terms {
  readonly scheme: Pick<Rules, "method" | "missing"> & {
    readonly letters: Letters;
    readonly categories: readonly GradeCategory[];
    readonly absences?: AbsenceRule | undefined;
  };
  readonly columns: readonly Column[];
}

/** A cell before the calculation. */
export type BareCell = Omit<GradeCell, "fate">;

const hundredthsOf = (value: number) => Math.round(value * 100);

/** The points after the column's curve. Its cap never lowers a grade that was above the maximum already. */
export function curved(points: number, { curve, pointsMax }: Pick<Column, "curve" | "pointsMax">): number {
  if (curve === null) return points;
  const moved = curve.method === "add" ? points + curve.amount : points * curve.amount;
  const cap = curve.isCapped && pointsMax > 0 ? Math.max(points, pointsMax) : Infinity;
  // The tiny addend keeps a product such as 1.005 from rounding down.
  return hundredthsOf(Math.max(0, Math.min(cap, moved)) + 1e-9) / 100;
}

/** A percentage with the letter that it earns. */
export function gradeFor(percent: number | null, letters: Letters): CourseGrade {
  const rules = letters.map(({ letter, from }) => ({ letter, from: hundredthsOf(from) }));
  return { percent, letter: letterOf(percent === null ? null : hundredthsOf(percent), rules) };
}

/** Returns the function that calculates one student. A part of `override` that is null stays as it's calculated. */
export function calculator({ scheme, columns }: Terms) {
  const columnOf = new Map(columns.map((column) => [column.columnId, column]));
  const rules: Rules = {
    method: scheme.method,
    missing: scheme.missing,
    categories: scheme.categories.map((category) => ({ ...category, weight: hundredthsOf(category.weight) })),
  };

  return (
    given: readonly BareCell[],
    override: CourseGrade | null = null,
    absences = 0,
  ): { cells: GradeCell[]; total: GradeTotal } => {
    const own: Entry[] = [];
    const cells = given.map(({ curvedPoints, replacedBy, countsAs, rankShare, ...cell }) => {
      const column = columnOf.get(cell.columnId);
      const isCurved = column?.curve && !cell.isZeroForMissing;
      const points = isCurved && cell.points !== null ? curved(cell.points, column) : cell.points;
      if (column !== undefined && !cell.isUnassigned) own.push(entryOf({ ...cell, points }, column));
      return isCurved && points !== null ? { ...cell, curvedPoints: points } : cell;
    });
    const { entries, madeUpBy } = withMakeUps(own);
    const total = bestTotal(rules, entries);
    const makeUps = new Map(
      entries.flatMap((each) => (each.placeId === each.columnId ? [] : [[each.columnId, each]])),
    );

    function explained(cell: BareCell): GradeCell {
      const { columnId } = cell;
      const replacedBy = madeUpBy.get(columnId);
      if (replacedBy !== undefined) return { ...cell, fate: "made_up", replacedBy };
      const fate = total.fates.get(columnId) ?? "left_out";
      if (fate !== "counted") return { ...cell, fate };
      const [raise, makeUp] = [total.raises.get(columnId), makeUps.get(columnId)];
      if (raise !== undefined)
        return { ...cell, fate: "replaced", replacedBy: raise.by, countsAs: pointsOf(raise) };
      const isScaled =
        makeUp !== undefined && makeUp.hundredthsMax / 100 !== columnOf.get(columnId)?.pointsMax;
      return { ...cell, fate, ...(isScaled && { countsAs: pointsOf(makeUp) }) };
    }

    const deduction = absenceDeduction(scheme.absences, absences);
    const gradeOf = (hundredths: number | null) =>
      gradeFor(hundredths === null ? null : Math.max(0, hundredths - deduction) / 100, scheme.letters);
    const calculated = gradeOf(total.percent);
    // Someone whose only work waits for a grade must not read that they have 0.
    const isWaiting = total.percent === null && given.some(({ isToGrade }) => isToGrade);
    const earned = override?.percent == null ? calculated : gradeFor(override.percent, scheme.letters);
    return {
      cells: cells.map((cell) => {
        const share = total.rankShares.get(cell.columnId);
        return share === undefined ? explained(cell) : { ...explained(cell), rankShare: share / 100 };
      }),
      total: {
        percent: earned.percent,
        letter: override?.letter ?? earned.letter,
        categories: total.categories.map(({ categoryId, hundredths, hundredthsMax, percent, share }) => ({
          categoryId,
          points: hundredths / 100,
          pointsMax: hundredthsMax / 100,
          percent: percent === null ? null : percent / 100,
          share: share / 100,
        })),
        ...(scheme.absences && {
          absences: {
            count: absences,
            deduction: deduction / 100,
            percentBefore: total.percent === null ? null : total.percent / 100,
          },
        }),
        calculated: override === null ? null : calculated,
        ifNothingMore: gradeOf(isWaiting ? null : percentIfNothingMore(rules, entries)),
      },
    };
  };
}

/** What absences take off a total, in hundredths of a percentage point. */
function absenceDeduction(rule: AbsenceRule | undefined, count: number): number {
  if (rule === undefined) return 0;
  const deduction = Math.max(0, count - rule.allowed) * hundredthsOf(rule.deductionEach);
  return Math.min(deduction, hundredthsOf(rule.deductionMax ?? Infinity));
}

function entryOf(cell: BareCell, column: Column): Entry {
  return {
    columnId: cell.columnId,
    placeId: cell.columnId,
    categoryId: column.categoryId,
    counts: column.counts && !cell.hasHiddenMakeUp,
    // A hidden make-up has taken its part in replacing lower grades too.
    replaces: cell.hasHiddenMakeUp ? undefined : column.replaces,
    hundredthsMax: hundredthsOf(column.pointsMax),
    hundredths: cell.points === null ? null : hundredthsOf(cell.points),
    isExcused: cell.isExcused,
    isMissing: cell.isMissing,
    isOwed: cell.isOwed === true,
    isOptional: cell.isOptional === true,
  };
}

function pointsOf({ hundredths, hundredthsMax }: Pick<Entry, "hundredths" | "hundredthsMax">) {
  return { points: (hundredths ?? 0) / 100, pointsMax: hundredthsMax / 100 };
}

/** Work that waits for a grade stays out, because it has been submitted. */
function percentIfNothingMore(rules: Rules, entries: readonly Entry[]): number | null {
  const owed = entries.map((entry) => (entry.isOwed ? { ...entry, isMissing: true } : entry));
  return bestTotal({ ...rules, missing: "zero" }, owed).percent;
}
