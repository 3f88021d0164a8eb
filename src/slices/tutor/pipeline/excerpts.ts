/**
 * Chooses the few sentences of a passage that answer a question. Meaning has already chosen the passages. Within them,
 * words decide, because embedding each sentence would take longer than the whole answer may.
 */
import { type Passage, searchTerms } from "#slices/search/api.ts";
import { defines } from "./definitions.ts";
import { type Part, partsOf } from "./parts.ts";
import { askedNames, asksHow, asksNumber } from "./question.ts";
import { courseAnswerKind } from "./tools.ts";

export interface Excerpt {
  readonly passage: Passage;
  readonly parts: readonly Part[];
  readonly score: number;
  /** Whether it only sets a task or announces a topic. */
  readonly isFiller: boolean;
}

export interface Wanted {
  readonly question: string;
  /** How rare each stem of the question is in the course. */
  readonly idf: ReadonlyMap<string, number>;
  /** The material that the student has open. */
  readonly materialId?: string | undefined;
  /** Text that the student has seen and wants more than. */
  readonly seen?: string | undefined;
}

/** What counts for a sentence. Fitted by hand on the tuning half of `npm run eval`. */
const weights = {
  passage: 1,
  words: 0.35,
  wordsNearby: 0.2,
  pairs: 0.15,
  definition: 0.6,
  number: 0.08,
  opening: 0.04,
  newTerm: 0.05,
  notProse: -0.12,
  filler: -0.7,
  openMaterial: 0.08,
  courseAnswer: 0.3,
};
const sentencesMax = 3;
const proseLettersMax = 520;
/** Lists, tables and code up to this size are shown whole. */
const blockLettersMax = 750;

const fillerHeading =
  /\b(?:objectives|learning (?:goals|outcomes)|exercises?|review questions|references|table of contents)\b/i;
const setsTask =
  /\b(?:should|will) be able to\b|(?:^|, )(?:write|complete|implement|modify|update|create|define|fix) (?:a|an|the|two) (?:\S{1,20} ){0,2}(?:program|function|class|code|script|essay)\b/i;
const saysNothing =
  /\bthe following questions?\b|^(?:in )?this (?:chapter|section|lecture|unit)\b|^(?:consider|given) the\b|^(?:for each|which) of the following|\?$/i;
const leansBack =
  /^(?:this|that|these|those|it|its|they|their|he|his|she|her|here|so|then|thus|however|but|also|such|neither|both|ex|for example)\b/i;

/** The best excerpt of each passage, best first. */
export function excerptsOf(passages: readonly Passage[], wanted: Wanted): Excerpt[] {
  return passages.flatMap((passage) => excerptOf(passage, wanted) ?? []).sort((a, b) => b.score - a.score);
}

function excerptOf(passage: Passage, wanted: Wanted): Excerpt | null {
  // Outside its material, a picture must say where it is from.
  const all = partsOf(passage.markdown.replaceAll(/\]\(image:(?=[\w-]+\))/g, `$&${passage.sourceId}/`));
  const isCourseAnswer = passage.kind === courseAnswerKind;
  const filler = isCourseAnswer ? new Set<Part>() : fillerIn(all, passage.heading);
  const isNew = ({ markdown }: Part) => !wanted.seen?.includes(markdown.replaceAll(/\s+/g, " "));
  const scores = scoresOf(all, passage, wanted).map((score, at) => {
    const part = all[at];
    if (part === undefined || !isNew(part)) return Number.NEGATIVE_INFINITY;
    return score + (filler.has(part) ? weights.filler : 0);
  });
  const best = Math.max(...scores);
  const anchor = all[scores.indexOf(best)];
  if (anchor === undefined || !Number.isFinite(best)) return null;
  const isFiller = filler.has(anchor);
  const mayShow = (part: Part) => isNew(part) && (isFiller || !filler.has(part));
  const core = isCourseAnswer ? all : around(anchor, all, scores, mayShow);
  const score =
    best +
    weights.passage * passage.score +
    (isCourseAnswer ? weights.courseAnswer : 0) +
    (passage.sourceId === wanted.materialId ? weights.openMaterial : 0);
  return {
    passage,
    parts: [...core, ...companion(core, all.filter(mayShow), wanted.question)],
    score,
    isFiller,
  };
}

/** Objectives and exercises sound just like questions, so they would win, and say nothing. */
function fillerIn(parts: readonly Part[], heading: string): Set<Part> {
  if (fillerHeading.test(heading.split(" › ").at(-1) ?? "")) return new Set(parts);
  const task = parts.findIndex(({ kind, text }) => kind === "sentence" && setsTask.test(text));
  return new Set(
    parts.filter(
      ({ kind, text }, at) => (task >= 0 && at >= task) || (kind !== "code" && saysNothing.test(text)),
    ),
  );
}

function scoresOf(parts: readonly Part[], passage: Passage, { question, idf }: Wanted): number[] {
  const heading = `${passage.title} › ${passage.heading}`;
  const headingTerms = searchTerms(heading);
  const total = [...idf.values()].reduce((sum, weight) => sum + weight, 0) || 1;
  const share = (terms: readonly string[]) =>
    [...idf].reduce((sum, [term, weight]) => sum + (terms.includes(term) ? weight : 0), 0) / total;
  const pairs = pairsOf(searchTerms(question));
  const names = askedNames(question);
  const wantsNumber = asksNumber(question);
  return parts.map((part, at) => {
    const nearby = parts.slice(Math.max(0, at - 1), at + 2).flatMap(({ terms }) => terms);
    const ownPairs = pairsOf(part.terms);
    const isProse = part.kind === "item" || (part.kind === "sentence" && part.terms.length > 2);
    return (
      weights.words * share(part.terms) +
      weights.wordsNearby * share([...nearby, ...headingTerms]) +
      (weights.pairs * pairs.filter((pair) => ownPairs.includes(pair)).length) / Math.max(2, pairs.length) +
      weights.definition * Math.max(0, ...names.map((name) => defines(part, name, heading))) +
      (wantsNumber && /\d|\b(?:two|three|four|five|six|seven|eight|nine|ten|half)\b/.test(part.text)
        ? weights.number
        : 0) +
      weights.opening / (1 + at) +
      (isProse ? Number(part.markdown.includes("**")) * weights.newTerm : weights.notProse)
    );
  });
}

function pairsOf(terms: readonly string[]): string[] {
  return terms.slice(1).map((term, at) => `${terms[at]} ${term}`);
}

const lettersOf = (parts: readonly Part[]) => parts.reduce((sum, { text }) => sum + text.length, 0);

/** The best part with as much of its block as it needs to make sense. */
function around(
  anchor: Part,
  all: readonly Part[],
  scores: readonly number[],
  mayShow: (part: Part) => boolean,
): Part[] {
  const block = all.filter((part) => part.block === anchor.block && mayShow(part));
  if (anchor.kind !== "sentence") {
    const before = all[all.findIndex((part) => part.block === anchor.block) - 1];
    const lead = before?.kind === "sentence" && mayShow(before) ? [before] : [];
    return lettersOf(block) <= blockLettersMax ? [...lead, ...block] : [anchor];
  }
  let from = all.indexOf(anchor);
  let to = from + 1;
  const fits = (part: Part | undefined) =>
    part !== undefined &&
    block.includes(part) &&
    lettersOf([...all.slice(from, to), part]) <= proseLettersMax;
  while (to - from < sentencesMax) {
    const [canGoBack, canGoOn] = [fits(all[from - 1]), fits(all[to])];
    const isBetterBefore = (scores[from - 1] ?? 0) > (scores[to] ?? 0) + weights.opening;
    if (
      canGoBack &&
      (leansBack.test(all[from]?.text ?? "") || isBetterBefore || (!canGoOn && to - from === 1))
    )
      from--;
    else if (canGoOn) to++;
    else break;
  }
  return all.slice(from, to);
}

/** The list, table, formula, picture or code that the sentences lead up to. */
function companion(core: readonly Part[], all: readonly Part[], question: string): Part[] {
  const last = core.at(-1);
  if (last?.kind !== "sentence") return [];
  const later = all.slice(all.indexOf(last) + 1);
  const next = later.find(({ block }) => block !== last.block);
  const isAnnounced = /:$|\b(?:below|following|as follows)\b/.test(last.text);
  const isNear =
    next?.kind === "code" ||
    next?.kind === "figure" ||
    isAnnounced ||
    (asksHow(question) && next === later[0]);
  const first =
    isNear && next?.kind !== "sentence"
      ? next
      : later.find(({ kind }) => kind === "code" && asksHow(question));
  const block = later.filter((part) => part.block === first?.block);
  return lettersOf(block) <= blockLettersMax * (isAnnounced ? 2 : 1) ? block : [];
}
