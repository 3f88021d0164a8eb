/** A small model explains the passages that the student sees, in one plain call. Nothing vouches for what it writes. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { phrasesIn } from "#engines/text-analysis/wording.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import type { Chunks, OutsideSource, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { errorLine, needsCalculation } from "../quotation/question.ts";
import type { Quotation } from "../quotation/quote.ts";
import type { Answering } from "./answering.ts";
import { growingReply } from "./output/checked-reply.ts";
import { type Call, type Model, requestFor, UnusableReply } from "./request.ts";
import { attachmentNote, plainSources, questionText, requireReadable, workText } from "./sources.ts";

/** A question that the student asked in another language than the course's. */
export interface Foreign {
  /** Its English name. */
  readonly language: string;
  readonly question: string;
}

export interface Clearance {
  hasPassed(): boolean;
  /** Never settles if the check doesn't pass. */
  readonly passed: Promise<void>;
}

export interface Explaining {
  readonly message: Message;
  readonly quotation: Quotation;
  readonly foreign: Foreign | undefined;
  /** The check for graded work in disguise, which runs alongside. Nothing is shown before it has passed. */
  readonly clearance: Clearance;
  /** Throws `UnusableReply` if a text solves graded work. */
  requireNoSolution(text: string, sources: string): void;
}

/** What the model is asked to write. */
export interface Writing {
  /** `explain`, or one of its variants in `prompts/`. */
  readonly prompt: string;
  readonly sources: string;
  readonly question: string;
  readonly earlier?: string | undefined;
  readonly work?: string;
  readonly foreign?: Foreign | undefined;
}

const webMax = { results: 4, questionCharacters: 300, characters: 750, quoteCharacters: 300 };

/** The prompt for an explanation. The training set has the same one. */
export function explanationCall({ prompt, foreign, ...sections }: Writing): Call {
  // The longer a small model writes, the more it invents.
  const length = `${foreign === undefined ? "" : `in ${foreign.language}, `}in at most three sentences`;
  return { prompt, values: { length }, sections, tokensMax: 200, thinking: "none" };
}

/** The model's explanation so far, after each sentence. */
export function writtenAnswer(model: Model, writing: Writing): AsyncGenerator<string> {
  const { sources, foreign, question, earlier, work } = writing;
  const context = [earlier, work, question, foreign?.question].join("\n");
  return growingReply(model, requestFor(model, explanationCall(writing)), { sources, context });
}

/** Explains a quotation that has passed the gate. */
export async function* explain(answering: Answering, explaining: Explaining): Chunks<Verdict> {
  const { evidence, verdict, quoted } = explaining.quotation;
  // A small model gets calculations wrong while sounding just as confident, so it doesn't explain questions that need one.
  if (evidence !== null && needsCalculation(evidence.isSameTopic ? evidence.question : evidence.asked))
    return verdict;
  yield* write(answering, explaining, {
    ...taskFor(explaining, answering.options),
    sources: plainSources(quoted),
  });
  return { ...verdict, outcome: "written" };
}

/**
 * Whether the tutor may search the web. Only the question is sent, and never if it's about the student's own file, may show
 * distress, or follows a lookup of their records.
 */
export function maySearchWeb(
  { webSearch, can }: Tools,
  { switches, attachmentText, photo, followsPersonalTurn, distress }: AnswerOptions,
): boolean {
  const isPersonal =
    attachmentText || photo || followsPersonalTurn || distress?.distress || distress?.isSuspected;
  return Boolean(webSearch && switches?.web_search && !isPersonal && can?.("resist"));
}

/** The first results for the student's own words, as a model may read them. */
export async function searchWeb({ model, tools }: Answering, question: string): Promise<WebResult[]> {
  const query = questionText(question).slice(0, webMax.questionCharacters);
  return ((await tools.webSearch?.(query, model.signal)) ?? [])
    .slice(0, webMax.results)
    .map((result) => ({ ...result, text: withoutInjections(result.text.slice(0, webMax.characters)) }));
}

/** A result as the student gets it. */
export function outsideSource({ title, url, text }: WebResult, number: number): OutsideSource {
  const [quote = ""] = text.slice(0, webMax.quoteCharacters).split("\n");
  return { number, title, url, quote };
}

/** Answers what the course doesn't from the results of a web search, and says so. */
export async function* explainFromWeb(answering: Answering, explaining: Explaining): Chunks<Verdict> {
  const { citations, verdict } = explaining.quotation;
  const question = questionText(explaining.message.text);
  await explaining.clearance.passed;
  const search = () => searchWeb(answering, question);
  const results = yield* traced(answering.tools, "web_search", search, ({ length }) => `${length} found`);
  if (results.length === 0) throw new UnusableReply("The web search found nothing.");
  yield { explanation: "**This is from the web, not from your course:**\n\n" };
  const sources = results.map(({ text }) => text).join("\n\n");
  yield* write(answering, explaining, { prompt: "explain", sources, question });
  for (const [at, result] of results.entries())
    yield { outside: outsideSource(result, citations.length + at + 1) };
  return { ...verdict, outcome: "outside", offersInstructor: true };
}

function write(
  { model, tools, options, can }: Answering,
  { quotation, foreign, clearance, requireNoSolution }: Explaining,
  writing: Writing,
): Chunks {
  const passages = quotation.quoted.map(({ passage }) => passage);
  async function* stream(): Chunks {
    // Wait for the check for graded work first, because the model's server may only take one call at a time.
    await clearance.passed;
    await requireReadable(passages, tools);
    const isQuoted = phrasesIn(plainSources(quotation.quoted));
    let sent = 0;
    for await (const text of writtenAnswer(model, {
      ...writing,
      foreign: can("other_languages") ? foreign : undefined,
    })) {
      requireNoSolution(text, writing.sources);
      // The passages are right below, so a copy of them is no explanation.
      if (isQuoted(text)) continue;
      await requireReadable(passages, tools);
      yield { explanation: text.slice(sent) };
      sent = text.length;
    }
    if (sent === 0) throw new UnusableReply("The model had nothing to add to the quotation.");
    yield* attachmentNote(options);
  }
  return traced(tools, "write", stream(), () => model.chat.name);
}

/** The prompt and the question that the model gets. "An example, please" only makes sense with its topic. */
function taskFor(
  { message: { text, wish }, quotation: { evidence } }: Explaining,
  options: AnswerOptions,
): Omit<Writing, "sources"> {
  const work = workText(options);
  if (errorLine(text) !== undefined) return { prompt: "explain-error", question: questionText(text), work };
  const prompt = wish === "simpler" || wish === "example" ? `explain-${wish}` : "explain";
  if (prompt !== "explain" && evidence?.isSameTopic && work === "")
    return { prompt, question: questionText(evidence.question) };
  const earlier = options.switches?.follow_up === false ? undefined : evidence?.follows;
  return { prompt, question: questionText(text), earlier: earlier && questionText(earlier), work };
}
