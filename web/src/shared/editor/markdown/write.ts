/** Writes the editor's blocks as Markdown that reads back as the same blocks. */
import type { Node } from "prosemirror-model";
import { TableMap } from "prosemirror-tables";
import { readBlocks } from "./read.ts";
import { schema } from "./schema.ts";
import { backticksAround, type Caution, writeLines } from "./write-inline.ts";

const { nodes } = schema;

const safest: Caution = { escapes: true, joins: true };
const plainer: readonly Caution[] = [
  { escapes: false, joins: false },
  { escapes: true, joins: false },
  { escapes: false, joins: true },
];
/** Nodes never change, so a keystroke only writes the block that it's in. */
const cache = new WeakMap<Node, string>();

/**
 * The plainest Markdown for a block, or "" if it's empty. Search, exports and the tutor read it too, so `2*3*4` only gets
 * backslashes if it would be misread without them.
 */
export function writeBlock(node: Node): string {
  const known = cache.get(node);
  if (known !== undefined) return known;
  const written = node.type === nodes.source ? node.textContent : plainest(node);
  cache.set(node, written);
  return written;
}

function plainest(node: Node): string {
  const meant = block(node, safest);
  for (const caution of plainer) {
    const written = block(node, caution);
    if (written === meant || blocks(readBlocks(written) ?? [], safest) === meant) return written;
  }
  return meant;
}

function blocks(children: readonly Node[], caution: Caution, separator = "\n\n"): string {
  return children
    .map((child) => block(child, caution))
    .filter((written) => written !== "")
    .join(separator);
}

function block(node: Node, caution: Caution): string {
  const { attrs, textContent } = node;
  switch (node.type) {
    case nodes.paragraph:
      return writeLines(node, caution)
        .join("\n")
        .replaceAll(/\n{3,}/g, "\n\n")
        .replaceAll(/^\n+|\n+$/g, "");
    case nodes.heading: {
      const title = oneLine([node], caution).replace(/(?<= )#+$/, "\\$&");
      return title && `${"#".repeat(attrs.level)} ${title}`;
    }
    case nodes.quote: {
      const quoted = blocks(node.children, caution);
      return quoted === "" ? "" : quoted.replaceAll(/^(?=.)/gm, " ").replaceAll(/^/gm, ">");
    }
    case nodes.bulletList:
    case nodes.numberedList:
      return list(node, caution);
    case nodes.codeBlock: {
      const fence = backticksAround(textContent, 3);
      return textContent && `${fence}${attrs.language}\n${textContent}\n${fence}`;
    }
    case nodes.table:
      return table(node, caution);
    case nodes.rule:
      return "---";
    default:
      return textContent;
  }
}

function oneLine(paragraphs: readonly Node[], caution: Caution): string {
  return paragraphs
    .flatMap((paragraph) => writeLines(paragraph, caution))
    .filter((line) => line !== "")
    .join(" ")
    .trim();
}

function list(node: Node, caution: Caution): string {
  // Only some lists can follow an item's text without a blank line.
  const needsBlankLine = (child: Node, at: number) =>
    at > 0 && child.type !== nodes.bulletList && child.attrs.start !== 1 && child.content.size > 0;
  const isLoose = node.attrs.isLoose || node.children.some((item) => item.children.some(needsBlankLine));
  const separator = isLoose ? "\n\n" : "\n";
  const items = node.children.map((item) => blocks(item.children, caution, separator));
  const lastFilled = items.findLastIndex((item) => item !== "");
  // Numbered lists keep empty items before a filled one. Otherwise, if question 2 is skipped, the answer to question 3 would get
  // the number 2.
  return items
    .filter((item, at) => item !== "" || (node.type === nodes.numberedList && at < lastFilled))
    .map((item, at) => {
      const marker = node.type === nodes.bulletList ? "- " : `${node.attrs.start + at}. `;
      if (item === "") return marker.trimEnd();
      return marker + item.replaceAll(/\n(?=.)/g, `\n${" ".repeat(marker.length)}`);
    })
    .join(separator);
}

const alignments: Readonly<Record<string, string>> = { left: ":--", center: ":-:", right: "--:" };

/** Markdown has no merged cells, so their text goes into the first one. */
function table(node: Node, caution: Caution): string {
  const { map, width, height } = TableMap.get(node);
  const seen = new Set<number>();
  const cells = map.map((position) => {
    const cell = position === 0 || seen.has(position) ? null : node.nodeAt(position);
    seen.add(position);
    return cell;
  });
  const row = (texts: readonly string[]) => `| ${texts.join(" | ")} |`;
  const texts = cells.map((cell) => oneLine(cell?.children ?? [], caution).replaceAll("|", "\\|"));
  const rows = Array.from({ length: height }, (_, at) => row(texts.slice(at * width, (at + 1) * width)));
  const rule = row(cells.slice(0, width).map((cell) => alignments[cell?.attrs.align] ?? "---"));
  return rows.toSpliced(1, 0, rule).join("\n");
}
