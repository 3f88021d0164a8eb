/** Work that replaces other work in one student's total: make-ups first, and then grades that replace a lower one. */

import { type Cell, type Rules, type Total, totalOf } from "./total.ts";

/** How work replaces the columns in `activityIds`: as their make-up, or only where its percentage is better. */
interface Replacement {
  readonly rule: "make_up" | "if_better";
  readonly activityIds: readonly string[];
}

/** A student's cell in work that is for them, with the settings of its column. */
export interface Entry extends Cell {
  /** False if it's left out of the total. */
  readonly counts: boolean;
  /** Whether the student will have to submit this work eventually. */
  readonly isOwed: boolean;
  /** A make-up for the whole class, which they haven't taken. */
  readonly isOptional: boolean;
  readonly replaces: Replacement | undefined;
  /** The column whose place this cell takes in the total: its own, or for a make-up, that of the original. */
  readonly placeId: string;
}

/** The same percentage out of another maximum. */
const outOf = (hundredthsMax: number, entry: Entry) =>
  Math.round(((entry.hundredths ?? 0) * hundredthsMax) / entry.hundredthsMax);

const byPlace = (one: Entry, other: Entry) => (one.placeId < other.placeId ? -1 : 1);

/** Puts each make-up in the place of its original. `madeUpBy` has the columns that no longer count, with the one that does. */
export function withMakeUps(given: readonly Entry[]) {
  const isMakeUp = ({ counts, replaces }: Entry) => counts && replaces?.rule === "make_up";
  const all = given.filter((entry) => !(isMakeUp(entry) && entry.isOptional && entry.hundredths === null));
  const entries = new Map(all.map((entry) => [entry.columnId, entry]));
  const madeUpBy = new Map<string, string>();
  const taken = all.filter((entry) => isMakeUp(entry) && !entry.isExcused).sort(byPlace);
  for (const [originalId = "", makeUps] of Map.groupBy(taken, ({ replaces }) => replaces?.activityIds[0])) {
    const original = entries.get(originalId);
    const newest = makeUps.pop();
    if (original === undefined || newest === undefined) continue;
    for (const { columnId } of [original, ...makeUps]) {
      entries.delete(columnId);
      madeUpBy.set(columnId, newest.columnId);
    }
    const { categoryId, counts, replaces, placeId, hundredthsMax } = original;
    // Extra credit has no percentage, so it keeps its points.
    const points = hundredthsMax > 0 &&
      newest.hundredthsMax > 0 && {
        hundredthsMax,
        hundredths: newest.hundredths === null ? null : outOf(hundredthsMax, newest),
      };
    entries.set(newest.columnId, { ...newest, categoryId, counts, replaces, placeId, ...points });
  }
  return { entries: [...entries.values()], madeUpBy };
}

/** A better grade for one column, and the column that it comes from. */
export interface Raise {
  readonly columnId: string;
  readonly hundredths: number;
  readonly hundredthsMax: number;
  readonly by: string;
}

/**
 * The best total that replacing lower grades can give. As with drops, the lowest grade isn't always the best to replace,
 * and replacing it anyway would let a better grade lower a total. So this tries each choice.
 */
export function bestTotal(
  rules: Rules,
  entries: readonly Entry[],
): Total & { readonly raises: ReadonlyMap<string, Raise> } {
  const counting = entries.filter(({ counts }) => counts);
  const combinations = entries
    .filter(({ replaces }) => replaces?.rule === "if_better")
    .sort(byPlace)
    .map((source) => raisesBy(source, counting, rules))
    .filter((choices) => choices.length > 0)
    .reduce<ReadonlyMap<string, Raise>[]>(
      (all, choices) => all.flatMap((raises) => choices.map((raise) => withRaise(raises, raise))),
      [new Map()],
    );
  return combinations
    .map((raises) => {
      const cells = counting.map((entry) => {
        const raise = raises.get(entry.columnId);
        return raise === undefined ? entry : { ...entry, hundredths: raise.hundredths };
      });
      return { ...totalOf(rules, cells), raises };
    })
    .reduce((best, each) => ((each.percent ?? 0) > (best.percent ?? 0) ? each : best));
}

function withRaise(raises: ReadonlyMap<string, Raise>, raise: Raise): ReadonlyMap<string, Raise> {
  const isBetter = raise.hundredths > (raises.get(raise.columnId)?.hundredths ?? 0);
  return isBetter ? new Map(raises).set(raise.columnId, raise) : raises;
}

/** The grades that `source` could replace, lowest first. It only passes on its own grade, so chains and circles do no harm. */
function raisesBy(source: Entry, entries: readonly Entry[], { missing }: Rules): Raise[] {
  const hasPercentage = ({ isExcused, hundredthsMax }: Entry) => !isExcused && hundredthsMax > 0;
  if (source.hundredths === null || !hasPercentage(source)) return [];
  const shareOf = ({ hundredths, hundredthsMax }: Entry) => (hundredths ?? 0) / hundredthsMax;
  return entries
    .filter((entry) => source.replaces?.activityIds.includes(entry.placeId) && hasPercentage(entry))
    .filter(({ hundredths, isMissing }) => hundredths !== null || (isMissing && missing === "zero"))
    .sort((one, other) => shareOf(one) - shareOf(other) || byPlace(one, other))
    .flatMap(({ columnId, hundredths: own, hundredthsMax }) => {
      const hundredths = outOf(hundredthsMax, source);
      return hundredths > (own ?? 0) ? { columnId, hundredths, hundredthsMax, by: source.columnId } : [];
    });
}
