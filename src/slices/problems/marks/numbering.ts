/** Finds the strips at which numbered problems begin. It goes by counting: the look that counts upward most plainly wins. */

import type { Strip } from "#engines/documents/cutting/strips.ts";
import { inAnyLanguage } from "#engines/text-analysis/languages.ts";
import { romans } from "#shared/sheets/labels.ts";
import { beginningOf, type Opening } from "./openings.ts";

/** A strip that begins with a number. */
export interface Start {
  readonly at: number;
  readonly label: string;
  /** What follows the number. */
  readonly rest: string;
}

interface Candidate extends Start {
  /** A key that is equal for all candidates that look alike. */
  readonly look: string;
  readonly rank: number;
  readonly numbers: readonly number[];
}

const number = String.raw`(?<label>[A-Z]?\d{1,3}(?:[.-]\d{1,3}){0,2}|[IVX]{1,5}(?!\p{L}))`;
const problems = inAnyLanguage("problems");
const solutions = inAnyLanguage("solutions");
const worded = new RegExp(
  String.raw`^[^\p{L}\p{N}]{0,3}(?<word>(?:\p{L}{1,20} )??\p{L}{1,20}?)\.? ?(?:[#№-]|n°|nr\.)? ?${number}(?![\d,]\d)(?<mark>[.):]?)(?<rest>.*)`,
  "isu",
);
const bare = new RegExp(
  String.raw`^\(?${number}(?<mark>[.):]?)(?<rest>(?: |$|(?<=[.)])(?=\p{L}|\()).*)`,
  "su",
);
const isProblemWord = new RegExp(`(?:^| )${problems}$`, "iu");
const solutionOpening = new RegExp(
  String.raw`^[^\p{L}\p{N}]{0,6}(?:begin |${problems} (?<before>\d{1,3}(?:\.\d{1,3}){0,2})[.:]? [-–(]? ?)?${solutions}(?:(?: \p{L}{1,12}){0,3}? \(?(?<label>\d{1,3}(?:\.\d{1,3}){0,2})\)?)?(?<rest>(?!\p{L}).*)`,
  "isu",
);

/** Following a chain takes quadratic time at worst. */
const alikeMax = 600;

const romanValues: Readonly<Record<string, number>> = { I: 1, V: 5, X: 10 };

/** [2, 3] for "2.3", and [4] for "IV". */
export function numbersOf(label: string): number[] {
  if (/\d/.test(label)) return (label.match(/\d+/g) ?? []).map(Number);
  const values = [...label.toUpperCase()].map((letter) => romanValues[letter] ?? 0);
  return [values.reduce((sum, value, at) => sum + (value < (values[at + 1] ?? 0) ? -value : value), 0)];
}

/** Null unless the strip announces a solution. "Answer the following" doesn't. The label is empty if it names no problem. */
export function solutionIn({ text, style }: Strip): Omit<Start, "at"> | null {
  const {
    before = "",
    label = before,
    rest,
  } = solutionOpening.exec(text.slice(0, 200).split("\n")[0] ?? "")?.groups ?? {};
  if (rest === undefined || !/^\p{Lu}|^\P{L}|^\p{Lo}/u.test(text)) return null;
  const standsAlone =
    /^\s*(?:$|[:.)–—-]|\((?:\w|.{0,20}\d.{0,12})\))/.test(rest) ||
    (style === "bold" && !/^ \p{Ll}/u.test(rest)) ||
    (style === "heading" && rest.length < 12);
  return standsAlone ? { label, rest: rest.replace(/^[\s:.)–—-]+/, "") } : null;
}

function candidateOf(strip: Strip, at: number): Candidate | null {
  const { style, indent, area } = strip;
  const text = strip.text.slice(0, 300).replace(/^[#\s]+/, "");
  const found = bare.exec(text)?.groups ?? worded.exec(text)?.groups;
  if (found === undefined || solutionIn(strip) !== null) return null;
  const { word = "", label = "", mark = "", rest = "" } = found;
  const [numbers, isMarked] = [numbersOf(label), style === "heading" || style === "bold"];
  const start = { at, label, rest: rest.trim(), numbers };
  if (word !== "") {
    // "Problem 2 shows that" is a sentence.
    const isSentence = !isMarked && (/^\p{Ll}/u.test(word) || (mark === "" && /^ \p{Ll}|^,/u.test(rest)));
    const isKnown = isProblemWord.test(word);
    if (
      isSentence ||
      (!isKnown && !isMarked) ||
      (!/\d/.test(label) && (!isKnown || label !== label.toUpperCase()))
    )
      return null;
    return {
      ...start,
      look: `${word.toLowerCase().split(" ").at(-1)} ${isKnown || numbers.length}`,
      rank: isKnown ? 2 : 0,
    };
  }
  if (style === "code" || (mark === "" && !isMarked && (numbers.length < 2 || !/^ \p{L}/u.test(rest))))
    return null;
  const depth = area === null ? indent : text.startsWith("(");
  return {
    ...start,
    look: `${/\d/.test(label)} ${numbers.length} ${mark} ${style === "heading"} ${depth}`,
    rank: 1,
  };
}

/** Sheets skip a few numbers, and 2.5 is followed by 3.1. */
function follows({ numbers: after }: Candidate, { numbers: before }: Candidate, skipMax: number): boolean {
  const at = after.findIndex((each, place) => each !== before[place]);
  const step = (after[at] ?? 0) - (before[at] ?? 0);
  return step > 0 && step <= skipMax;
}

/** The candidates from `from` on whose numbers count upward. A list inside a problem starts at 1 again, and is skipped. */
function chainOf(alike: readonly Candidate[], from: number): Candidate[] {
  const chain = alike.slice(from, from + 1);
  let inner: Candidate | null = null;
  /** For each label, the last index at which it appears out of sequence, meaning that it doesn't follow the candidate before it. */
  const lastJumps = new Map(
    alike.flatMap((each, at) => (follows(each, alike[at - 1] ?? each, 1) ? [] : [[each.label, at] as const])),
  );
  /** The place of the last candidate that would continue the chain as it is. */
  let lastSuccessor: number | undefined;
  for (let at = from + 1; at < alike.length; at++) {
    const [next, last] = [alike[at], chain.at(-1)];
    if (next === undefined || last === undefined) break;
    // "Problem 2.1" is a part if there is a problem 2.
    if (next.label.startsWith(`${last.label}.`)) continue;
    const comesAgain = (lastJumps.get(next.label) ?? -1) > at;
    const isInner: boolean =
      inner !== null && follows(next, inner, 1) && (!follows(next, last, 1) || comesAgain);
    const startsSection = next.rank === 2 && next.numbers.at(-1) === 1 && next.label !== last.label;
    lastSuccessor ??= alike.findLastIndex((later) => follows(later, last, 1));
    const hasBetter = !follows(next, last, 1) && lastSuccessor > at;
    if (startsSection || (!isInner && !hasBetter && follows(next, last, next.rank === 2 ? 200 : 6))) {
      chain.push(next);
      inner = null;
      lastSuccessor = undefined;
    } else inner = next;
  }
  return chain;
}

/** The look of candidates that begin like an example. */
const learned = "learned";

function candidatesLike(opening: Opening, strips: readonly Strip[], from: number, end: number): Candidate[] {
  return strips.slice(from, end).flatMap((strip, at) => {
    const found = beginningOf(strip, opening);
    if (found === null) return [];
    const { label, rest } = found;
    const numbers = /^[\dIVXivx]/.test(label) ? numbersOf(label) : [label.codePointAt(0) ?? 0];
    return { at: from + at, label, rest, numbers, look: learned, rank: /^\S/.test(opening.shape) ? 2 : 1 };
  });
}

/** The rules of an exam are often a numbered list before its first problem, so there can be several. */
function chainsOf(alike: readonly Candidate[]): Candidate[][] {
  const firsts = alike.flatMap((each, at) =>
    at === 0 || (each.rank === 1 && each.numbers.at(-1) === 1) ? at : [],
  );
  return firsts.slice(0, 4).map((first) => chainOf(alike.slice(0, alikeMax), first));
}

/** The strips that begin like the one at `example`, and count upward with it. Without numbers, their labels are empty. */
export function startsLike(opening: Opening, strips: readonly Strip[], example: number, from = 0): Start[] {
  const alike = candidatesLike(opening, strips, from, strips.length).slice(0, alikeMax);
  // A heading can take several lines.
  if (opening.by !== "number")
    return alike.filter(({ at }, place) => opening.by === "word" || alike[place - 1]?.at !== at - 1);
  const own = alike.findIndex(({ at }) => at === example);
  const chains = [...chainsOf(alike), chainOf(alike, Math.max(0, own))];
  return chains.find((chain) => own < 0 || chain.some(({ at }) => at === example)) ?? [];
}

/** The problems among the strips from `from` up to `end`. Those that begin with a known `opening` are preferred. */
export function problemStarts(
  strips: readonly Strip[],
  from = 0,
  end = strips.length,
  opening?: Opening,
): Start[] {
  const candidates = [
    ...(opening?.by === "number" ? candidatesLike(opening, strips, from, end) : []),
    ...strips.slice(from, end).flatMap((strip, at) => candidateOf(strip, from + at) ?? []),
  ];
  const chains = [...Map.groupBy(candidates, ({ look }) => look).values()].flatMap(chainsOf);
  const scoreOf = (chain: readonly Candidate[]) => {
    const [first, last] = [chain[0], chain.at(-1)];
    if (first === undefined || last === undefined || (chain.length < 2 && first.rank < 2)) return 0;
    // Real problems are spread over the whole file, so a chain scores lower if one gap between its numbers covers most of the file.
    const longest = Math.max(
      first.at - from,
      ...chain.map(({ at }, place) => (chain[place + 1]?.at ?? end) - at),
    );
    const cover = 1 - longest / (end - from);
    return first.rank === 2 && chain.length > 1
      ? 2 + cover + Math.log2(chain.length)
      : first.rank === 2
        ? 0.6
        : cover +
          (strips[first.at]?.style === "heading" && strips[first.at]?.area === null ? 0.3 : 0) +
          0.1 * first.rank;
  };
  const preferred = (chain: readonly Candidate[]) => scoreOf(chain) + (chain[0]?.look === learned ? 0.4 : 0);
  const [best] = chains
    .filter((chain) => scoreOf(chain) > 0)
    .sort((one, other) => preferred(other) - preferred(one));
  if (opening === undefined || opening.by === "number" || best?.[0]?.rank === 2) return best ?? [];
  const unnumbered = startsLike(opening, strips.slice(0, end), -1, from);
  return unnumbered.length > 1
    ? unnumbered.map((start, at) => ({ ...start, label: String(at + 1) }))
    : (best ?? []);
}

/** The label with which a part could begin, such as "(b)", "ii.", "2)", "Part b" or "3.2". "b:" labels a figure. */
export function partLabelIn(text: string, problemLabel: string): string | null {
  const own = text.startsWith(problemLabel)
    ? /^\.?([a-z])\b|^\.(\d{1,2})[.):]? /.exec(text.slice(problemLabel.length))
    : null;
  const found =
    /^(?:\p{Lu}\p{Ll}{2,9} (?=\(?[a-z1-9][.):]))?\(?([a-zA-Z]|[ivx]{2,4}|\d{1,2})(?:\)|(?:\.|(?<= \S{1,5}):)(?=\s|$))/u.exec(
      text,
    );
  return own?.[1] ?? own?.[2] ?? found?.[1] ?? null;
}

/** The label of the next part. Without any so far, null. */
export function nextPartLabel(labels: readonly string[]): string | null {
  const [first] = labels;
  if (first === undefined) return null;
  if (first === "1") return String(labels.length + 1);
  if (first === "I") return romans[labels.length]?.toUpperCase() ?? null;
  return first === "i"
    ? (romans[labels.length] ?? null)
    : String.fromCharCode(first.charCodeAt(0) + labels.length);
}

/** The last two are the first letters of the Greek and the Cyrillic alphabet. */
export const firstPartLabels: ReadonlySet<string> = new Set(["a", "A", "1", "i", "I", "α", "а"]);
