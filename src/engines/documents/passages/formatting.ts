/** Formatting that changes what a text says, written as characters, so that it survives in plain text. */

import { codePoint } from "dingbat-to-unicode";
import { inScript, type Script, scriptSigns, symbolReader } from "#shared/html/characters.ts";
import { sentenceSeam } from "../../text-analysis/sentence-ends.ts";
import { asMarkdown, between } from "./blocks.ts";

/** A superscript or subscript in Markdown: `10⁶` and `H₂O`, or `e^(iπ)` if Unicode has no such characters. */
export function asScript(script: Script, markdown: string): string {
  const inner = markdown.trim();
  return (
    inScript(script, markdown) ??
    markdown.replace(inner, () => `${asMarkdown(scriptSigns[script])}(${inner})`)
  );
}

/** Marks each sentence, because a quotation may take only one of them. */
export function asStruck(markdown: string): string {
  return markdown
    .split(sentenceSeam)
    .map((sentence) => between("~~", sentence))
    .join("");
}

/** What a text shows in a symbol font. Text in other fonts stays as it is. */
export const inFont = symbolReader(codePoint);
