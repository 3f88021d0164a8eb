/** The relevance gate: whether the course has something to say about a question. */
import type { Retrieved } from "#slices/search/api.ts";

export type Gate = "answer" | "closest" | "off_topic";

/** Without vectors: how much of the question, by the rarity of its words, one passage must have. */
const coverageLimits = { answer: 0.6, closest: 0.25 };

/** How close the course is to the question. It's what the gate compares with its limits. */
export function closeness({ relevance, coverage }: Retrieved): number {
  return relevance ?? coverage;
}

/** Decides between an answer, "the closest I found" and "not from this course". */
export function gate(retrieved: Retrieved): Gate {
  if (retrieved.passages.length === 0) return "off_topic";
  const limits = (retrieved.relevance === null ? null : retrieved.gate) ?? coverageLimits;
  const score = closeness(retrieved);
  if (score >= limits.answer) return "answer";
  return score >= limits.closest ? "closest" : "off_topic";
}
