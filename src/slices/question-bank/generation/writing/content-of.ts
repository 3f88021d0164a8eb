import type { Random } from "#base/random.ts";
import { ItemContent } from "../../item/content.ts";
import { optionsOf, type Question } from "./question.ts";

/** A question as the bank stores it. This is the only place where its key gets a position. */
export function contentOf(question: Omit<Question, "passage" | "quote">, random: Random): ItemContent {
  const { text, key, explanation: feedback, isGap, otherAnswers = [] } = question;
  const options = optionsOf(question, random).map((option, at) => ({
    id: `o${at + 1}`,
    text: option,
    credit: Number(option === key),
    feedback: question.feedback?.get(option) ?? "",
  }));
  if (!isGap) return ItemContent.parse({ type: "single_choice", text, options, feedback });
  const gap =
    options.length > 1
      ? { kind: "dropdown", options }
      : { kind: "text", answers: [key, ...otherAnswers].map((answer) => ({ text: answer })), typos: 1 };
  return ItemContent.parse({ type: "gap_text", text, gaps: [{ id: "1", ...gap }], feedback });
}
