/** Reads an outline that someone typed or pasted. */
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { plainInlineText, plainText } from "#shared/text/plain-text.ts";
import { markdownToShortText } from "#shared/text/short-text.ts";
import type { OutlineEntry } from "../content/outline.ts";
import type { SlideKind } from "../content/slide.ts";
import { dedented, listMark } from "./briefs.ts";

/**
 * Each Markdown heading starts a slide. Without headings, each line does that isn't indented or a bullet under another.
 * Code joins the points before it. Tables and quotations get their own slides. Nothing is cut, so check the result against `Outline`.
 */
export function readOutline(text: string): OutlineEntry[] {
  const blocks = [...markdownBlocks(dedented(text))];
  const headingCount = blocks.filter(({ kind }) => kind === "heading").length;
  const lines = blocks.flatMap(({ kind, source }) => (kind === "text" ? source.split("\n") : []));
  const titleStyle = headingCount > 1 ? null : styleOf(lines[0] ?? "");
  const entries: OutlineEntry[] = [];
  const start = (title: string) =>
    entries.push({ title: plainInlineText(title).trim(), kind: "bullets", brief: "", passageIds: [] });

  function add(kind: SlideKind, brief: string): void {
    const last = entries.at(-1);
    if (last?.brief === "") Object.assign(last, { kind, brief });
    else if (last?.kind === "bullets" && (kind === "bullets" || kind === "code"))
      Object.assign(last, { kind, brief: `${last.brief}\n${brief}` });
    else entries.push({ title: last?.title ?? "Introduction", kind, brief, passageIds: [] });
  }

  for (const block of blocks) {
    if (block.kind === "heading") start(block.title);
    else if (block.kind === "code") add("code", block.source);
    else if (block.kind === "table")
      add("table", block.source.split("\\|").map(markdownToShortText).join("\\|"));
    else if (block.source.startsWith("> ")) add("quote", plainText(block.source));
    else
      for (const line of block.source.split("\n")) {
        const style = styleOf(line);
        const bare = line.replace(listMark, "").trim();
        if (style === "rule") continue;
        if (style === titleStyle && (headingCount === 0 || style !== "bullet")) start(bare);
        else add("bullets", (/^\s*/.exec(line)?.[0] ?? "") + markdownToShortText(bare));
      }
  }
  return entries.map((entry) => ({ ...entry, brief: dedented(entry.brief) }));
}

function styleOf(line: string): string {
  if (/^-{3,}$/.test(line)) return "rule";
  if (/^\s/.test(line)) return "indented";
  if (!listMark.test(line)) return "plain";
  return /^\d/.test(line) ? "numbered" : "bullet";
}
