/** Writes the text of a paragraph, heading or table cell as Markdown. */

import type { Mark, Node } from "prosemirror-model";
import { formulaMarkdown } from "../../../../../src/shared/html/formulas.ts";
import { schema, wordJoiner } from "./schema.ts";
import { destination, writeImage } from "./write-image.ts";

const { nodes, marks } = schema;

/** How much to do so that the text isn't misread. */
export interface Caution {
  /** Puts a backslash before every character that could be formatting. */
  readonly escapes: boolean;
  /** Separates formatting from the text around it with word joiners. */
  readonly joins: boolean;
}

const delimiters: Readonly<Record<string, string>> = { strong: "**", em: "*", del: "~~" };
/** Web addresses, and the gaps and variables of questions. A backslash would become part of them. */
const neverEscaped = /((?:https?:\/\/|www\.)[^\s<]+|\[\[[\w-]+\]\]|\{\{[^{}]{1,500}\}\})/;

/** The lines of a text block. Formatting ends with each line. */
export function writeLines(block: Node, caution: Caution): string[] {
  const lines: Node[][] = [[]];
  for (const node of block.children) {
    if (node.type === nodes.lineBreak) lines.push([]);
    else lines.at(-1)?.push(node);
  }
  return lines.map((line) => {
    const written = keepIndent(writeLine(line, caution).trimEnd());
    return caution.escapes
      ? written.replace(/^(?=[#>+=:-])|(?<=^\|[ :]{0,8})(?=-)|(?<=^\d{1,9})(?=[.)](?:\s|$))/, "\\")
      : written;
  });
}

/** Markdown drops the spaces before a line, but they matter in poems and in code that was pasted as text. */
function keepIndent(line: string): string {
  return line.replace(/^[ \t]+/, (indent) =>
    indent === " " ? "" : "\u00a0".repeat(indent.replaceAll("\t", "    ").length),
  );
}

function writeLine(line: readonly Node[], caution: Caution): string {
  const joiner = caution.joins ? wordJoiner : "";
  const open: Mark[] = [];
  let written = "";
  // Formatting can't start or end with a space, so spaces wait until we know what follows.
  let spaces = "";

  function closeFrom(depth: number) {
    for (const mark of open.splice(depth).reverse())
      written +=
        mark.type === marks.link ? `](${target(mark)})` : joiner + delimiters[mark.type.name] + joiner;
  }

  for (const node of line) {
    const isPlain = node.isText && !marks.code.isInSet(node.marks);
    const text = isPlain ? node.textContent : "";
    spaces += text.slice(0, text.length - text.trimStart().length);
    if (isPlain && text.trim() === "") continue;
    const ended = open.findIndex((mark) => !mark.isInSet(node.marks));
    if (ended >= 0) closeFrom(ended);
    written += spaces;
    for (const mark of node.marks) {
      if (mark.type === marks.code || mark.isInSet(open)) continue;
      open.push(mark);
      // "![" would start an image.
      if (mark.type === marks.link) written = `${written.replace(/!$/, "\\!")}[`;
      else written += delimiters[mark.type.name] + joiner;
    }
    if (!isPlain) written += writeAtom(node) + joiner;
    else written += caution.escapes ? escapeText(text.trim(), node.marks) : text.trim();
    spaces = text.slice(text.trimEnd().length);
  }
  closeFrom(0);
  return written;
}

function escapeText(text: string, around: readonly Mark[]): string {
  if (marks.link.isInSet(around)) return text.replaceAll(/[\\*_`~$<[\]]/g, "\\$&");
  return text
    .split(neverEscaped)
    .map((part, at) =>
      at % 2 === 1 ? part : part.replaceAll(/[\\*_`~$[]|<(?=\S)|&(?=#?\w{1,32};)/g, "\\$&"),
    )
    .join("");
}

function writeAtom({ type, attrs, textContent }: Node): string {
  if (type === nodes.image) return writeImage(attrs.address, attrs.alt);
  if (type === nodes.formula) return formulaMarkdown(attrs.tex, attrs.isBlock);
  const ticks = backticksAround(textContent, 1);
  const isPadded = /^`|`$/.test(textContent) || (/^ .* $/.test(textContent) && textContent.trim() !== "");
  return isPadded ? `${ticks} ${textContent} ${ticks}` : ticks + textContent + ticks;
}

function target({ attrs: { href, title } }: Mark): string {
  return destination(href) + (title ? ` "${title.replaceAll(/["\\]/g, "\\$&")}"` : "");
}

/** More backticks than `code` has in a row, and at least `least`. */
export function backticksAround(code: string, least: number): string {
  const runs = code.match(/`+/g) ?? [];
  return "`".repeat(runs.reduce((most, run) => Math.max(most, run.length + 1), least));
}
