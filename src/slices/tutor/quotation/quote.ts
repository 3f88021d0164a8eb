/**
 * Shows the best passages of the course, and names the next places to look. Code can't tell whether they answer the
 * question, so they are only introduced as what the course says if that is likely.
 */
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { blockQuote, ownHeading } from "#engines/text-analysis/parts.ts";
import type { Choice, Chunks, Citation, Verdict } from "../pipeline/chunks.ts";
import {
  type AnswerOptions,
  answerKinds,
  canExplain,
  courseAnswerKind,
  endorsedAnswerKind,
  keyTermKind,
  type Tools,
} from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { choose, isExample, rank } from "./choose.ts";
import { asShown, cite } from "./cite.ts";
import type { Evidence } from "./evidence.ts";
import { type Excerpt, shareOfQuestion, termsIn } from "./excerpts.ts";
import { closeness, missingName } from "./gate.ts";
import { otherLanguage } from "./language.ts";
import { inOtherLanguage, nothingFound, stillReading } from "./nothing-found.ts";
import { askedNames, subjectTerms } from "./question.ts";

/** What the student has been shown. A chat model can build on it. */
export interface Quotation {
  readonly verdict: Verdict;
  readonly citations: readonly Citation[];
  /** Empty if nothing was quoted. */
  readonly quoted: readonly Excerpt[];
  /** What was found for the question. Null if there was none, as for a slide by its number. */
  readonly evidence: Evidence | null;
}

/** If the quoted passages have a smaller share of the question's words, they may only be about something similar. */
const wordShareMin = 0.45;
/** A word is ambiguous if this many places have this share of the best score. */
const ambiguous = { places: 3, share: 0.8 };

export const onlyFinds =
  "A strong chat model could write that for you, but without one I can only find things.";

/** Quotes the course. `more` is the evidence for further questions in the same message. */
export async function* quote(
  evidence: Evidence,
  tools: Tools,
  options: AnswerOptions,
  more: readonly Evidence[] = [],
): Chunks<Quotation> {
  const relevant = [evidence, ...more].filter(({ gate }) => gate !== "off_topic");
  const isExplained = canExplain(tools, options);
  async function* nothing(): Chunks<Quotation> {
    return { verdict: yield* nothingFound(evidence, tools, options), citations: [], quoted: [], evidence };
  }
  if (relevant.length === 0) return yield* nothing();
  const rankAll = () => Promise.all(relevant.map((each) => rank(each, tools, options)));
  let ranked = (yield* traced(tools, "quote", rankAll)).flat();
  // A passage that was withdrawn since it was found makes room for the next.
  for (;;) {
    const { quoted, further } = choose(ranked);
    if (quoted.length === 0 || (more.length === 0 && isUnrelated(quoted, evidence))) return yield* nothing();
    const all = [...quoted, ...further];
    const describe = ({ length }: Citation[]) => `${length} of ${all.length} confirmed`;
    const citations = yield* traced(
      tools,
      "check_citations",
      () => cite({ quoted, further }, tools),
      describe,
    );
    const failed = all.filter((_, at) => !citations.some(({ number }) => number === at + 1));
    if (failed.length > 0) {
      ranked = ranked.map((list) =>
        list.filter((each) => !failed.some(({ passage }) => passage === each.passage)),
      );
      continue;
    }
    const { asked, question, retrieved } = evidence;
    const isSure = relevant.every(({ gate }) => gate === "answer");
    const isGuess = wordShare(quoted, evidence) < wordShareMin;
    const isComplete = relevant.length > more.length;
    const choices = isSure ? meaningsOf(evidence, all) : [];
    const before = isExplained ? [] : limitation(evidence, options);
    if ((!isSure || isGuess) && (await otherLanguage(evidence)) !== null) before.unshift(inOtherLanguage);
    const after = [
      isComplete ? [] : "I found nothing on the rest of your question.",
      !isSure && retrieved.isIndexing ? stillReading : [],
      choices.length > 0 ? "This comes up in several places. Which one do you mean?" : [],
    ];
    const passages = passagesText(quoted, opening(quoted, { isSure, isGuess }, evidence));
    yield { text: [before, passages, ...after].flat().join("\n\n") };
    yield* citationChunks(citations, quoted, evidence);
    for (const choice of choices) yield { choice };
    const verdict: Verdict = {
      outcome: isSure ? "quoted" : "closest",
      offersInstructor: !isSure || isGuess || !isComplete || (evidence.wish === "simpler" && !isExplained),
      ...(retrieved.relevance !== null && { relevance: retrieved.relevance }),
      // The course's insights show `searchedFor`, so it's left out if it may contain text from the student's private attachment.
      ...(question !== asked.trim() && !options.attachmentText && { searchedFor: question }),
    };
    return { verdict, citations, quoted, evidence };
  }
}

/** Each passage with its number. `first` replaces the line before the first one. */
export function passagesText(quoted: readonly Excerpt[], first?: string): string {
  return quoted.map((excerpt, at) => passageText(excerpt, at + 1, at === 0 ? first : undefined)).join("\n\n");
}

/** A block quote, after a line that says where it's from. */
export function passageText(excerpt: Excerpt, number: number, line = introduction(excerpt, number)): string {
  return `${line}\n\n${blockQuote(excerpt.parts)}`;
}

/** The citations of `passagesText`, and those of further places. */
export function citationChunks(
  citations: readonly Citation[],
  quoted: readonly Excerpt[],
  evidence: Evidence | null,
) {
  return citations.map((citation, at) => ({
    citation: quoted[at] ? asShown(citation, quoted[at], evidence) : citation,
  }));
}

/** What the student asked for that only a chat model could do. */
function limitation({ asked, question, wish }: Evidence, { attachmentText }: AnswerOptions): string[] {
  if (attachmentText && question !== asked.trim())
    return ["I can't check your file without a chat model, but I looked for its topic in the course."];
  if (wish === "summary" || wish === "plan") return [onlyFinds];
  if (wish === "check")
    return ["I can't run or check your work without a chat model, but I looked for its topic in the course."];
  return wish === "simpler" ? ["I can't put it in other words without a chat model. I can only quote."] : [];
}

/** How much of the question one of the excerpts has. */
function wordShare(excerpts: readonly Excerpt[], { question, retrieved: { idf } }: Evidence): number {
  return Math.max(...excerpts.map(termsIn).map(shareOfQuestion({ question, idf })));
}

/** Someone who asks what a term means isn't helped by a distant passage without it. */
function isUnrelated(excerpts: readonly Excerpt[], evidence: Evidence): boolean {
  const { question, retrieved } = evidence;
  const isDistant = closeness(retrieved) < (retrieved.gate?.answer ?? 0);
  return isDistant && askedNames(question).length > 0 && wordShare(excerpts, evidence) === 0;
}

/**
 * The first line, if it has to say more than where the passage is from. It only sounds sure where such replies were
 * measured to be right (docs/results.md): for a first question that the course matches in both meaning and words.
 */
function opening(
  [best]: readonly Excerpt[],
  { isSure, isGuess }: Readonly<Record<"isSure" | "isGuess", boolean>>,
  { question, retrieved, wish, follows }: Evidence,
): string | undefined {
  const number = 1;
  if (best === undefined || siteOf(best) !== undefined) return undefined;
  const missing = isSure || follows !== undefined ? undefined : missingName(question, retrieved);
  if (missing !== undefined) {
    const name = asMarkdown(missing);
    return `I didn't find "${name}" in the materials. This is the closest I found [${number}]:`;
  }
  if (isSure && answerKinds.includes(best.passage.kind)) return undefined;
  if (isSure && wish === "example" && isExample(best.key))
    return `Here's an example from the course [${number}]:`;
  const isReliable =
    isSure && !isGuess && wish !== "example" && retrieved.relevance !== null && follows === undefined;
  return isReliable ? undefined : `This may be what you're looking for [${number}]:`;
}

function introduction(excerpt: Excerpt, number: number): string {
  const { kind } = excerpt.passage;
  const site = siteOf(excerpt);
  if (site !== undefined) return `This is from outside the course, on ${site} [${number}]:`;
  if (kind === courseAnswerKind) return `Your instructor answered a similar question [${number}]:`;
  if (kind === keyTermKind) return `Your instructor wrote this in the study guide [${number}]:`;
  if (kind === endorsedAnswerKind) return `Your instructor endorsed this answer in the forum [${number}]:`;
  return number === 1 ? `This is what the course says [${number}]:` : `The course also says [${number}]:`;
}

const siteOf = ({ passage: { origin } }: Excerpt) => origin && asMarkdown(new URL(origin.url).hostname);

/** What a single word could mean, if several places fit it about equally well. */
function meaningsOf({ asked, question, isSameTopic }: Evidence, excerpts: readonly Excerpt[]): Choice[] {
  if (isSameTopic || asked.trim().includes(" ") || subjectTerms(asked).length !== 1) return [];
  const best = excerpts[0]?.passage.score ?? 0;
  const labels = excerpts
    .filter(({ passage }) => passage.score >= ambiguous.share * best)
    .map(({ passage }) => ownHeading(passage.heading) || passage.title);
  const different = [...new Set(labels)];
  if (different.length < ambiguous.places) return [];
  return different.map((label) => ({ label, question: `${question.replace("?", "")}: ${label}` }));
}
