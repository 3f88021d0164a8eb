/** Reads the citations in a model's Markdown, and leaves only markup that loads and links nothing. */
import { formulaPattern } from "#base/plain-text.ts";
import type { Segment } from "./segments.ts";

/** Code and formulas, where brackets aren't citations. */
const literal = new RegExp(`(\`[^\`]+\`|${formulaPattern.source})`);
const brackets = /(\w{0,40})((?:\[(?:source |\^)?\d{1,9}(?:[,–-] ?\d{1,9}){0,20}\]){1,9})/gi;
/** Links, images, link definitions, HTML that loads or runs something, and marks that would swallow later text. */
const active = /\]\(|!\[|^[^[]{0,9}\[[^\]]{1,999}\]:|\b(?:src|href|on[a-z]{3,20}) ?=|`|~~~|\\$/i;

export interface Sentence {
  /** The numbers that the model cited. They may be invented. */
  readonly numbers: readonly number[];
  /** The text without code and formulas. */
  readonly prose: string;
  /** Markdown, without the citations. */
  readonly text: string;
}

/** Takes the citations out of a sentence. Null if it has markup that we never pass on. */
export function readSentence(markdown: string, sourceCount: number): Sentence | null {
  const parts = markdown.replaceAll(/\\\( ?| ?\\\)/g, "$").split(literal);
  const outside = parts.filter((_part, at) => at % 2 === 0);
  if (outside.some((part) => active.test(part))) return null;
  const numbers: number[] = [];
  const withoutCitations = (part: string, isLast: boolean) =>
    part.replaceAll(brackets, (all: string, name: string, marks: string, at: number) => {
      const found = (marks.match(/\d+/g) ?? []).map(Number);
      const endsSentence = isLast && !/[\p{L}\p{N}]/u.test(part.slice(at + all.length));
      const areSources = found.every((number) => number >= 1 && number <= sourceCount);
      // Models forget the backticks around `items[0]` and `[4, 5]`.
      if (name === "" ? marks.includes(",") && !endsSentence : !(endsSentence && areSources))
        return `\`${all}\``;
      numbers.push(...found);
      return `${name}\n`;
    });
  const cleaned = parts.map((part, at) =>
    at % 2 === 1
      ? part
      : withoutCitations(part, at === parts.length - 1)
          .replaceAll(/ ?\n(?:,? ?\n){0,9}/g, "")
          .replaceAll(/(?<!\\)\\*<(?=[a-z/!?])/gi, "\\<"),
  );
  const text = cleaned.join("");
  // Taking a citation out can join what was around it into new markup.
  const prose = text.split(literal).filter((_part, at) => at % 2 === 0);
  if (prose.some((part) => active.test(part) || /\[\d{1,9}\]/.test(part))) return null;
  return { numbers: [...new Set(numbers)], prose: prose.join(" "), text };
}

/** A sentence with citations before its last punctuation. */
export function withCitations(text: string, numbers: readonly number[]): string {
  if (numbers.length === 0) return text;
  const marks = numbers.map((number) => `[${number}]`).join("");
  return text.replace(/ ?[.!?:。|]?$/, (end) => ` ${marks}${end}`);
}

/** A block with fences of our own, so that every Markdown reader agrees where it ends. Null if it can't have them. */
export function fencedBlock({ kind, gap, text }: Segment): string | null {
  if (kind === "formula") return /`|\]\(|\]:|<[a-z]{1,20}[\s/>]|\n[ \t]{0,99}\n/i.test(text) ? null : text;
  const [first = "", ...lines] = text.slice(3, -3).trimEnd().split("\n");
  const indent = gap.includes("\n") ? gap.slice(gap.lastIndexOf("\n") + 1) : "";
  const code = lines.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)).join("\n");
  if (code === "" || code.includes("```")) return null;
  return ["```".concat(/^[\w+#-]{0,20}/.exec(first)?.[0] ?? ""), code, "```"].join("\n");
}
