/** Recognizes where a file with solutions only repeats the problems, so that leaving it out loses nothing. */

import type { Strip } from "#engines/documents/cutting/strips.ts";
import { isBlank } from "./spans.ts";

/** The letters and digits of a line, without its label. */
export const lettersOf = (text: string) =>
  text
    .replace(/^\W{0,2}\w{1,4}[.)] /, "")
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, "");

/** The same drawing gets about this much more or less ink at another place on a page. */
const inkTolerance = 0.08;

/**
 * Returns a function that says whether a strip only repeats `statement`. For drawings, the amount of ink must match too, because
 * blank axes have the same labels once a solution is drawn into them.
 */
export function repeatOf(statement: readonly Strip[]): (strip: Strip) => boolean {
  // A line can be broken elsewhere, so a label may be in the middle of it.
  const wholes = [
    statement.map(({ text }) => lettersOf(text)).join(""),
    lettersOf(statement.map(({ text }) => text).join(" ")),
  ];
  const byLetters = Map.groupBy(statement, ({ text }) => lettersOf(text));
  return (strip) => {
    const { text, markdown, drawing = 0 } = strip;
    if (isBlank(strip)) return true;
    const letters = lettersOf(text);
    if (!wholes.some((whole) => whole.includes(letters))) return false;
    if (drawing > 0)
      return (byLetters.get(letters) ?? []).some(
        (other) => Math.abs((other.drawing ?? 0) - drawing) <= inkTolerance * drawing,
      );
    if (markdown.includes("](")) return statement.some((other) => other.markdown === markdown);
    return letters.length > 3 || (text !== "" && statement.some((other) => other.text === text));
  };
}
