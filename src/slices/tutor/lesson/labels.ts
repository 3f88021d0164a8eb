/** How a strong model says where each paragraph is from, and what the student sees instead. */
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { generalKnowledgeMark } from "#shared/tutor-lesson.ts";
import { passageLabels } from "../explanation/output/markup.ts";

/** The model's marks besides the labels of passages. They end a paragraph, unlike the brackets in E[X]. */
const marks = {
  general: /(?<= )\[G\](?=\.?(?: ?\[P[^\]]{1,60}\])? ?$)/gm,
  declined: / \[X\](?=\.?$)/g,
  quiz: /\s{1,2}\[Q\]$/g,
};

/** Whether the model has marked a paragraph as general knowledge. */
export const usesGeneralKnowledge = (text: string) => text.search(marks.general) >= 0;

/** Whether the model has said that the message has nothing to do with the course. */
export const declines = (text: string) => text.search(marks.declined) >= 0;

/** Whether the reply ends with a quiz question. That cites nothing, because the passage would show the answer. */
export const quizzes = (text: string) => text.search(marks.quiz) >= 0;

/** The label of the source at this position, counted from 0. */
export const labelAt = (at: number) => `[P${at + 1}]`;

/** The positions of the sources that a text names, in the order in which it first does. */
export function namedIn(text: string): number[] {
  const numbers = text.match(passageLabels)?.join().match(/\d+/g) ?? [];
  return [...new Set(numbers.map((number) => Number(number) - 1))];
}

/** A list, a table or a block of code counts as one paragraph. */
export const paragraphsOf = (text: string) => Array.from(markdownBlocks(text), ({ source }) => source);

/** A part of a reply, with the numbers of our citations in place of its labels. */
export function forStudent(part: string, reply: string): string {
  const named = namedIn(reply);
  return part
    .replaceAll(marks.general, generalKnowledgeMark)
    .replaceAll(marks.declined, "")
    .replaceAll(marks.quiz, "")
    .replaceAll(passageLabels, (labels) =>
      namedIn(labels)
        .map((at) => ` [${named.indexOf(at) + 1}]`)
        .join(""),
    );
}
