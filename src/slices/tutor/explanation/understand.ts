/** The stages that work out what the student means. */

import type { ChatImage } from "#engines/language-models/port.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { generalKnowledgeMark } from "#shared/tutor-lesson.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { AnswerOptions, Tools, Turn } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { subjectTurns } from "../quotation/context.ts";
import { withModel } from "./answering.ts";
import { checkedQuestion, hasCarrier, requireNoPrompt } from "./output/leaks.ts";
import { type Call, type Model, requestFor } from "./request.ts";

/** How many turns a model gets, by the size of its context window. */
export const memory = { turnsMin: 4, turnsMax: 20, windowTokensEach: 2_000 };
/** "I don't get it" is about the last explanation, so the model gets all of that. */
const charactersMax = { question: 300, answer: 350, lastAnswer: 1_800 };

type Remembering = Pick<AnswerOptions, "history" | "switches">;

/** What a model gets to know of the conversation: the last few turns about the subject, and its own small talk. */
export function rememberedTurns(
  { history = [], switches }: Remembering,
  turnsMax = memory.turnsMin,
): Pick<Turn, "question" | "answer">[] {
  if (switches?.follow_up === false) return [];
  const aboutSubject = subjectTurns({ history });
  // Only the verdict of a lesson has `isChecked`, so that field identifies one.
  const isFromLesson = ({ verdict }: Turn) => verdict?.isChecked !== undefined;
  const turns = history.filter((turn) => aboutSubject.includes(turn) || isFromLesson(turn)).slice(-turnsMax);
  return turns.map(({ question, answer, explanation }, at) => ({
    question: question.slice(0, charactersMax.question),
    answer: withoutMiddle(
      asWritten(explanation || answer || "(left out)"),
      charactersMax[at === turns.length - 1 ? "lastAnswer" : "answer"],
    ),
  }));
}

/** The end of an answer stays, because that is where a quiz asks its question. */
function withoutMiddle(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return `${text.slice(0, lengthMax / 2)} … ${text.slice(-lengthMax / 2)}`.toWellFormed();
}

/** As many of those turns as this model has room for, as a section of a prompt. */
export function memoryOf(options: Remembering, { chat }: Model): string {
  const room = Math.floor(chat.contextTokens / memory.windowTokensEach);
  const turns = rememberedTurns(options, Math.min(memory.turnsMax, Math.max(memory.turnsMin, room))).map(
    ({ question, answer }) => `Student: ${question}\nTutor: ${answer}`,
  );
  return withoutInjections(turns.join("\n"));
}

/** An earlier answer without the marks that code has added for the student. */
export const asWritten = (answer: string) =>
  answer.replaceAll(/ \[\d{1,2}\]/g, "").replaceAll(generalKnowledgeMark, "[G]");

/** The question in the language of the course, such as "English". */
export async function translatedQuestion(model: Model, question: string, language: string): Promise<string> {
  const call: Call = {
    prompt: "translate",
    values: { language },
    sections: { question },
    tokensMax: 80,
    thinking: "none",
  };
  const request = requestFor(model, call);
  return checkedQuestion(await model.chat.text(request), request, 0);
}

/**
 * The options with a photo's text as a model reads it, which includes handwriting and drawings. This is the only stage
 * before the quotation, because the question is in the photo.
 */
export async function* withPhotoRead(tools: Tools, options: AnswerOptions): Chunks<AnswerOptions> {
  const { photo } = options;
  if (photo === undefined || !tools.chat?.seesImages || !tools.can?.("resist")) return options;
  const describe = (read: string) => `${wordsOf(read).length} words`;
  const text = yield* withModel({ tools, options }, ({ model }) =>
    traced(tools, "read_photo", () => photoText(model, photo), describe),
  );
  return typeof text === "string" && text !== "" ? { ...options, attachmentText: text } : options;
}

/** Search and the checks for graded work need the photo as text. Of a full page, the start is read. */
async function photoText(model: Model, image: ChatImage): Promise<string> {
  const request = requestFor(model, {
    prompt: "read-photo",
    sections: {},
    tokensMax: 600,
    thinking: "none",
    images: [image],
  });
  const text = await model.chat.text({ ...request, mayBeCut: true });
  requireNoPrompt(text, request, "");
  const lines = text.split("\n");
  return lines.filter((line) => !hasCarrier(line)).join("\n");
}
