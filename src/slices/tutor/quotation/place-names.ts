/** Reads which slide or problem a message names, by the examples in `places.txt` and the titles in the course. */
import { fileURLToPath } from "node:url";
import { foldText } from "#base/folding.ts";
import { type Example, readExamples } from "#engines/classifier/examples.ts";

export interface NamedPlace {
  readonly kind: "page" | "slide" | "problem";
  /** Such as "18" or "2.3". Undefined for the one that is open. */
  readonly number: string | undefined;
  /** The other words and numbers of the message, which may name a material or a sheet. */
  readonly rest: readonly string[];
}

/** A longer message has pasted the text that it's about. */
const charactersMax = 300;
const isNumber = (token: string) => /^\d/.test(token);
let examples: readonly Example[] | undefined;

/** Words and numbers. "HW01" is "hw" and "1". */
function tokensOf(text: string): string[] {
  const tokens = foldText(text).match(/\p{L}+|\d+(?:\.\d+)?/gu) ?? [];
  return tokens.map((token) => token.replace(/^0+(?=\d)/, ""));
}

/** The first number in a title or label. */
export function numberIn(text: string): string | undefined {
  return tokensOf(text).find(isNumber);
}

/** Null if the message names none. */
export function placeNamedIn(message: string): NamedPlace | null {
  if (message.length > charactersMax) return null;
  const tokens = tokensOf(message);
  const anyNumber = (token: string) => (isNumber(token) ? "0" : token);
  examples ??= readExamples(fileURLToPath(new URL("./places.txt", import.meta.url)));
  for (const { label, text } of examples) {
    const form = tokensOf(text).map(anyNumber);
    const at = indexOfRun(tokens.map(anyNumber), form);
    if (at < 0) continue;
    return {
      kind: label === "problem" || label === "slide" ? label : "page",
      number: tokens.slice(at, at + form.length).find(isNumber),
      rest: tokens.toSpliced(at, form.length),
    };
  }
  return null;
}

/** Whether the message has a number besides that of the place, as in "slide 18 of lecture 3". */
export const hasOtherNumber = ({ rest }: NamedPlace) => rest.some(isNumber);

/** How clearly the message names a title. 0: not at all. 1: only by its number. More: by this many of its words and numbers. */
export function mentionOf(title: string, { rest }: NamedPlace): number {
  const tokens = tokensOf(title);
  if (indexOfRun(rest, tokens) >= 0) return tokens.length;
  const labels = tokens.flatMap((token, at) =>
    isNumber(token) && at > 0 ? [tokens.slice(at - 1, at + 1)] : [],
  );
  if (labels.some((label) => indexOfRun(rest, label) >= 0)) return 2;
  return Number(rest.includes(numberIn(title) ?? ""));
}

/** The items that are named most clearly. Empty if none is. */
export function bestNamed<Item>(items: readonly Item[], mention: (item: Item) => number): Item[] {
  const best = Math.max(0, ...items.map(mention));
  return best === 0 ? [] : items.filter((item) => mention(item) === best);
}

function indexOfRun(tokens: readonly string[], run: readonly string[]): number {
  return tokens.findIndex((_, start) => run.every((token, at) => tokens[start + at] === token));
}
