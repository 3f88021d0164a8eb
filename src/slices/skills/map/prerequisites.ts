/** Prerequisites form a directed graph that must never have a cycle. */

/**
 * The cycle that would result if `skillId` required `requiredId`: from that skill along its prerequisites back to
 * `skillId`. Null if there would be none.
 */
export function cycleThrough(
  prerequisites: ReadonlyMap<string, readonly string[]>,
  skillId: string,
  requiredId: string,
): string[] | null {
  const paths = new Map([[requiredId, [requiredId]]]);
  // A map's iterator also visits what is added on the way, so this is a breadth-first search.
  for (const [id, path] of paths) {
    if (id === skillId) return path;
    for (const next of prerequisites.get(id) ?? []) if (!paths.has(next)) paths.set(next, [...path, next]);
  }
  return null;
}
