/** Reads which slide, problem or material a message names, by the examples in `places.txt` and the titles in the course. */
import { fileURLToPath } from "node:url";
import { foldText } from "#base/folding.ts";
import { readExamples } from "#engines/classifier/examples.ts";
import type { OutlineEntry } from "../pipeline/tools.ts";

export interface NamedPlace {
  readonly kind: "page" | "slide" | "problem";
  /** Such as "18" or "2.3". Undefined for the current one, and for those next to it. */
  readonly number: string | undefined;
  /** 1 for "the next slide", -1 for the previous one, and otherwise 0. */
  readonly step: number;
  /** Whether the message says which material, as in "slide 4 of lecture 3". The course may have no such material. */
  readonly namesMaterial: boolean;
  /** The other words and numbers of the message, which may name a material or a sheet. */
  readonly rest: readonly string[];
}

/** A longer message has pasted the text that it's about. */
const charactersMax = 300;
const places: Readonly<Record<string, Pick<NamedPlace, "kind" | "step">>> = {
  slide: { kind: "slide", step: 0 },
  page: { kind: "page", step: 0 },
  next_slide: { kind: "slide", step: 1 },
  previous_slide: { kind: "slide", step: -1 },
  open_slide: { kind: "slide", step: 0 },
  problem: { kind: "problem", step: 0 },
};
/** What materials are numbered by. A week can have several lectures, so their numbers aren't mixed. */
const units = ["lecture", "chapter", "week"];
const isNumber = (token: string) => /^\d/.test(token);
const anyNumber = (token: string) => (isNumber(token) ? "0" : token);
let forms: readonly { readonly label: string; readonly tokens: readonly string[] }[] | undefined;

/** Words and numbers. "HW01" is "hw" and "1". */
export function tokensOf(text: string): string[] {
  const tokens = foldText(text).match(/\p{L}+|\d+(?:\.\d+)?/gu) ?? [];
  return tokens.map((token) => token.replace(/^0+(?=\d)/, ""));
}

/** The first number in a title or label. */
export function numberIn(text: string): string | undefined {
  return tokensOf(text).find(isNumber);
}

/** Where the examples with these labels occur, in the order of `places.txt`. */
function matchesIn(tokens: readonly string[], labels: readonly string[]) {
  forms ??= readExamples(fileURLToPath(new URL("./places.txt", import.meta.url))).map(({ label, text }) => ({
    label,
    tokens: tokensOf(text).map(anyNumber),
  }));
  const general = tokens.map(anyNumber);
  return forms
    .filter(({ label }) => labels.includes(label))
    .flatMap(({ label, tokens: form }) =>
      startsOfRun(general, form).map((at) => {
        const end = at + form.length;
        return { label, at, end, number: tokens.slice(at, end).find(isNumber) };
      }),
    );
}

/** Null if the message names none. */
export function placeNamedIn(message: string): NamedPlace | null {
  if (message.length > charactersMax) return null;
  const tokens = tokensOf(message);
  const [match] = matchesIn(tokens, Object.keys(places));
  const place = match && places[match.label];
  if (match === undefined || place === undefined) return null;
  const rest = tokens.toSpliced(match.at, match.end - match.at);
  const saysWhich =
    matchesIn(rest, units).length > 0 || matchesIn(tokens, ["of"]).some(({ at }) => at === match.end);
  const namesMaterial = saysWhich && matchesIn(rest, ["open_material"]).length === 0;
  return { ...place, number: match.number, namesMaterial, rest };
}

/** Whether the message has a number besides that of the place, as in "problem 3 of sheet 2". */
export const hasOtherNumber = ({ rest }: NamedPlace) => rest.some(isNumber);

/** How clearly the message names a title. 0: not at all. 1: only by its number. More: by this many of its words and numbers. */
export function mentionOf(title: string, { rest }: Pick<NamedPlace, "rest">): number {
  const tokens = tokensOf(title);
  if (startsOfRun(rest, tokens).length > 0) return tokens.length;
  const labels = tokens.flatMap((token, at) =>
    isNumber(token) && at > 0 ? [tokens.slice(at - 1, at + 1)] : [],
  );
  if (labels.some((label) => startsOfRun(rest, label).length > 0)) return 2;
  return Number(rest.includes(numberIn(title) ?? ""));
}

/**
 * The materials that these words name most clearly. If they have a number, as in "lecture 3", only that counts: any other
 * word can be the topic of the question.
 */
export function materialsNamedIn(words: readonly string[], outline: readonly OutlineEntry[]): OutlineEntry[] {
  const numbered = matchesIn(words, units).filter(({ number }) => number !== undefined);
  function mention(name: string): number {
    const tokens = tokensOf(name);
    const byWords = mentionOf(name, { rest: words });
    if (numbered.length === 0) return byWords > 1 || words.includes(tokens.join(" ")) ? byWords : 0;
    const own = matchesIn(tokens, units);
    if (numbered.some((one) => own.some(({ label, number }) => label === one.label && number === one.number)))
      return Math.max(2, byWords);
    // "03-energy" doesn't say what it counts.
    return Number(numbered.some(({ number }) => number === tokens[0]));
  }
  // A description can mention other lectures, so only its first two words count. A module's title counts least.
  const labelOf = (description: string) => tokensOf(description).slice(0, 2).join(" ");
  return bestNamed(outline, ({ title, description = "", within }) =>
    Math.max(
      mention(title),
      numbered.length > 0 ? mention(labelOf(description)) - 0.25 : 0,
      ...within.map((each) => mention(each) - 0.5),
    ),
  );
}

/** The items that are named most clearly. Empty if none is. */
export function bestNamed<Item>(items: readonly Item[], mention: (item: Item) => number): Item[] {
  const best = Math.max(0, ...items.map(mention));
  return best === 0 ? [] : items.filter((item) => mention(item) === best);
}

function startsOfRun(tokens: readonly string[], run: readonly string[]): number[] {
  return [...tokens.keys()].filter((start) => run.every((token, at) => tokens[start + at] === token));
}
