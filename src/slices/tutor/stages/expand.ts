/** The stages that search for a question in other words, and merge what is found. */
import { z } from "zod";
import { tagged } from "#engines/chat/untrusted.ts";
import { checkedQuestion } from "./output/leaks.ts";
import { type Model, requestFor } from "./request.ts";

/**
 * A guess at the answer in a textbook's words (Gao and others, HyDE, ACL 2023). It's only for searching. Never show it:
 * nothing has checked it.
 */
export function hypotheticalAnswer(model: Model, question: string, courseTitle: string): Promise<string> {
  const parts = [tagged("course", courseTitle), tagged("question", question)];
  return model.chat.text(requestFor(model, { prompt: "hyde", parts, tokensMax: 60 }));
}

/** A question about the principle behind this one (Zheng and others, "Take a Step Back", ICLR 2024). */
export async function stepBackQuestion(model: Model, question: string, courseTitle: string): Promise<string> {
  const parts = [tagged("course", courseTitle), tagged("question", question)];
  const request = requestFor(model, { prompt: "step-back", parts, tokensMax: 40 });
  return checkedQuestion(await model.chat.text(request), request, 0.1);
}

const Parts = z.object({ questions: z.array(z.string()).max(3) });

/** The parts of a question that asks several things, or none (Press and others, Self-Ask, 2023). */
export async function subQuestions(model: Model, question: string): Promise<string[]> {
  const parts = [tagged("question", question)];
  const request = requestFor(model, { prompt: "sub-questions", parts, tokensMax: 100 });
  const { questions } = await model.chat.object({ ...request, schema: Parts });
  const different = [...new Set(questions)];
  return different.length < 2 ? [] : different.map((each) => checkedQuestion(each, request, 0.3));
}

/**
 * The paper's 60 is for long lists. With ours, it would rank a passage that is last in two lists above the best
 * passage for a sub-question.
 */
const rankOffset = 2;

/** Reciprocal rank fusion (Cormack and others, SIGIR 2009). In a tie, the earlier list wins. */
export function merged<Item extends { readonly id: string }>(lists: readonly (readonly Item[])[]): Item[] {
  const found = new Map<string, { readonly item: Item; score: number }>();
  for (const list of lists)
    for (const [at, item] of list.entries()) {
      const entry = found.get(item.id) ?? { item, score: 0 };
      entry.score += 1 / (rankOffset + at + 1);
      found.set(item.id, entry);
    }
  return [...found.values()].sort((one, other) => other.score - one.score).map(({ item }) => item);
}
