/** Some authors set the first words of a paragraph in bold, whatever they are. That marks no term. */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { isTerm } from "../text-analysis/defined-terms.ts";
import type { Statement } from "../text-analysis/statements.ts";

/** Matches bold words at the start of a paragraph that run on into their sentence, unlike a label. */
const opening = /^\*\*_?([^*_`:.()]{1,80})_?\*\*(?=,? [\p{L}"“])/u;

/** Whether the bold openings of a file are decoration: at least a third of them can't be terms. */
export function hasLeadIns(file: readonly Statement[]): boolean {
  const openings = file.flatMap(({ markdown }) => opening.exec(markdown)?.[1] ?? []);
  const others = openings.filter((words) => !isTerm(plainInlineText(words)));
  return others.length > 1 && 3 * others.length >= openings.length;
}

/** Removes the emphasis from the opening words, so that they aren't taken for a term. */
export function withoutLeadIn(statement: Statement): Statement {
  return { ...statement, markdown: statement.markdown.replace(opening, "$1") };
}
