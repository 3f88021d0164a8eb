/** Groups answers that one grade can serve. A wrong group costs a student points, so in doubt answers stay apart. */
import { distance } from "fastest-levenshtein";
import { searchTerms } from "#engines/text-index/ranking/terms.ts";
import { type AnswerSpace, type Point, similarity } from "./answer-space.ts";
import { negatedIn } from "./features.ts";
import { differsInNotation } from "./notation.ts";
import { pacer } from "./pace.ts";
import { wordsIn } from "./quotes.ts";

const similarityMin = 0.7;
/** Longer texts can look alike and still differ in what matters. */
const shortCharactersMax = 600;

/** The ids of each group, largest first. Every member is like the first one, so there are no chains. */
export async function groupAnswers({ points, setAside, signal }: AnswerSpace): Promise<string[][]> {
  const pause = pacer(signal);
  const ranked: { point: Point; near: number }[] = [];
  for (const point of points) {
    ranked.push({
      point,
      near: point.similarities.reduce((sum, each) => sum + (each >= similarityMin ? each : 0), 0),
    });
    await pause();
  }
  const groups = new Map<Point, string[]>();
  for (const { point } of ranked.sort((a, b) => b.near - a.near)) {
    const first = nearest(point, [...groups.keys()], 10).find((each) => saysTheSame(each, point)) ?? point;
    groups.set(first, [...(groups.get(first) ?? []), point.id]);
    await pause();
  }
  return [...groups.values(), ...setAside.keys().map((id) => [id])].sort((a, b) => b.length - a.length);
}

/** The most similar other answers, the nearest first. */
export function nearest(point: Point, among: readonly Point[], count: number): Point[] {
  return among
    .filter((each) => each !== point)
    .sort((a, b) => similarity(point, b) - similarity(point, a))
    .slice(0, count);
}

/** Whether two answers can share a grade. */
export function saysTheSame(one: Point, other: Point): boolean {
  if (one.concerns.length + other.concerns.length > 0) return false;
  return one.text === other.text || (looksAlike(one, other) && !differs(one, other));
}

/** Whether two answers look alike but may mean the opposite, which no measure of similarity sees. */
export function isNearMiss(one: Point, other: Point): boolean {
  return looksAlike(one, other) && differs(one, other);
}

function looksAlike(one: Point, other: Point): boolean {
  return (
    similarity(one, other) >= similarityMin &&
    Math.max(one.text.length, other.text.length) <= shortCharactersMax
  );
}

function differs(one: Point, other: Point): boolean {
  if (one.decisive !== other.decisive || negatedIn(one.text) !== negatedIn(other.text)) return true;
  if (differsInNotation(one.text, other.text)) return true;
  if (String(one.text.toLowerCase().match(hedge)) !== String(other.text.toLowerCase().match(hedge)))
    return true;
  const [ones, others] = [wordListsOf(one.text), wordListsOf(other.text)];
  return !hasAllOf(ones, others) && !hasAllOf(others, ones);
}

/** Adding one of these takes the statement back. */
const hedge = /\b(?:almost|barely|nearly|scarcely|seldom)\b/g;
/** Search ignores these, but "into" isn't "out of", and "some" isn't "all". */
const smallWords = new Set(
  "any between both by can could from he her him his if in into may might must on she should some to with".split(
    " ",
  ),
);

const wordListsOf = (text: string) => [
  searchTerms(text),
  wordsIn(text).filter((word) => smallWords.has(word)),
];

/**
 * Whether `longer` has all terms of `shorter`, in order. Words may be added, but not replaced ("rises", "falls") or swapped ("A
 * causes B", "B causes A").
 */
function hasAllOf(longer: readonly string[][], shorter: readonly string[][]): boolean {
  return shorter.every((wanted, at) => {
    let found = 0;
    for (const term of longer[at] ?? []) if (isSameTerm(term, wanted[found] ?? "")) found++;
    return found >= wanted.length;
  });
}

/** Allows one letter too many or too few. Another letter can make another word: "nitrate", "nitrite". */
function isSameTerm(one: string, other: string): boolean {
  if (one.length === other.length) return one === other;
  return (
    Math.min(one.length, other.length) >= 5 &&
    one.slice(0, 2) === other.slice(0, 2) &&
    distance(one, other) === 1
  );
}
