/**
 * Chooses the few sentences of a passage that answer a question. Meaning has already chosen the passages. Within them,
 * words decide, because embedding each sentence would take longer than the whole answer may.
 */

import { withImagesFrom } from "#base/place-address.ts";
import { fillerIn } from "#engines/prose/filler.ts";
import { type Part, partsOf } from "#engines/prose/parts.ts";
import { type Passage, searchTerms } from "#slices/search/api.ts";
import { courseAnswerKind, endorsedAnswerKind } from "../pipeline/tools.ts";
import { defines } from "./definitions.ts";
import { askedNames, asksHow, asksNumber, namedErrors, needsReasoning, subjectTerms } from "./question.ts";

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
  /** Text that the student has seen and wants more than, as `lettersOnly`. */
  readonly seen?: string | undefined;
}

/** What counts for a sentence. Fitted by hand on the tuning half of `npm run eval`. */
const weights = {
  passage: 1,
  words: 0.35,
  wordsNearby: 0.3,
  pairs: 0.15,
  definition: 0.8,
  comparison: 0.5,
  code: 0.1,
  number: 0.08,
  opening: 0.04,
  newTerm: 0.05,
  notProse: -0.12,
  filler: -0.7,
  openMaterial: 0.08,
  blurb: -0.3,
  courseAnswer: 1.6,
  introducesTerm: 0.5,
  sameSymbols: 1,
  sameError: 0.4,
  otherError: -0.7,
};
const sentencesMax = 3;
const charactersMin = 120;
/** Up to this size, a quotation has room for one more sentence, or a list is taken in at a glance. */
const shortCharactersMax = 280;
const proseCharactersMax = 560;
/** Lists, tables and code up to this size are shown whole. */
const blockCharactersMax = 750;
const blurbCharactersMax = 100;
/** More terms come from a pasted text or a file, and no passage has them all. */
const questionTermsMax = 20;

/** No definition answers these. */
const asksFact = /^(?:who|was|were|did|(?:where|when) (?:did|was|were)|(?:is|are) the)\b/i;
const givesReason = /\b(?:because|due to|caused by)\b/i;
/** More words in bold are only emphasis. */
const boldTerm = /(?<![\w*])\*\*[^\s*]{1,40}(?: [^\s*]{1,40}){0,3}\*\*/;
const properName = /(?<=\p{Ll},? )\p{Lu}\p{Ll}{2,30}/gu;
const contrast = /\b(?:but|whereas|unlike|differ\w{0,5}|than)\b|, while\b/i;
/** The start of a sentence that makes no sense without the one before. */
export const leansBack =
  /^(?:this|that|these|those|it|its|they|their|he|his|she|her|here|so|then|thus|however|but|also|such|neither|both|ex|for example)\b/i;

/** The best excerpt of each passage, best first. */
export function excerptsOf(passages: readonly Passage[], wanted: Wanted): Excerpt[] {
  return passages.flatMap((passage) => excerptOf(passage, wanted) ?? []).sort((a, b) => b.score - a.score);
}

function excerptOf(passage: Passage, wanted: Wanted): Excerpt | null {
  const all = partsOf(withImagesFrom(passage.sourceId, passage.markdown));
  const isCourseAnswer = passage.kind === courseAnswerKind || passage.kind === endorsedAnswerKind;
  const filler = isCourseAnswer ? new Set<Part>() : fillerIn(all, passage.heading);
  // Tables of errors have code in their cells, and are still the best place to look.
  const errors = namedErrors(wanted.question);
  for (const part of filler)
    if (part.kind === "row" && namedErrors(part.text).some((name) => errors.includes(name)))
      filler.delete(part);
  const { seen = "" } = wanted;
  const isNew = ({ text }: Part) => seen === "" || !seen.includes(lettersOnly(text));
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
  const shown = all.filter(mayShow);
  const core = isCourseAnswer
    ? all
    : anchor.kind === "sentence"
      ? sentencesAround(anchor, all, shown, wanted)
      : blockAround(anchor, shown, wanted.question);
  const score =
    best +
    weights.passage * passage.score +
    (!isCourseAnswer && isBlurb(passage) ? weights.blurb : 0) +
    (isCourseAnswer ? weights.courseAnswer * likeness(passage.title, wanted.question) : 0) +
    (hasSameSymbols(passage.heading, wanted.question) ? weights.sameSymbols : 0) +
    (passage.sourceId === wanted.materialId ? weights.openMaterial : 0);
  return {
    passage,
    parts: [...core, ...companion(core, shown, wanted.question)],
    score,
    isFiller,
  };
}

/** A material's short description matches through its title, but only says what is inside. */
function isBlurb({ place, heading, text, markdown }: Passage): boolean {
  return place === "" && heading === "" && text.length <= blurbCharactersMax && !boldTerm.test(markdown);
}

/** Search can't see `=` or `+`. A heading such as "= vs ==" has exactly the operators that a question asks about. */
function hasSameSymbols(heading: string, question: string): boolean {
  const symbols = (text = "") =>
    [...new Set(text.match(/(?<![\w=<>!+*/%-])[-=<>!+*/%]{1,3}(?![\w=])/g))].sort().join(" ");
  const asked = symbols(question);
  return asked !== "" && asked === symbols(heading.split(" › ").at(-1));
}

/** A text without what differs between Markdown, a block quote and a selection on a page. */
export function lettersOnly(text: string): string {
  return text.replaceAll(/[^\p{L}\p{N}]/gu, "");
}

/** The share of their words that two questions have in common (Jaccard). */
function likeness(one: string, other: string): number {
  const [ones, others] = [subjectTerms(one), subjectTerms(other)];
  return ones.filter((term) => others.includes(term)).length / (new Set([...ones, ...others]).size || 1);
}

function scoresOf(parts: readonly Part[], passage: Passage, { question, idf }: Wanted): number[] {
  const heading = `${passage.title} › ${passage.heading}`;
  const headingTerms = searchTerms(heading);
  const total = [...idf.values()].reduce((sum, weight) => sum + weight, 0) || 1;
  const share = (terms: readonly string[]) =>
    [...idf].reduce((sum, [term, weight]) => sum + (terms.includes(term) ? weight : 0), 0) / total;
  const pairs = pairsOf(searchTerms(question));
  const names = askedNames(question);
  const [wantsNumber, wantsCode] = [asksNumber(question), asksHow(question)];
  const errors = namedErrors(question);
  const errorScore = ({ text }: Part) => {
    const named = errors.length === 0 ? [] : namedErrors(text);
    if (named.length === 0) return 0;
    return named.some((name) => errors.includes(name)) ? weights.sameError : weights.otherError;
  };
  const compared = names.length > 1 ? names.flatMap(searchTerms) : null;
  const wantsFact = asksFact.test(question) || wantsNumber || needsReasoning(question);
  // A student who lacks the course's words needs the place that teaches them.
  const lacking =
    idf.size > questionTermsMax || errors.length > 0 || wantsFact
      ? 0
      : 1 - share([...headingTerms, ...parts.flatMap(({ terms }) => terms)]);
  // A question about Eratosthenes isn't answered by a term that happens to be defined next to him.
  const askedAbout = searchTerms(passage.text.match(properName)?.join(" ") ?? "").filter((term) =>
    idf.has(term),
  );
  const introduction = ({ terms }: Part) =>
    askedAbout.every((name) => terms.includes(name)) ? weights.introducesTerm * lacking : 0;
  return parts.map((part, at) => {
    const nearby = parts.slice(Math.max(0, at - 1), at + 2).flatMap(({ terms }) => terms);
    const ownPairs = pairsOf(part.terms);
    const isProse = part.kind === "item" || (part.kind === "sentence" && part.terms.length > 2);
    const compares = compared?.every((term) => part.terms.includes(term)) && contrast.test(part.text);
    return (
      errorScore(part) +
      (compares ? weights.comparison : 0) +
      (wantsCode && part.markdown.includes("`") ? weights.code : 0) +
      weights.words * share(part.terms) +
      weights.wordsNearby * share([...nearby, ...headingTerms]) +
      (weights.pairs * pairs.filter((pair) => ownPairs.includes(pair)).length) / Math.max(2, pairs.length) +
      weights.definition * Math.max(0, ...names.map((name) => defines(part, name, heading))) +
      (wantsNumber && /\d|\b(?:two|three|four|five|six|seven|eight|nine|ten|half)\b/.test(part.text)
        ? weights.number
        : 0) +
      weights.opening / (1 + at) +
      (part.text.length > blockCharactersMax ? weights.notProse : 0) +
      (isProse
        ? Number(boldTerm.test(part.markdown)) * (weights.newTerm + introduction(part))
        : weights.notProse)
    );
  });
}

function pairsOf(terms: readonly string[]): string[] {
  return terms.slice(1).map((term, at) => `${terms[at]} ${term}`);
}

const lettersOf = (parts: readonly Part[]) => parts.reduce((sum, { text }) => sum + text.length, 0);

/** An item, row or code block with its introduction. Steps only make sense together; a fact doesn't need its list. */
function blockAround(anchor: Part, all: readonly Part[], question: string): Part[] {
  const block = all.filter((part) => part.block === anchor.block);
  const isWhole =
    block.length === 1 || lettersOf(block) <= (asksHow(question) ? blockCharactersMax : shortCharactersMax);
  if (!isWhole) return [anchor];
  const before = all[all.findIndex((part) => part.block === anchor.block) - 1];
  return before?.kind === "sentence" ? [before, ...block] : block;
}

/** A sentence with the neighbors that it refers to, or that have the rest of the question's words. */
function sentencesAround(
  anchor: Part,
  all: readonly Part[],
  allowed: readonly Part[],
  { idf, question }: Wanted,
): Part[] {
  const taken = [anchor];
  const gain = (part: Part | undefined) =>
    [...new Set(part?.terms)]
      .filter((term) => !taken.some(({ terms }) => terms.includes(term)))
      .reduce((sum, term) => sum + (idf.get(term) ?? 0), 0);
  // Captions and slides have a paragraph for each line. In a glossary, the next one is about something else.
  const continues = (part: Part) =>
    part.kind === "sentence" &&
    part.block > anchor.block &&
    lettersOf(taken) < charactersMin &&
    !part.markdown.includes("**");
  const fits = (part: Part | undefined): part is Part =>
    part !== undefined &&
    (part.block === anchor.block || continues(part)) &&
    allowed.includes(part) &&
    lettersOf([...taken, part]) <=
      (taken.length < sentencesMax || gain(part) > 0 ? proseCharactersMax : shortCharactersMax);
  for (;;) {
    const [first = anchor] = taken;
    const from = all.indexOf(first);
    const [before, after] = [all[from - 1], all[from + taken.length]];
    const needsBefore =
      leansBack.test(first.text) ||
      (/\b(?:why|how come)\b/i.test(question) && givesReason.test(before?.text ?? "")) ||
      gain(before) > gain(after) ||
      (!fits(after) && !first.markdown.includes("**"));
    if (needsBefore && fits(before)) taken.unshift(before);
    else if (fits(after)) taken.push(after);
    else return taken;
  }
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
    ((asksHow(question) || core.length === 1) && next === later[0]);
  const first =
    isNear && next?.kind !== "sentence"
      ? next
      : later.find(({ kind }) => kind === "code" && asksHow(question));
  const block = later.filter((part) => part.block === first?.block);
  return lettersOf(block) <= blockCharactersMax * (isAnnounced ? 2 : 1) ? block : [];
}
