/**
 * Learns from one line how its siblings begin. It knows no words and no way of numbering: "1-", "Oppgave 2.3" and a blue
 * paragraph are all only compared with the example. Pure.
 */
import type { Strip } from "#engines/documents/cutting/strips.ts";
import { type Beginning, type Likeness, shapeOf } from "#shared/sheets/first-words.ts";

/** What lines that begin alike have in common. */
export interface Opening {
  readonly by: Likeness;
  /** Such as "aufgabe 0.0", "a)" or "sol". */
  readonly shape: string;
  readonly example: Strip;
}

/** A share of the width. Numbers with two digits stick out, and handwriting drifts. */
const indentTolerance = 0.026;

function looksLike(strip: Strip, { by, shape, example }: Opening): boolean {
  const isAligned =
    Math.abs(strip.indent - example.indent) <=
    (strip.area === null ? 1 : Math.max(9, indentTolerance * strip.area.right));
  if (strip.style !== example.style || strip.isRunningHead) return false;
  // Headings can be centered, but lists inside a problem have the same numbers, further in.
  if (by !== "look") return isAligned || !shape.startsWith(" ");
  const hasInk = strip.text !== "" || Boolean(strip.drawing);
  const isSameSize = example.text === "" || strip.size === example.size;
  return hasInk && isSameSize && strip.hue === example.hue && (isAligned || Boolean(example.hue));
}

/** Null unless the text has the opening's shape. */
export function beginningOfText(text: string, opening: Opening): Beginning | null {
  const found = shapeOf(text, opening.by);
  return found?.shape === opening.shape ? found : null;
}

/** Null unless the strip begins like the opening's example. */
export function beginningOf(strip: Strip, opening: Opening): Beginning | null {
  return looksLike(strip, opening) ? beginningOfText(strip.text, opening) : null;
}

export interface Comparison {
  readonly ways: readonly Opening["by"][];
  /** Lines near the example that are of another kind. A look that they all share can't tell the example apart from them. */
  readonly others: readonly Strip[];
}

/** The most exact way, among `ways`, in which other strips begin like the example. Null if it looks like ordinary text. */
export function openingOf(
  example: Strip,
  strips: readonly Strip[],
  { ways, others }: Comparison,
): Opening | null {
  const openings = ways.flatMap((by) => {
    const opening = { by, shape: shapeOf(example.text, by)?.shape ?? null, example };
    return opening.shape === null ? [] : { ...opening, shape: opening.shape };
  });
  const hasSibling = (opening: Opening) =>
    strips.some((strip) => strip !== example && beginningOf(strip, opening) !== null);
  function standsOut(opening: Opening): boolean {
    if (opening.by === "word") return opening.shape.endsWith(":") || example.style !== "plain";
    if (opening.by === "number") return true;
    // Among print, handwriting begins anywhere in its line.
    if (example.text === "" && others.some(({ text }) => text !== "")) return false;
    return others.some((other) => beginningOf(other, opening) === null);
  }
  const clear = openings.filter(standsOut);
  return clear.find(hasSibling) ?? clear.find(({ by }) => by !== "look") ?? null;
}
