/** Finds multiple-choice questions by their shape, under any heading. Much of what they say is wrong on purpose. */
import { blocksOf, type Part, partsOf } from "../text-analysis/parts.ts";
import type { Prose } from "../text-analysis/statements.ts";

/**
 * The multiple-choice questions in a passage: each is a paragraph that asks something, with the numbered options after it. A
 * colon announces an ordinary list instead.
 */
export function choiceQuestionsIn(passage: Prose): Part[][] {
  const blocks = blocksOf(partsOf(passage.markdown));
  return blocks.flatMap((stem, at) => {
    const options = blocks[at + 1] ?? [];
    const asks = stem.some(({ text }) => /[?؟]$/.test(text)) && !stem.at(-1)?.text.endsWith(":");
    const offers = options.length > 1 && options.every(({ markdown }) => /^\d{1,2}[.)] /.test(markdown));
    return asks && offers ? [[...stem, ...options]] : [];
  });
}

/** Whether at least half of a section's paragraphs are such questions. */
export function isExerciseSection(passages: readonly Prose[]): boolean {
  const questions = passages.flatMap(choiceQuestionsIn);
  const paragraphs = passages
    .flatMap(({ markdown }) => blocksOf(partsOf(markdown)))
    .filter(([first]) => first?.kind === "sentence");
  return questions.length > 0 && 2 * questions.length >= paragraphs.length;
}
