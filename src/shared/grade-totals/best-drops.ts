/**
 * Chooses which grades to drop for the best total. The lowest one, by points or percentage, isn't always right: of
 * 4/10, 41/100 and 100/100 it is best to drop 41/100.
 *
 * The share of a choice is a quotient of two sums, which Dinkelbach's method maximizes. Take the share S/M of what is
 * kept now. Keeping a grade of h out of m points is worth it if h·M > m·S. In each category, drop the grades that are
 * least worth keeping. If the choice changes, its share is higher, so repeat with that one. If not, no choice is
 * better. This always ends, usually after two or three rounds. All numbers are whole, so there are no rounding errors.
 */

export interface Grade {
  readonly columnId: string;
  readonly hundredths: number;
  readonly hundredthsMax: number;
}

export interface Droppable {
  readonly grades: readonly Grade[];
  /** The maximum to drop. The last grade always stays. */
  readonly dropMax: number;
}

/**
 * The columns to drop from `categories`, whose points are added up together. Grades that improve the share stay. Extra
 * credit (a column with 0 points) is never dropped.
 */
export function bestDrops(categories: readonly Droppable[]): ReadonlySet<string> {
  let dropped: ReadonlySet<string> = new Set();
  while (true) {
    const kept = categories.flatMap(({ grades }) => grades).filter(({ columnId }) => !dropped.has(columnId));
    const points = kept.reduce((sum, { hundredths }) => sum + hundredths, 0);
    const pointsMax = kept.reduce((sum, { hundredthsMax }) => sum + hundredthsMax, 0);
    const next = new Set(categories.flatMap((category) => worthLeast(category, { points, pointsMax })));
    if (next.size === dropped.size && [...next].every((columnId) => dropped.has(columnId))) return next;
    dropped = next;
  }
}

/** What to drop from one category if the share is `points` of `pointsMax`. */
function worthLeast(
  { grades, dropMax }: Droppable,
  { points, pointsMax }: { readonly points: number; readonly pointsMax: number },
): string[] {
  const real = grades.filter(({ hundredthsMax }) => hundredthsMax > 0);
  return (
    real
      .map((grade) => ({ ...grade, worth: grade.hundredths * pointsMax - grade.hundredthsMax * points }))
      // If the share stays the same either way, drop the one with more points.
      .sort(
        (a, b) =>
          a.worth - b.worth || b.hundredthsMax - a.hundredthsMax || (a.columnId < b.columnId ? -1 : 1),
      )
      .slice(0, Math.max(0, Math.min(dropMax, real.length - 1)))
      .flatMap(({ worth, columnId }) => (worth <= 0 ? [columnId] : []))
  );
}
