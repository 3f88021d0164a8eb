/** The relevance gate: whether the course has something to say about a question. */

import { termsOf } from "#engines/text-analysis/wording.ts";
import { type Retrieved, searchTerms } from "#slices/search/api.ts";
import { askedNames, namedErrors, subjectTerms } from "./question.ts";

export type Gate = "answer" | "closest" | "off_topic";

/** Without vectors: how much of the question, by the rarity of its words, one passage must have. */
const coverageLimits = { answer: 0.6, closest: 0.1 };

const allWords = 0.9;
const someWords = 0.2;

/** How close the course is to the question. It's what the gate compares with its limits. */
export function closeness({ relevance, coverage }: Retrieved): number {
  return relevance ?? coverage;
}

/** Decides between an answer, "the closest I found" and "not from this course". */
export function gate(retrieved: Retrieved, question: string): Gate {
  if (retrieved.passages.length === 0 || subjectTerms(question).length === 0) return "off_topic";
  const limits = (retrieved.relevance === null ? null : retrieved.gate) ?? coverageLimits;
  const score = closeness(retrieved);
  // A topic that the course mentions only once is far from most passages in meaning, but one passage has all of the question's words.
  const isMentioned = retrieved.coverage >= allWords;
  const nearest = Math.max(...retrieved.passages.map(({ cosine }) => cosine ?? 0));
  const ifNamed = () => (missingName(question, retrieved) === undefined ? "answer" : "closest");
  if (score >= limits.answer) return ifNamed();
  // Vectors say little about the name of an error.
  if (namedErrors(question).length > 0) return ifNamed();
  // Numbers alone are in any course.
  if (isMentioned && subjectTerms(question).some((term) => /\D/.test(term)))
    return nearest >= limits.answer ? ifNamed() : "closest";
  const isTouchedOn = nearest >= limits.closest && retrieved.coverage >= someWords;
  return score >= limits.closest || isTouchedOn ? "closest" : "off_topic";
}

/** The term that "What is a …?" asks about, if none of the best passages has it. */
export function missingName(question: string, { passages }: Retrieved): string | undefined {
  const isFound = (wanted: readonly string[]) =>
    passages.some(({ title, heading, text }) =>
      new Set(wanted).isSubsetOf(termsOf(`${title} ${heading} ${text}`)),
    );
  return [...askedNames(question), ...namedErrors(question)].find((name) => !isFound(searchTerms(name)));
}
