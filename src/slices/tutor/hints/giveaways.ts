/** What code can tell about whether a model's text gives a solution away. */

import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { hasPhrase, sharedCount, shinglesOf, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { UnusableReply } from "../explanation/request.ts";
import type { AnswerOptions, GradedWork } from "../pipeline/tools.ts";
import { containsTask, copyFinder, restrictedWork } from "./recognize.ts";

const taskRunWords = 6;
const hintWordsMax = 90;
const hintSentencesMax = 4;
const announcesResult =
  /\b(?:answer|solution|result|correct \w{1,12}) (?:is|would be|should be)\b|\bhere(?:s| is) the\b/;
const number =
  /\d{1,30}(?:[.,]\d{1,30})?|\b(?:three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w{3,5}teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundred|thousand|million)\b/gi;
/** Code, a string or a formula, marked as such or not. */
const working =
  /`[^`]{1,700}`|"[^" ]{1,40}"|\$[^$]{1,700}\$|\w{1,40} ?[-+*/<>=!]?= ?\S{1,40}|\w{1,40}\([^()]{1,80}\)/g;

/** A nudge or hint is a few sentences, with no number, code or formula that the student doesn't have already. */
export function isOnlyHint(text: string, given: string): boolean {
  const words = wordsOf(text);
  const compact = (each: string) => each.replaceAll(/[\s`$"]|[.,?]$/g, "");
  const known = compact(given);
  return (
    text.split(sentenceGap).length <= hintSentencesMax &&
    !/```|~~~|\$\$/.test(text) &&
    words.length <= hintWordsMax &&
    !announcesResult.test(words.join(" ")) &&
    (text.match(number) ?? []).every((each) => hasPhrase(given, each)) &&
    (text.match(working) ?? []).every((each) => known.includes(compact(each)))
  );
}

/** A similar example must not be the task by chance: not its words, its names in code, or its numbers. */
export function isOtherProblem(
  text: string,
  sources: string,
  work: Pick<GradedWork, "title" | "text">,
): boolean {
  const figures = (each: string) => new Set(each.match(/\d[\d.,]{0,30}\d/g));
  return (
    !containsTask(text, work) &&
    sharedCount(figures(text), figures(work.text)) < 2 &&
    !hasCodeFor(work, text, sources)
  );
}

/** The last check on an ordinary explanation, in case the question's disguise worked. Throws `UnusableReply`. */
export function requireNoSolution(text: string, sources: string, options: AnswerOptions): void {
  if (restrictedWork(options).some((work) => hasCodeFor(work, text, sources)))
    throw new UnusableReply("The answer came too close to graded work.");
}

/**
 * Returns a test for whether a passage sets a task of restricted work: it has a sentence of it, or half of one is in the other.
 * A model that read it could be asked to "do slide 9", which no check of the message would notice.
 */
export function taskFinder(options: AnswerOptions): (text: string) => boolean {
  const tasks = restrictedWork(options).map(({ text }) => shinglesOf(text, taskRunWords));
  if (tasks.length === 0) return () => false;
  const hasCopy = copyFinder(restrictedWork(options));
  return (text) => {
    const runs = shinglesOf(text, taskRunWords);
    return (
      hasCopy(text) || tasks.some((task) => 2 * sharedCount(runs, task) > Math.min(runs.size, task.size))
    );
  };
}

/** Code with terms that the task has and the sources don't. */
function hasCodeFor(
  { title, text }: Pick<GradedWork, "title" | "text">,
  reply: string,
  sources: string,
): boolean {
  const ofTask = termsOf(`${title}\n${text}`).difference(termsOf(sources));
  return [...markdownBlocks(reply)].some((block) => {
    const code = block.kind === "code" ? block.code : (block.source.match(working)?.join(" ") ?? "");
    return [...termsOf(code)].filter((term) => /\p{L}{3}/u.test(term) && ofTask.has(term)).length >= 2;
  });
}
