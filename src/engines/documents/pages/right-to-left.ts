/** Pages have Arabic and Hebrew in the order in which they are seen. We need the order in which they are read (UAX #9). */
import { createRequire } from "node:module";
import type { Bidi } from "bidi-js";
import { rightToLeftLetter } from "./glyphs.ts";

let bidi: Bidi | undefined;

/** Whether most letters are from a script that runs from right to left. */
export function isRightToLeft(texts: readonly { readonly text: string }[]): boolean {
  const count = texts.filter(({ text }) => rightToLeftLetter.test(text)).length;
  return count > 0 && count >= texts.filter(({ text }) => /\p{L}/u.test(text)).length / 2;
}

/** Reorders a line that is given from left to right. The letters of a ligature stay in their order. */
export function inLogicalOrder<One extends { readonly text: string }>(
  visual: readonly One[],
  isPageRightToLeft: boolean,
): readonly One[] {
  if (!visual.some(({ text }) => rightToLeftLetter.test(text))) return visual;
  bidi ??= createRequire(import.meta.url)("bidi-js")() as Bidi;
  const isReversed = isPageRightToLeft || isRightToLeft(visual);
  const characters = visual
    .map(({ text }) => text[0] ?? "?")
    .join("")
    // In "Python 3", the number belongs to the name.
    .replace(/[a-z][ -]?\d+(?:[.,]\d+)*/gi, (name) => "a".repeat(name.length))
    // So do the brackets in "f(x)".
    .replace(/[a-z]\([ -'*-~]+\)/gi, (call) => "a".repeat(call.length))
    // Brackets face either way here, so they must not be paired.
    .replace(/[()[\]{}]/g, "?")
    .split("");
  const ordered = isReversed ? visual.toReversed() : [...visual];
  const probe = (isReversed ? characters.reverse() : characters).join("");
  const { levels } = bidi.getEmbeddingLevels(probe, isReversed ? "rtl" : "ltr");
  for (const level of isReversed ? [2] : [2, 1])
    for (let from = 0, to = 0; from < ordered.length; from = ++to) {
      while ((levels[to] ?? 0) >= level) to++;
      ordered.splice(from, to - from, ...ordered.slice(from, to).reverse());
    }
  return ordered.map((one, at) => {
    const mirrored = /^[()[\]{}]$/.test(one.text) && (levels[at] ?? 0) % 2 === 1;
    return mirrored ? { ...one, text: bracketAt(ordered, at) } : one;
  });
}

/** Some programs name a bracket by its shape and others by its meaning, so its neighbors decide whether it opens. */
function bracketAt(line: readonly { readonly text: string }[], at: number): string {
  const bracket = line[at]?.text ?? "";
  const [opening = "", closing = ""] = ["()", "[]", "{}"].find((pair) => pair.includes(bracket)) ?? "";
  const [isAfterWord, isBeforeWord] = [at - 1, at + 1].map((each) =>
    /[\p{L}\p{N}]/u.test(line[each]?.text ?? ""),
  );
  if (isAfterWord !== isBeforeWord) return isBeforeWord ? opening : closing;
  const earlier = line.slice(0, at).filter(({ text }) => text === opening || text === closing);
  return earlier.length % 2 === 0 ? opening : closing;
}
