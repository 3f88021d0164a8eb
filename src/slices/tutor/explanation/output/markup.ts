/** Leaves only markup that loads and links nothing in a model's Markdown. Citations are made by code, so its own go. */
import { formulaPattern } from "#base/plain-text.ts";
import type { Segment } from "./segments.ts";

/** Code and formulas, where brackets aren't citations. */
const literal = new RegExp(`(\`[^\`]+\`|${formulaPattern.source})`);
const brackets = /(\w{0,40})((?:\[(?:source |\^)?\d{1,9}(?:[,–-] ?\d{1,9}){0,20}\]){1,9})/gi;
/** Links, images, link definitions, HTML that loads or runs something, and marks that would swallow later text. */
const active = /\]\(|!\[|^[^[]{0,9}\[[^\]]{1,999}\]:|\b(?:src|href|on[a-z]{3,20}) ?=|`|~~~|\\$/i;

/** A sentence without its code and formulas. */
export function proseOf(markdown: string): string {
  return markdown
    .split(literal)
    .filter((_part, at) => at % 2 === 0)
    .join(" ");
}

/** A sentence without the model's citations. Null if it has markup that we never pass on. */
export function readSentence(markdown: string): string | null {
  const parts = markdown.replaceAll(/\\\( ?| ?\\\)/g, "$").split(literal);
  if (parts.some((part, at) => at % 2 === 0 && active.test(part))) return null;
  // Models forget the backticks around `items[0]` and `[4, 5]`.
  const withoutCitations = (part: string) =>
    part.replaceAll(brackets, (all: string, name: string, marks: string) =>
      name !== "" || marks.includes(",") ? `\`${all}\`` : "\n",
    );
  const cleaned = parts.map((part, at) =>
    at % 2 === 1
      ? part
      : withoutCitations(part)
          .replaceAll(/ ?\n(?:,? ?\n){0,9}/g, "")
          .replaceAll(/(?<!\\)\\*<(?=[a-z/!?])/gi, "\\<"),
  );
  const text = cleaned.join("");
  // Taking a citation out can join what was around it into new markup.
  const outside = text.split(literal).filter((_part, at) => at % 2 === 0);
  return outside.some((part) => active.test(part) || /\[\d{1,9}\]/.test(part)) ? null : text;
}

/** A sentence with a citation before its last punctuation. */
export function withCitation(text: string, number: number): string {
  return text.replace(/ ?[.!?:。|]?$/, (end) => ` [${number}]${end}`);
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
