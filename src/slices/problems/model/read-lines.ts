/** Has a model that sees write down the pages of a sheet, so that each paragraph is tied to its strips. It knows no database. */

import { z } from "zod";
import { areasOf, type Cut } from "#engines/documents/cutting/cut.ts";
import type { Strip } from "#engines/documents/cutting/strips.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { isBlank, overlap } from "#shared/sheets/spans.ts";
import {
  pageImage,
  pageRules,
  pageTextCharactersMax,
  pageTokensMax,
  safePageText,
} from "#slices/materials/api.ts";
import { FileRole, type SheetFiles, type SheetText } from "../marks/marks.ts";

/** A page of a PDF, or one column of it. */
export interface SheetPage {
  readonly file: FileRole;
  readonly cut: Cut;
  /** The indexes of its strips that aren't blank. */
  readonly lines: readonly number[];
}

/** The pages that no model has read yet. */
export function unreadPages(files: SheetFiles, texts: readonly SheetText[]): SheetPage[] {
  return FileRole.options.flatMap((file) => {
    const { strips } = files[file];
    return areasOf(strips).flatMap((area) => {
      const isOnPage = (strip: Strip) => strip.area !== null && overlap(strip.area, area) && !isBlank(strip);
      const lines = strips.flatMap((strip, at) => (isOnPage(strip) ? at : []));
      if (lines.length === 0 || texts.some((text) => text.file === file && lines.includes(text.at)))
        return [];
      return { file, lines, cut: { ...area, lineTops: lines.map((at) => strips[at]?.area?.top ?? 0) } };
    });
  });
}

/** The JSON around a page's text takes room too. */
const tokensPerLine = 25;

/** `png` is the picture of the page's `cut`. Throws `ModelFailure`. */
export async function readLines(
  chat: ChatModel,
  { file, lines }: SheetPage,
  png: Uint8Array,
  signal: AbortSignal,
): Promise<SheetText[]> {
  const prompt = loadPrompt(new URL("./read-lines.md", import.meta.url));
  const line = z.int().min(1).max(lines.length);
  const Paragraph = z.object({
    firstLine: line,
    lastLine: line,
    isFigure: z.boolean(),
    markdown: z.string().max(pageTextCharactersMax),
  });
  const { paragraphs } = await chat.object({
    prompt: prompt.id,
    system: prompt.render({ rules: pageRules().render(), count: String(lines.length) }),
    messages: [{ role: "user", text: "Write down this page.", images: [pageImage(png)] }],
    schema: z.object({ paragraphs: z.array(Paragraph).max(3 * lines.length) }),
    tokensMax: pageTokensMax + tokensPerLine * lines.length,
    signal,
  });
  const texts: SheetText[] = [];
  for (const { firstLine, lastLine, isFigure, markdown } of paragraphs.toSorted(
    (one, other) => one.firstLine - other.firstLine,
  )) {
    const [at = 0, last = 0] = [lines[firstLine - 1], lines[Math.max(firstLine, lastLine) - 1]];
    const text = { file, at, end: last + 1, isFigure, markdown: safePageText(markdown) };
    // Paragraphs that share a line can't be shown apart.
    const before = texts.findLast((each) => each.isFigure === isFigure && each.end > at);
    if (before === undefined) texts.push(text);
    else
      Object.assign(before, {
        end: Math.max(before.end, text.end),
        markdown: safePageText(`${before.markdown}\n\n${text.markdown}`),
      });
  }
  // An empty text records that the page was read.
  return texts.length > 0
    ? texts
    : lines.slice(0, 1).map((at) => ({ file, at, end: at + 1, isFigure: false, markdown: "" }));
}
