/** Whole conversations, printed for a person to rate, with the calls and tokens that a chat model needed. */
import { z } from "zod";
import type { Embedder } from "#engines/embedder/port.ts";
import { chatModel } from "#engines/language-models/chat-model.ts";
import type { ChatModel, Complete } from "#engines/language-models/port.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { answer } from "#slices/tutor/answer.ts";
import type { Turn } from "#slices/tutor/pipeline/tools.ts";
import { citationsValid } from "./answers.ts";
import type { Document } from "./course.ts";
import { mean, type Report, table } from "./figures.ts";
import { readJsonLines } from "./inputs.ts";
import { openCourseOf } from "./questions.ts";

const Line = z.object({ question: z.string().trim().min(1), isFollowUp: z.boolean().default(false) });

export interface ConversationSet {
  readonly title: string;
  readonly documents: readonly Document[];
  readonly file: string;
  readonly chat: ChatModel | null;
  /** What the model passed in "Test this model". */
  readonly abilities: readonly string[];
}

/** Prints each answer to stderr as it comes, because a model on a processor takes minutes. */
export async function evaluateConversations(set: ConversationSet, embedder: Embedder): Promise<Report> {
  const lines = await readJsonLines(set.file, Line);
  await using course = await openCourseOf(set, embedder);
  const results = [];
  let history: Turn[] = [];
  for (const [at, { question, isFollowUp }] of lines.entries()) {
    if (!isFollowUp) history = [];
    const cost = { calls: 0, promptTokens: 0 };
    const tools = {
      ...course.tools(),
      chat: set.chat && counted(set.chat, cost),
      can: (ability: string) => set.abilities.includes(ability),
    };
    const chunks = await Array.fromAsync(answer(question, tools, { courseTitle: set.title, history }));
    const whole = wholeAnswer(chunks);
    history.push({ ...whole, question, answer: whole.text });
    const added = whole.explanation || chunks.findLast(({ restart }) => restart)?.restart?.reason;
    const places = whole.citations.map(
      ({ number, sourceId, heading }) => `[${number}] ${sourceId}: ${heading}`,
    );
    console.error(
      [`### ${at + 1}. ${question}`, added ? `Model: ${added}` : [], whole.text, places, ""]
        .flat()
        .join("\n"),
    );
    results.push({
      ...cost,
      isExplained: whole.explanation !== "",
      valid: citationsValid(whole, set.documents),
    });
  }
  const called = results.filter(({ calls }) => calls > 0);
  const figures = {
    explained: mean(results.map(({ isExplained }) => isExplained)),
    "valid citations": mean(results.flatMap(({ valid }) => valid)),
    "median calls": median(called.map(({ calls }) => calls)),
    "median prompt tokens": median(called.map(({ promptTokens }) => promptTokens).filter(Boolean)),
  };
  return {
    json: { conversations: figures },
    text: `## ${set.title}: ${lines.length} messages\n\n${table([figures])}`,
  };
}

/** A call that the tutor breaks off has no count of its tokens. */
function counted(chat: ChatModel, cost: { calls: number; promptTokens: number }): ChatModel {
  const complete: Complete = async function* (completion, signal) {
    cost.calls++;
    for await (const chunk of chat.stream({ ...completion, signal })) {
      if (chunk.type === "end") cost.promptTokens += chunk.usage?.inputTokens ?? 0;
      yield chunk;
    }
  };
  return chatModel(complete, chat);
}

function median(values: readonly number[]): number | null {
  return values.toSorted((one, other) => one - other)[values.length >> 1] ?? null;
}
