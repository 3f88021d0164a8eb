/** The order of the stages with a chat model. See the README in this folder. */
import { ModelFailure } from "#engines/chat/port.ts";
import { wordsOf } from "#engines/prose/wording.ts";
import { giveHint } from "../hints/give-hint.ts";
import { disguisedWork, workAskedAbout } from "../hints/recognize.ts";
import { type Evidence, findEvidence } from "../pipeline/evidence.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import { quote } from "../pipeline/quote.ts";
import { defaultSwitches } from "../pipeline/stage-names.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { bestPassages, judgedPassages } from "./gather.ts";
import { type Answering, orElse, unlessFailed } from "./request.ts";
import { headingOf, questionText, requireReadable, sourcesMax, workText } from "./sources.ts";
import { meaningsOf, memoryOf, photoText, standaloneQuestion } from "./understand.ts";
import { write } from "./write.ts";

/** For all calls of one answer together. The stream's deadline must leave time to quote after it. */
export const modelMsMax = 150_000;

/** Answers with the chat model. Returns false if there is none or it failed: then the caller answers without it. */
export async function* answerWithModel(
  message: string,
  tools: Tools,
  options: AnswerOptions,
): Pieces<boolean> {
  if (!tools.chat) return false;
  const late = new AbortController();
  const cancel = tools.clock.after(modelMsMax, () => late.abort(new ModelFailure("slow")));
  const model = { chat: tools.chat, signal: AbortSignal.any([tools.signal, late.signal]) };
  try {
    const answering = { model, tools, options, switches: options.switches ?? defaultSwitches };
    yield* runStages(yield* withPhotoRead(answering), message);
    return true;
  } catch (error) {
    if (!(error instanceof ModelFailure)) throw error;
    yield { restart: { reason: error.message } };
    return false;
  } finally {
    cancel();
  }
}

async function* runStages(answering: Answering, message: string): Pieces {
  const { tools, options, switches } = answering;
  const named = await workAskedAbout(message, tools, options);
  if (named !== null) return yield* giveHint(named, message, answering);

  const asked = questionText(message);
  const question = yield* understood(answering, asked);
  // The gate comes before HyDE, which makes anything sound like the course.
  const evidence = yield* findEvidence(
    question || message,
    tools,
    question === asked ? options : { ...options, history: [] },
  );
  if (evidence.gate === "off_topic" || question.trim() === "") return yield* quote(evidence, tools, options);
  const disguised = yield* disguisedWork(answering, asked, question, evidence);
  if (disguised !== null) return yield* giveHint(disguised, message, answering);
  if (switches.clarify && (yield* askBack(answering, evidence))) return;

  const ranked = yield* bestPassages(answering, evidence);
  const { passages, sufficiency } = yield* judgedPassages(answering, question, ranked);
  if (sufficiency === "no") {
    if (yield* answerFromWeb(answering, question)) return;
    return yield* quote({ ...evidence, gate: "closest", isInsufficient: true }, tools, options);
  }
  const gate = sufficiency === null ? evidence.gate : "answer";
  if (!switches.write || gate === "closest")
    return yield* quote(
      { ...evidence, gate, retrieved: { ...evidence.retrieved, passages } },
      tools,
      options,
    );

  const hasFlags = yield* write(answering, asked, passages);
  const { relevance } = evidence.retrieved;
  yield {
    verdict: {
      outcome: "written",
      offersInstructor: hasFlags || sufficiency === "partly",
      ...(relevance !== null && { relevance }),
      ...(evidence.question !== asked && !options.attachmentText && { searchedFor: evidence.question }),
    },
  };
}

/** A model that sees reads handwriting and drawings, which OCR can't. */
async function* withPhotoRead(answering: Answering): Pieces<Answering> {
  const { model, tools, options } = answering;
  const { photo } = options;
  if (photo === undefined || !model.chat.seesImages) return answering;
  const text = yield* unlessFailed(
    traced(
      tools,
      "read_photo",
      () => photoText(model, photo),
      (read) => `${wordsOf(read).length} words`,
    ),
  );
  return text ? { ...answering, options: { ...options, attachmentText: text } } : answering;
}

async function* understood({ model, tools, options, switches }: Answering, asked: string): Pieces<string> {
  const memory = memoryOf(options.history);
  // With selected text, "this" means that text.
  if (!switches.follow_up || memory === "" || options.selectedText) return asked;
  return yield* orElse(
    asked,
    traced(tools, "follow_up", () => standaloneQuestion(model, asked, memory), String),
  );
}

/** Ends the answer with a choice of meanings, but never twice in a row. Returns whether it did. */
async function* askBack(
  { model, tools, options }: Answering,
  { question, retrieved }: Evidence,
): Pieces<boolean> {
  if (options.history?.at(-1)?.verdict?.outcome === "asked_back" || workText(options) !== "") return false;
  const headings = [...new Set(retrieved.passages.map(headingOf))].slice(0, sourcesMax);
  const describe = ({ length }: number[]) => (length === 0 ? "clear" : `${length} meanings`);
  const meanings = yield* orElse(
    [],
    traced(tools, "clarify", () => meaningsOf(model, question, headings), describe),
  );
  if (meanings.length === 0) return false;
  await requireReadable(retrieved.passages, tools);
  yield { text: "That could mean several things in this course. Which one do you mean?" };
  for (const label of meanings.flatMap((at) => headings[at] ?? []))
    yield { choice: { label, question: `${question} (${label})` } };
  yield { verdict: { outcome: "asked_back", offersInstructor: false } };
  return true;
}

const webQuestionLettersMax = 300;

/** Returns whether it answered. Only the question goes out, and never one about the student's own file. */
async function* answerFromWeb(answering: Answering, question: string): Pieces<boolean> {
  const { model, tools, options, switches } = answering;
  const { webSearch } = tools;
  if (!webSearch || !switches.web_search || !switches.write || options.attachmentText) return false;
  const search = () => webSearch(question.slice(0, webQuestionLettersMax), model.signal);
  const results = yield* unlessFailed(traced(tools, "web_search", search, ({ length }) => `${length} found`));
  if (!results?.length) return false;
  yield { text: "The materials don't say. **This is from the web, not from your course:**\n\n" };
  if ((yield* unlessFailed(write(answering, question, results.slice(0, sourcesMax)))) === null) {
    yield { restart: { reason: "The web had no usable answer." } };
    return false;
  }
  yield { verdict: { outcome: "outside", offersInstructor: true } };
  return true;
}
