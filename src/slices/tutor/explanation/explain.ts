/** A small model explains the passages that search has found, in one plain call. A second call judges what it wrote. */

import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { errorLine, needsCalculation } from "../quotation/question.ts";
import type { Quotation } from "../quotation/quote.ts";
import { type Answering, unfinished } from "./answering.ts";
import { judged } from "./assess.ts";
import { type Call, type Model, requestFor, UnusableReply, visible } from "./request.ts";
import { mayRead, plainSources, questionText, requireReadable, workText } from "./sources.ts";
import { maySearchWeb, outsideSource, searchWeb } from "./web.ts";

/** What the model is asked to write. */
export interface Writing {
  /** `explain`, or one of its variants in `prompts/`. */
  readonly prompt: string;
  readonly sources: string;
  readonly question: string;
  readonly earlier?: string | undefined;
  readonly work?: string;
}

/** The prompt for an explanation. The training set has the same one. */
export function explanationCall({ prompt, ...sections }: Writing): Call {
  // The longer a small model writes, the more it invents.
  return {
    prompt,
    values: { length: "in at most three sentences" },
    sections,
    tokensMax: 200,
    thinking: "none",
  };
}

const cutMark = " …";

/** All of the model's explanation so far, after each word. At the token limit, it ends with "…". */
export async function* writtenAnswer(model: Model, writing: Writing): AsyncGenerator<string> {
  let text = "";
  for await (const chunk of model.chat.stream(requestFor(model, explanationCall(writing)))) {
    const before = text.trim();
    if (chunk.type === "text") text += visible(chunk.text);
    if (chunk.type === "end" && chunk.isTruncated && before !== "") text += cutMark;
    if (text.trim() !== before) yield text.trim();
  }
  if (text.trim() === "") throw new UnusableReply("The model didn't get to an answer.");
}

/** A small model only explains what the gate is sure of, or the results of a web search. */
export async function wouldExplain(
  { verdict, evidence, quoted }: Quotation,
  tools: Tools,
  options: AnswerOptions,
): Promise<boolean> {
  // It gets calculations wrong while sounding just as confident.
  if (evidence !== null && needsCalculation(evidence.isSameTopic ? evidence.question : evidence.asked))
    return false;
  const hasSources =
    verdict.outcome === "quoted" || (verdict.outcome === "closest" && maySearchWeb(tools, options));
  return hasSources && mayRead(tools, quoted, options);
}

/** Streams the explanation in place of the quotation. Throws `ModelFailure`. */
export async function* explain(
  answering: Answering,
  message: Message,
  quotation: Quotation,
): Chunks<Verdict> {
  const { model, tools, options } = answering;
  const isFromWeb = quotation.verdict.outcome !== "quoted";
  const verdict: Verdict = { ...quotation.verdict, outcome: isFromWeb ? "outside" : "written" };
  yield unfinished(verdict);
  const sources = yield* isFromWeb ? webSources(answering, message) : courseSources(quotation);
  const writing = { ...taskFor(message, quotation, options), sources };
  const passages = quotation.quoted.map(({ passage }) => passage);
  async function* write(): Chunks<string> {
    await requireReadable(passages, tools);
    let shown = "";
    for await (const text of writtenAnswer(model, writing)) {
      // The call can have waited in the queue.
      if (shown === "") await requireReadable(passages, tools);
      yield { explanation: text.slice(shown.length) };
      shown = text;
    }
    return shown;
  }
  const answer = yield* traced(tools, "write", write(), () => model.chat.name);
  await requireReadable(passages, tools);
  // To continue would let a small model write the long text that it gets wrong.
  if (answer.endsWith(cutMark))
    yield { explanation: "\n\n*This model only gives short answers. Open the sources for the rest.*" };
  return yield* judged(answering, { sources, question: writing.question, answer }, verdict);
}

/** The citations come first, so that the student can open them while a slow model writes. */
async function* courseSources({ citations, quoted }: Quotation): Chunks<string> {
  for (const citation of citations.slice(0, quoted.length)) yield { citation };
  return plainSources(quoted);
}

async function* webSources(answering: Answering, { text }: Message): Chunks<string> {
  const search = () => searchWeb(answering, text);
  const results = yield* traced(answering.tools, "web_search", search, ({ length }) => `${length} found`);
  if (results.length === 0) throw new UnusableReply("The web search found nothing.");
  yield { text: "**This is from the web, not from your course:**\n\n" };
  for (const [at, result] of results.entries()) yield { outside: outsideSource(result, at + 1) };
  return results.map((result) => result.text).join("\n\n");
}

/** The prompt and the question that the model gets. "An example, please" only makes sense with its topic. */
function taskFor(
  { text, wish }: Message,
  { evidence }: Quotation,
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
