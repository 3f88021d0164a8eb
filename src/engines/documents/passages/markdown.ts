/** Markdown files and typed pages. Each passage opens at its heading. */

import type { IndexEntry } from "#engines/text-index/port.ts";
import { cellsOf, markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { type Block, rowBlocks } from "./blocks.ts";
import { passagesOfBlocks } from "./passages.ts";

/** The passages of a Markdown text. */
export function passagesOf(markdown: string): IndexEntry[] {
  return [...passagesOfBlocks(blocksOfMarkdown(markdown))];
}

/** The blocks of a Markdown text. A definition, which starts with a colon, joins the term above it, so that both are in one passage. */
export function* blocksOfMarkdown(markdown: string): Generator<Block> {
  let held: Block | undefined;
  for (const block of blocksIn(markdown)) {
    if (held?.kind === "text" && block.kind === "text" && /^:\s/.test(block.markdown)) {
      yield { ...held, markdown: `${held.markdown}\n${block.markdown}` };
      held = undefined;
      continue;
    }
    if (held !== undefined) yield held;
    held = block;
  }
  if (held !== undefined) yield held;
}

function* blocksIn(markdown: string): Generator<Block> {
  let headings = 0;
  for (const block of markdownBlocks(markdown)) {
    if (block.kind === "heading") headings++;
    const place = headings === 0 ? "" : `heading=${headings}`;
    if (block.kind === "heading")
      yield { kind: "heading", place, level: block.level, title: plainInlineText(block.title) };
    else if (block.kind === "code") yield { kind: "code", place, language: block.language, code: block.code };
    else if (block.kind === "text") yield { kind: "text", place, markdown: block.source };
    else
      yield* rowBlocks(
        block.source
          .split("\n")
          .toSpliced(1, 1)
          .map((row) => ({ place, cells: cellsOf(row) })),
      );
  }
}
