/** The page that sent a student to a problem, such as a returned exam. It's in the address, so that it outlives a reload. */

/** The address of a problem that leads back to the page at `from`. */
export const withWayBack = (problemPath: string, from: string): string =>
  `${problemPath}?${new URLSearchParams({ from })}`;

/** Null without one. Anyone can write an address, so only a page of a course counts. */
export function wayBackIn(search: string): string | null {
  const from = new URLSearchParams(search).get("from") ?? "";
  return /^\/courses\/[\w/#-]+$/.test(from) ? from : null;
}
