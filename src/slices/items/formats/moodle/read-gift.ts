/** Reads GIFT as Moodle does: https://docs.moodle.org/en/GIFT_format */
import { numberRuleOf, textRuleOf } from "../answers.ts";
import { excerpt, Refused } from "../format.ts";
import { fromPlain } from "../markup/from-html.ts";
import {
  type Draft,
  type Key,
  matchingOf,
  type ReadItem,
  readItem,
  type Source,
  trueFalse,
} from "../read-item.ts";
import { notAQuestion, numberOf, type Reading, shareOf } from "../reading.ts";
import { categoryOf, fromMoodle } from "./text.ts";

/** While a question is taken apart, escaped signs are replaced with noncharacters. */
const signs = "\\:#={}~n";
const firstMask = 0xfde0;
const masked = (text: string) =>
  text.replaceAll(/\\([\\:#={}~n])/g, (_, sign: string) =>
    String.fromCharCode(firstMask + signs.indexOf(sign)),
  );
const unmasked = (text: string) =>
  text
    .replaceAll(/[\uFDE0-\uFDE7]/g, (mask) => signs.charAt(mask.charCodeAt(0) - firstMask).replace("n", "\n"))
    .trim();
const formatPattern = /^\s*\[(html|moodle|plain|markdown)\]/;

export function* readGift(text: string, { images }: Source): Generator<ReadItem> {
  let category: string[] = [];
  let block = { line: 0, text: "", comments: "" };
  for (const [at, line] of `${text}\n`.split("\n").entries()) {
    const typed = line.trim();
    if (typed.startsWith("//")) block.comments += typed;
    else if (typed.startsWith("$CATEGORY:") && block.text === "")
      category = categoryOf(typed.slice("$CATEGORY:".length));
    else if (typed !== "") {
      block.line ||= at + 1;
      block.text += `${line}\n`;
    } else {
      if (block.text !== "")
        yield readItem(`line ${block.line}`, images, (reading) => ({
          ...questionOf(block, reading),
          category,
        }));
      block = { line: 0, text: "", comments: "" };
    }
  }
}

function questionOf({ text, comments }: { text: string; comments: string }, reading: Reading): Draft {
  const [, title = "", body = ""] = /^(?:::(.*?)::)?(.*)$/s.exec(masked(text.trim())) ?? [];
  const [before = "", inside, after = "", ...more] = body.split(/[{}]/);
  reading.title = unmasked(title) || excerpt(unmasked(before));
  if (inside === undefined) throw new Refused(notAQuestion);
  if (more.length > 0)
    throw new Refused(
      "There is more than one pair of braces. Put an empty line between questions, and write \\{ and \\} in text.",
    );
  if (!/\{[^{}]*\}/.test(body))
    throw new Refused("A brace is missing. A question can't contain an empty line.");
  const format = formatPattern.exec(before)?.[1] ?? "moodle";
  const rich = (part = "") =>
    fromMoodle(unmasked(part.replace(formatPattern, "")), formatPattern.exec(part)?.[1] ?? format, reading);
  const [answers, feedback] = cut(inside, "####");
  const key = keyOf(answers.trim(), rich, reading);
  const stem = rich(after.trim() === "" ? before : `${before}_____${after}`);
  const labels = (name: string) =>
    [...comments.matchAll(new RegExp(`\\[${name}:((?:\\\\]|[^\\]])+)]`, "g"))].map(([, value = ""]) =>
      value.replaceAll("\\]", "]").trim(),
    );
  reading.leftOut(labels("id").map((id) => `ID number (${id})`));
  reading.title = unmasked(title);
  return { content: { ...key, text: stem, feedback: rich(feedback) }, tags: labels("tag") };
}

function keyOf(typed: string, rich: (part?: string) => string, reading: Reading): Key {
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
  if ((onOwnLines > 1 && onOwnLines < parts.length) || hasEquation(parts.join("")))
    reading.note(
      "An = or ~ in the middle of a line starts another answer. If it's part of the text, write \\= or \\~.",
    );
  const arePairs = parts.length > 1 && parts.every((part) => part.startsWith("=") && part.includes("->"));
  if (arePairs || /^=[^~#]*->[^~]*$/.test(typed)) {
    if (!parts.every((part) => part.includes("->")))
      throw new Refused("Each pair of a matching question needs an arrow: =left -> right.");
    return matchingOf(
      parts
        .map((part) => cut(part.slice(1), "->"))
        .map(([left, right]) => [rich(left), fromPlain(unmasked(right), reading)]),
    );
  }
  const answers = parts.map((part) => {
    const [, sign, percent, rest = ""] = /^([=~]?)\s*(?:%(-?[\d.,]+)%)?(.*)$/s.exec(part) ?? [];
    const [text, feedback] = cut(rest, "#");
    const isWrong = sign === "~" || (sign === "" && typed.includes("~") && !typed.startsWith("#"));
    return { text, credit: shareOf(numberOf(percent, isWrong ? 0 : 100)), feedback: rich(feedback) };
  });
  if (typed.startsWith("#"))
    return {
      type: "numeric",
      numbers: answers.map(({ text, ...rest }) => ({ ...rest, ...numberRuleOf(text) })),
    };
  if (!typed.includes("~"))
    return {
      type: "short_text",
      answers: answers.map((each) => ({
        ...each,
        ...textRuleOf(unmasked(each.text.replace(formatPattern, ""))),
      })),
    };
  return {
    type:
      typed.includes("=") && answers.some(({ credit }) => credit === 1) ? "single_choice" : "multiple_choice",
    options: answers.map((each) => ({ ...each, id: "", text: rich(each.text) })),
  };
}

/** Whether an = is spaced unlike the signs that start answers, as in `=2+2=4` and `=x = 3`. */
function hasEquation(answers: string): boolean {
  return (
    (/\S=/.test(answers) && !/\S~/.test(answers)) || (/\S = (?!->)/.test(answers) && /^[=~]\S/.test(answers))
  );
}

function cut(text: string, sign: string): [before: string, after: string] {
  const [before = "", ...after] = text.split(sign);
  return [before, after.join(sign)];
}
