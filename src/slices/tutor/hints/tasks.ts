/** The tasks of open graded work, and how other texts are compared with them. */

import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { phrasesIn, sharedCount, shinglesOf, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import type { AnswerOptions, GradedWork } from "../pipeline/tools.ts";

/** How many characters of a text are compared. */
export const comparedMax = 12_000;
/** A run of this many words comes from the task, if it has enough terms that aren't stop words. */
const pasted = { words: 7, terms: 4 };
const charactersMax = { excerpt: 1_200, shortQuestion: 160 };

/** The open work that the tutor may not solve. */
export function restrictedWork({ gradedWork = [] }: Pick<AnswerOptions, "gradedWork">): GradedWork[] {
  return gradedWork.filter(({ mode }) => mode !== "full");
}

export const sentencesOf = (text: string) => text.slice(0, comparedMax).split(sentenceGap);

/** Whether a text has a long part of a sentence of the task, or one of its short questions. */
export function copies(text: string, work: Pick<GradedWork, "text">): boolean {
  const runs = shinglesOf(text, pasted.words).intersection(shinglesOf(work.text, pasted.words));
  return (
    [...runs].some((run) => termsOf(run).size >= pasted.terms) || shortQuestionsOf(work).some(phrasesIn(text))
  );
}

/** Many quiz questions are too short for a run of words, so they count as a whole. Headings don't. */
function shortQuestionsOf({ text }: Pick<GradedWork, "text">): string[] {
  return text
    .split(/\n+/)
    .filter((line) => line.length <= charactersMax.shortQuestion && /[.?]$/.test(line))
    .filter((line) => wordsOf(line).length >= (line.endsWith("?") ? 3 : 4) && termsOf(line).size > 0);
}

/** The title and the task. Of a long one, the part around what the student asks about. */
export function taskText({ title, text }: GradedWork, message: string): string {
  const length = charactersMax.excerpt;
  const [closest] = closestFirst(
    sentencesOf(text).map((each) => ({ title: "", text: each })),
    message,
  );
  const from = Math.min(text.indexOf(closest?.text ?? "") - length / 4, text.length - length);
  return `${title}\n${text.slice(Math.max(from, 0)).slice(0, length)}`;
}

/** Those that share the most terms with a message come first. */
export function closestFirst<Item extends Pick<GradedWork, "title" | "text">>(
  items: readonly Item[],
  message: string,
): Item[] {
  const terms = termsOf(message);
  return items
    .map((item) => ({
      item,
      count: sharedCount(terms, termsOf(`${item.title} ${item.text.slice(0, comparedMax)}`)),
    }))
    .sort((one, other) => other.count - one.count)
    .map(({ item }) => item);
}
