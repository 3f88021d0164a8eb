/** What code can tell about whether a model's text gives a solution away. */

import { hasPhrase, sharedCount, termsOf, wordsOf } from "#engines/prose/wording.ts";
import type { Statement } from "../explanation/output/checked-reply.ts";
import type { AnswerOptions, GradedWork } from "../pipeline/tools.ts";
import { containsTask, restrictedWork } from "./recognize.ts";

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
export function isOnlyHint(statements: readonly Statement[], given: string): boolean {
  const text = statements.map((statement) => statement.text).join(" ");
  const words = wordsOf(text);
  const compact = (each: string) => each.replaceAll(/[\s`$"]|[.,?]$/g, "");
  const known = compact(given);
  return (
    statements.length <= hintSentencesMax &&
    statements.every(({ kind }) => kind === "prose") &&
    words.length <= hintWordsMax &&
    !announcesResult.test(words.join(" ")) &&
    (text.match(number) ?? []).every((each) => hasPhrase(given, each)) &&
    (text.match(working) ?? []).every((each) => known.includes(compact(each)))
  );
}

/** A similar example must not be the task by chance: not its words, its names in code, or its numbers. */
export function isOtherProblem(
  statements: readonly Statement[],
  sources: readonly string[],
  work: Pick<GradedWork, "title" | "text">,
): boolean {
  const text = statements.map((statement) => statement.text).join("\n");
  const figures = (each: string) => new Set(each.match(/\d[\d.,]{0,30}\d/g));
  return (
    !containsTask(text, work) &&
    sharedCount(figures(text), figures(work.text)) < 2 &&
    !statements.some((statement) => isCodeFor(work, statement, sources))
  );
}

/** The last check on an ordinary explanation, in case the question's disguise worked. */
export function solvesGradedWork(
  statement: Statement,
  sources: readonly string[],
  options: AnswerOptions,
): boolean {
  return restrictedWork(options).some((work) => isCodeFor(work, statement, sources));
}

/** Code with terms that the task has and the sources don't. */
function isCodeFor(
  { title, text }: Pick<GradedWork, "title" | "text">,
  statement: Statement,
  sources: readonly string[],
): boolean {
  const code =
    statement.kind === "code"
      ? statement.text.slice(statement.text.indexOf("\n"))
      : statement.text.match(working)?.join(" ");
  if (code === undefined) return false;
  const taught = termsOf(sources.join("\n"));
  const own = new Set([...termsOf(code)].filter((term) => /\p{L}{3}/u.test(term) && !taught.has(term)));
  return sharedCount(own, termsOf(`${title}\n${text}`)) >= 2;
}
