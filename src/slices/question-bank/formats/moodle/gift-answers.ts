/** Reads what GIFT has between a pair of braces. */

import { Unconvertible } from "#engines/xml/unconvertible.ts";
import { numberRuleOf, textRuleOf } from "../answers.ts";
import { fromPlain } from "../markup/from-html.ts";
import { isUnusedRow, type Key, matchingOf, trueFalse } from "../read-item.ts";
import { numberOf, type Reading, shareOf } from "../reading.ts";

/** While a question is taken apart, escaped signs are replaced with noncharacters. */
const signs = "\\:#={}~n";
const firstMask = 0xfde0;
export const masked = (text: string) =>
  text.replaceAll(/\\([\\:#={}~n])/g, (_, sign: string) =>
    String.fromCharCode(firstMask + signs.indexOf(sign)),
  );
export const unmasked = (text: string) =>
  text
    .replaceAll(/[\uFDE0-\uFDE7]/g, (mask) => signs.charAt(mask.charCodeAt(0) - firstMask).replace("n", "\n"))
    .trim();
export const formatPattern = /^\s*\[(html|moodle|plain|markdown)\]/;

/** The type and key. `braced` is masked, and `rich` makes Markdown of a part of it. */
export function readAnswers(braced: string, rich: (part?: string) => string, reading: Reading): Key {
  // Many files mark the correct option with `~=`. For Moodle, that is an empty option, which it skips.
  const typed = braced.trim().replaceAll(/~\s*(?==)/g, "");
  const isChoice = braced.includes("~");
  if (typed === "") return { type: "essay" };
  const [, truth, ifWrong, ifRight] = /^(TRUE|FALSE|T|F)\s*(?:#([^#]*)(?:#(.*))?)?$/is.exec(typed) ?? [];
  if (truth !== undefined)
    return /^t/i.test(truth)
      ? trueFalse(true, rich(ifRight), rich(ifWrong))
      : trueFalse(false, rich(ifWrong), rich(ifRight));
  const parts = typed
    .replace(/^#/, "")
    .split(/(?=[=~])/)
    .filter((part) => part.trim() !== "");
  const onOwnLines = typed.match(/^[ \t]*[=~]/gm)?.length ?? 0;
  if (
    (onOwnLines > 1 && onOwnLines < parts.length) ||
    hasEquation(braced.trim().replace(/^#/, "").replaceAll(/~\s*=/g, "~"))
  )
    reading.note(
      "An = or ~ in the middle of a line starts another answer. If it's part of the text, write \\= or \\~.",
    );
  const arePairs = parts.length > 1 && parts.every((part) => part.startsWith("=") && part.includes("->"));
  if (!isChoice && (arePairs || /^=[^#]*->/.test(typed))) {
    if (!parts.every((part) => part.includes("->")))
      throw new Unconvertible("Each pair of a matching question needs an arrow: =left -> right.");
    return matchingOf(
      parts
        .map((part) => cut(part.slice(1), "->"))
        .map(([left, right]) => [rich(left), fromPlain(unmasked(right), reading)]),
    );
  }
  const answers = parts.map((part) => {
    const [, sign, percent, rest = ""] = /^([=~]?)\s*(?:%(-?[\d.,]+)%)?(.*)$/s.exec(part) ?? [];
    const [text, feedback] = cut(rest, "#");
    const isWrong = sign === "~" || (sign === "" && isChoice && !typed.startsWith("#"));
    return { text, credit: shareOf(numberOf(percent, isWrong ? 0 : 100)), feedback: rich(feedback) };
  });
  // Moodle's own exports end each short answer with an empty feedback, but they also write its credit.
  if (parts.some((part) => /^[=~][^%#]*\p{L}#$/u.test(part.trim())))
    reading.note("A # after an answer starts its feedback. If it's part of the text, write \\#.");
  if (!typed.startsWith("#") && answers.some(({ text, credit }) => text.trim() === "" && credit > 0))
    throw new Unconvertible("A correct answer is empty. If = or ~ is part of an answer, write \\= or \\~.");
  if (typed.startsWith("#"))
    return {
      type: "numeric",
      numbers: answers.map(({ text, ...rest }) => ({ ...rest, ...numberRuleOf(text) })),
    };
  if (!isChoice)
    return {
      type: "short_text",
      answers: answers.map((each) => ({
        ...each,
        ...textRuleOf(unmasked(each.text.replace(formatPattern, ""))),
      })),
    };
  const options = answers.filter((each) => !isUnusedRow(each));
  if (options.length < answers.length)
    reading.note("An empty option is left out. For a ~ in the text, write \\~.");
  const correct = options.filter(({ credit }) => credit === 1).length;
  const isSingle = typed.includes("=") && correct > 0;
  if (isSingle && correct > 1)
    reading.note(`Students choose one option, and each of the ${correct} correct ones earns full points.`);
  return {
    type: isSingle ? "single_choice" : "multiple_choice",
    options: options.map((each) => ({ ...each, id: "", text: rich(each.text) })),
  };
}

/** Whether an = is spaced unlike the signs that start answers, as in `=2+2=4` and `=x = 3`. */
function hasEquation(answers: string): boolean {
  return (
    (/\S=/.test(answers) && !/\S~/.test(answers)) || (/\S = (?!->)/.test(answers) && /^[=~]\S/.test(answers))
  );
}

/** Splits at the first sign. */
export function cut(text: string, sign: string): [before: string, after: string] {
  const [before = "", ...after] = text.split(sign);
  return [before, after.join(sign)];
}
