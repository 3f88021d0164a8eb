/** The stages that search for a question in other words, and merge what is found. Their words are never shown. */
import { type Model, rawReply } from "./request.ts";

/** A guess at the answer in a textbook's words (Gao and others, HyDE, ACL 2023). */
export function hypotheticalAnswer(model: Model, question: string, course: string): Promise<string> {
  return rawReply(model, { prompt: "hyde", sections: { course, question }, tokensMax: 60, thinking: "none" });
}

/** A question about the principle behind this one (Zheng and others, "Take a Step Back", ICLR 2024). */
export function stepBackQuestion(model: Model, question: string, course: string): Promise<string> {
  const sections = { course, question };
  return rawReply(model, { prompt: "step-back", sections, tokensMax: 40, thinking: "none" });
}

const subQuestionsMax = 3;

/** The parts of a question that asks several things, or none (Press and others, Self-Ask, 2023). */
export async function subQuestions(model: Model, question: string): Promise<string[]> {
  const sections = { question };
  const reply = await rawReply(model, {
    prompt: "sub-questions",
    sections,
    tokensMax: 100,
    thinking: "none",
  });
  const lines = reply.split("\n").map((line) => line.replace(/^[-*\d.) ]{1,5}/, ""));
  const different = [...new Set(lines.filter((line) => line.trim() !== ""))].slice(0, subQuestionsMax);
  return different.length < 2 ? [] : different;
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
