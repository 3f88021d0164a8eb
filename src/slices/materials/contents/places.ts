/** Places in a module: whole numbers with gaps, so that a move usually changes one row only. */

/** The gap between neighbors if there is a choice. */
export const placeStep = 1024;

/**
 * Finds a place for a new item before the one at `index` of `places` (ascending). Returns it as `place`, with new
 * places for neighbors, by index, if there was no gap.
 */
export function placeBefore(
  places: readonly number[],
  index: number,
): { readonly place: number; readonly moved: ReadonlyMap<number, number> } {
  const before = places[index - 1];
  const after = places[index];
  if (after === undefined) return { place: (before ?? 0) + placeStep, moved: new Map() };
  const low = before ?? after - 2 * placeStep;
  if (after - low >= 2) return { place: Math.floor((low + after) / 2), moved: new Map() };
  // No gap: the following items move until there is one.
  const moved = new Map<number, number>();
  let last = low + placeStep;
  for (let at = index; at < places.length && (places[at] ?? 0) <= last; at++) {
    last += placeStep;
    moved.set(at, last);
  }
  return { place: low + placeStep, moved };
}
