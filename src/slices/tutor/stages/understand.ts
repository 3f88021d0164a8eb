/** The stages that work out what the student means. */
import { z } from "zod";
import type { ChatImage } from "#engines/chat/port.ts";
import { numbered, tagged, withoutOrders } from "#engines/chat/untrusted.ts";
import type { Outcome } from "../pipeline/pieces.ts";
import type { Turn } from "../pipeline/tools.ts";
import { checkedQuestion, hasCarrier, requireNoPrompt } from "./output/leaks.ts";
import { type Model, requestFor } from "./request.ts";

const turnsMax = 4;
const lettersMax = { question: 300, answer: 500 };
/** Grades and distress never go to a model. Neither do hints, or a later question could build on the graded task. */
const remembered: readonly Outcome[] = [
  "quoted",
  "written",
  "closest",
  "outside",
  "asked_back",
  "not_in_materials",
];

/** What the model gets to know of the conversation: the start of the last few turns about the subject. */
export function memoryOf(history: readonly Turn[] = []): string {
  const turns = history.filter(({ verdict }) => verdict !== null && remembered.includes(verdict.outcome));
  const lines = turns.slice(-turnsMax).flatMap(({ question, answer }) => [
    `Student: ${question.slice(0, lettersMax.question)}`,
    // The old numbers would now point to other sources.
    `Tutor: ${answer.slice(0, lettersMax.answer).replaceAll(/ (?:\[\d\]){1,5}/g, "")}`,
  ]);
  return withoutOrders(lines.join("\n"));
}

/** Rewrites a follow-up so that it can be searched for alone (Anantha and others, QReCC, NAACL 2021). */
export async function standaloneQuestion(model: Model, question: string, memory: string): Promise<string> {
  const parts = [tagged("conversation", memory), tagged("question", question)];
  const request = requestFor(model, { prompt: "follow-up", parts, tokensMax: 60 });
  const rewritten = checkedQuestion(await model.chat.text(request), request, 0.5);
  // Small models answer the question instead.
  return question.includes("?") && !/[?？؟]/.test(rewritten) ? question : rewritten;
}

/** What a photo shows, as text. No other stage gets the photo, so the checks see everything that the writer sees. */
export async function photoText(model: Model, image: ChatImage): Promise<string> {
  const request = requestFor(model, {
    prompt: "read-photo",
    parts: [tagged("work", "photo")],
    tokensMax: 600,
    image,
  });
  const text = await model.chat.text(request);
  requireNoPrompt(text, request.system, "");
  const lines = text.split("\n");
  return lines.filter((line) => !hasCarrier(line)).join("\n");
}

const Meanings = z.object({ isAmbiguous: z.boolean(), sources: z.array(z.int()).max(4) });

/**
 * The position of a source for each meaning of an ambiguous question, or none. The model only picks: the student sees
 * the course's own headings (after Kim and others, "Tree of Clarifications", EMNLP 2023).
 */
export async function meaningsOf(
  model: Model,
  question: string,
  headings: readonly string[],
): Promise<number[]> {
  const parts = [numbered("source", headings), tagged("question", question)];
  const request = requestFor(model, { prompt: "clarify", parts, tokensMax: 50 });
  const { isAmbiguous, sources } = await model.chat.object({ ...request, schema: Meanings });
  const meanings = [...headings.keys()].filter((at) => sources.includes(at + 1));
  return isAmbiguous && meanings.length > 1 ? meanings : [];
}
