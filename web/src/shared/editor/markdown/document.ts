/** Opens Markdown for editing. Saving keeps the source of every block that wasn't changed, byte for byte. */
import type { Node } from "prosemirror-model";
import { closesFence, fenceLine, headingLine } from "../../../../../src/shared/text/markdown-blocks.ts";
import { readBlocks } from "./read.ts";
import { schema } from "./schema.ts";
import { writeBlock } from "./write.ts";

const { nodes } = schema;

export interface OpenedMarkdown {
  readonly doc: Node;
  /** The Markdown for `doc`, or for an edited version of it. */
  readonly save: (edited: Node) => string;
}

/** A part of the source that means the same without the text around it. Usually one block. */
interface Span {
  readonly from: number;
  to: number;
  /** Code without a closing fence, which would swallow anything after it. */
  isUnclosed: boolean;
}

interface Original extends Span {
  readonly index: number;
  readonly blocks: readonly Node[];
}

/** After this, the rest of a text is shown as Markdown. */
const readingMsMax = 3_000;
const listItem = /^ {0,3}(?:[-+*]|\d+[.)])(?:\s|$)/;
const linkDefinition = /^\[[^\]\n]+\]: \S+(?: "[^"\n]*")?$/gm;

export function openMarkdown(markdown: string): OpenedMarkdown {
  const originals = readOriginals(markdown);
  const byFirstBlock = Map.groupBy(originals, ({ blocks }) => fingerprint(blocks[0]));
  const all = originals.flatMap(({ blocks }) => blocks);

  function save(edited: Node): string {
    const blocks = edited.children.filter((block) => !block.isTextblock || block.childCount > 0);
    if (blocks.length === 0) return all.length === 0 ? markdown : "";
    let saved = "";
    let previous = "";
    // The original that was written last: -1 at the start, and null after a changed block.
    let last: number | null = -1;
    for (let at = 0; at < blocks.length;) {
      const fits = (each: Original) =>
        each.blocks.every((block, offset) => blocks[at + offset]?.eq(block)) &&
        (!each.isUnclosed || at + each.blocks.length === blocks.length);
      const next: Original | undefined = last === null ? undefined : originals[last + 1];
      const equal = byFirstBlock.get(fingerprint(blocks[at])) ?? [];
      const kept: Original | undefined =
        next && fits(next)
          ? next
          : (equal.find((each) => each.blocks[0] === blocks[at] && fits(each)) ?? equal.find(fits));
      const source = kept ? markdown.slice(kept.from, kept.to) : writeBlock(blocks[at] as Node);
      if (kept !== undefined && kept === next) {
        saved += markdown.slice(originals[kept.index - 1]?.to, kept.to);
        previous = source;
      } else if (source !== "") {
        previous = blocks[at]?.type === nodes.numberedList ? apartFrom(previous, source) : source;
        saved += saved === "" ? previous : `\n\n${previous}`;
      }
      last = kept?.index ?? null;
      at += kept?.blocks.length ?? 1;
    }
    return last === originals.length - 1 ? saved + markdown.slice(originals.at(-1)?.to) : saved;
  }

  const end = needsParagraphAfter(all.at(-1)) ? [nodes.paragraph.create()] : [];
  return { doc: nodes.doc.create(null, [...all, ...end]), save };
}

/** Markdown joins two numbered lists and counts on, unless one has `1.` and the other `1)`. */
function apartFrom(previous: string, list: string): string {
  const delimiter = /^\d+([.)])\s/.exec(previous)?.[1];
  if (delimiter === undefined) return list;
  return list.replaceAll(/^(\d+)[.)](?=\s|$)/gm, delimiter === "." ? "$1)" : "$1.");
}

/** Whether a text that ends with this block leaves no place to go on typing. */
export function needsParagraphAfter(last: Node | null | undefined): boolean {
  return !last || last.type.spec.code === true || last.type === nodes.table || last.type === nodes.rule;
}

function readOriginals(markdown: string): Original[] {
  const deadline = performance.now() + readingMsMax;
  const definitions = markdown.match(linkDefinition)?.join("\n") ?? "";
  return findSpans(markdown).map((span, index) => {
    const source = markdown.slice(span.from, span.to).replaceAll("\r\n", "\n");
    const hasDefinition =
      !fenceLine.test(source.split("\n", 1).join()) && /^[ >]*\[[^\]\n]+\]: /m.test(source);
    const isRead = !hasDefinition && performance.now() < deadline;
    const read = isRead ? readBlocks(source.includes("]") ? `${definitions}\n\n${source}` : source) : null;
    const isShown = read?.length && read.every((block) => !block.isTextblock || block.childCount > 0);
    return { ...span, index, blocks: isShown ? read : [nodes.source.create(null, schema.text(source))] };
  });
}

/** Splits where `markdownBlocks` does, but keeps lists and whatever is indented together. */
function findSpans(markdown: string): Span[] {
  const spans: Span[] = [];
  let fence: RegExpExecArray | null = null;
  let isInList = false;
  let previous: "text" | "blank" | "end" = "end";
  for (const { 0: line, index } of markdown.matchAll(/(?<=^|\n)[^\n]*?(?=\r?\n|$)/g)) {
    if (line.trim() === "") {
      if (previous === "text") previous = "blank";
      continue;
    }
    const to = index + line.length;
    if (fence !== null) {
      const isClosed = closesFence(line, fence);
      Object.assign(spans.at(-1) ?? {}, { to, isUnclosed: !isClosed });
      if (isClosed) {
        previous = /^\s/.test(fence[0]) ? "text" : "end";
        fence = null;
      }
      continue;
    }
    fence = fenceLine.exec(line);
    const isHeading = headingLine.test(line);
    const continues: boolean = /^\s/.test(line) || (isInList && listItem.test(line));
    const starts: boolean =
      previous === "end" || isHeading || (!continues && (previous === "blank" || fence !== null));
    if (starts) spans.push({ from: index, to, isUnclosed: false });
    Object.assign(spans.at(-1) ?? {}, { to, isUnclosed: fence !== null });
    isInList = listItem.test(line) || (isInList && !starts);
    previous = isHeading ? "end" : "text";
  }
  return spans;
}

const fingerprints = new WeakMap<Node, string>();

/** A string that is the same for equal blocks, so that a block is also recognized after it was moved or a change was undone. */
function fingerprint(block: Node | undefined): string {
  if (block === undefined) return "";
  const known = fingerprints.get(block) ?? JSON.stringify(block);
  fingerprints.set(block, known);
  return known;
}
