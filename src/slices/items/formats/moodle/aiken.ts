/** Aiken, which only has single choice in plain text: https://docs.moodle.org/en/Aiken_format */
import type { NewItem } from "../../schema.ts";
import { excerpt, Refused } from "../format.ts";
import { fromPlain } from "../markup/from-html.ts";
import { imagePattern, unescapeMarkdown } from "../markup/markdown.ts";
import { type Draft, type ReadItem, readItem, type Source } from "../read-item.ts";
import type { Reading } from "../reading.ts";
import { fixed, letterOf, noSuchType } from "../writing.ts";

const optionLine = /^([A-Z])[.)]\s+(.*)$/i;
const answerLine = /^ANSWER\s*:\s*(.*)$/i;
/** Other programs add these after the answer. In the next question, they would give the answer away. */
const extraLine = /^(?:feedback|explanation|rationale|points?|marks?)\s*:/i;

export const looksLikeAiken = (text: string): boolean =>
  /^[ \t]*ANSWER ?:[ \t]*[A-Z]\b/im.test(text) && /^[ \t]*A[.)]\s/im.test(text);

export function* readAiken(text: string, { images }: Source): Generator<ReadItem> {
  let lines: string[] = [];
  let extras: string[] = [];
  let start = 0;
  const question = () => readItem(`line ${start}`, images, (reading) => questionOf(lines, extras, reading));
  for (const [at, typed] of text.split("\n").entries()) {
    const line = typed.trim();
    if (line === "") continue;
    const last = lines.at(-1) ?? "";
    if (answerLine.test(last) && extraLine.test(line)) {
      extras.push(line);
      continue;
    }
    // A question that lacks its answer must not swallow the next one.
    const isAfterOptions =
      lines.length > 1 && optionLine.test(last) && !optionLine.test(line) && !answerLine.test(line);
    if (answerLine.test(last) || isAfterOptions) {
      yield question();
      [lines, extras] = [[], []];
    }
    if (lines.push(line) === 1) start = at + 1;
  }
  if (lines.length > 0) yield question();
}

function questionOf(lines: readonly string[], extras: readonly string[], reading: Reading): Draft {
  reading.title = excerpt(lines[0] ?? "", 80);
  const answer = answerLine.exec(lines.at(-1) ?? "")?.[1]?.toUpperCase();
  if (answer === undefined) throw new Refused('The line with the answer is missing, such as "ANSWER: B".');
  const first = lines.findIndex((line, at) => at > 0 && optionLine.test(line));
  const options = lines.slice(first, -1).map((line, at) => {
    const [, letter = "", text = ""] = optionLine.exec(line) ?? [];
    if (letter.toUpperCase() !== letterOf(at))
      throw new Refused("The options must be A, B, C and so on, each on one line.");
    return { id: "", text: fromPlain(text, reading), credit: letterOf(at) === answer ? 1 : 0 };
  });
  if (!options.some(({ credit }) => credit === 1))
    throw new Refused(`The answer "${excerpt(answer)}" isn't the letter of one option.`);
  if (first > 1) reading.note("The question has several lines. Check that all of them belong to it.");
  reading.leftOut(extras);
  reading.title = "";
  return {
    content: { type: "single_choice", text: fromPlain(lines.slice(0, first).join("\n"), reading), options },
  };
}

export function writeAiken({ content }: NewItem): string {
  const { type, text, options } = fixed(content);
  if (type !== "single_choice" && type !== "true_false") throw noSuchType();
  if (options.length > 26) throw new Refused("Aiken has at most 26 options.");
  const line = (markdown: string) =>
    unescapeMarkdown(markdown.replaceAll(imagePattern, "($1)")).replaceAll(/\s+/g, " ");
  return [
    line(text),
    ...options.map((option, at) => `${letterOf(at)}. ${line(option.text)}`),
    `ANSWER: ${letterOf(options.findIndex(({ credit }) => credit === 1))}\n`,
  ].join("\n");
}
