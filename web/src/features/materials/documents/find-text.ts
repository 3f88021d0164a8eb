import { literalPattern } from "../../../shared/literal-pattern.ts";

/** Finds text in a page, ignoring case. Also matches across lines, where the text can lack spaces. */
export function placesOf(whole: string, sought: string): (readonly [number, number])[] {
  const words = sought
    .trim()
    .split(/\s+/u)
    .filter((word) => word !== "");
  if (words.length === 0) return [];
  const pattern = words.map(literalPattern).join("\\s*");
  return [...whole.matchAll(new RegExp(pattern, "giu"))].map((match) => [
    match.index,
    match.index + match[0].length,
  ]);
}
