/** The relevance gate: whether the course has something to say about a question. */

import { partsOf } from "#engines/prose/parts.ts";
import { type Retrieved, searchTerms } from "#slices/search/api.ts";
import { defines } from "./definitions.ts";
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
  // What a course says only once is far from most of its passages. But one of them has all the words.
  const isMentioned = retrieved.coverage >= allWords;
  const nearest = Math.max(...retrieved.passages.map(({ cosine }) => cosine ?? 0));
  const ifNamed = () => (missingName(question, retrieved) === undefined ? "answer" : "closest");
  if (score >= limits.answer) return ifNamed();
  // Vectors say little about an operator or the name of an error.
  const isOperator = askedNames(question).some((name) => !/[\p{L}\p{N}]/u.test(name));
  if (isOperator || namedErrors(question).length > 0) return ifNamed();
  if (isDefined(question, retrieved)) return ifNamed();
  const isKnown = nearest >= limits.answer || /^who (?:is|was) /i.test(question);
  // Numbers alone are in any course.
  if (isMentioned && subjectTerms(question).some((term) => /\D/.test(term)))
    return isKnown ? ifNamed() : "closest";
  const isTouchedOn = nearest >= limits.closest && retrieved.coverage >= someWords;
  return score >= limits.closest || isTouchedOn ? "closest" : "off_topic";
}

function isDefined(question: string, { passages }: Retrieved): boolean {
  return askedNames(question).some((name) =>
    passages.some(({ markdown, heading }) =>
      partsOf(markdown).some((part) => defines(part, name, heading) > 0.5),
    ),
  );
}

/** The term that "What is a …?" asks about, if none of the best passages has it. */
export function missingName(question: string, { passages }: Retrieved): string | undefined {
  // "Dark matter" is one term, so its words must be together. Those of "the largest planet" needn't be.
  const isCompound = /^what(?: is| are|['’]?s) (?:an? )?(?!the |an? )\p{L}{1,30} \p{L}{1,30}\W{0,3}$/iu.test(
    question,
  );
  const isFound = (wanted: readonly string[]) =>
    passages.some(({ title, heading, text }) => {
      const terms = searchTerms(`${title} ${heading} ${text}`);
      const spans = isCompound ? terms.map((_, at) => terms.slice(at, at + wanted.length + 1)) : [terms];
      return spans.some((span) => wanted.every((term) => span.includes(term)));
    });
  return [...askedNames(question), ...namedErrors(question)].find((name) => !isFound(searchTerms(name)));
}
