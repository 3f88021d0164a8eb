/** Breaks text into lines (Unicode's UAX #14), and makes it fit: first smaller, then on more pages. */

import { LineBreaker } from "linebreak";
import { batchesOf } from "#base/batches.ts";
import { widthOf } from "#engines/documents/writing/fonts.ts";
import type { Face } from "#engines/documents/writing/line.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import { readMarks } from "../content/marks.ts";
import {
  type Box,
  heightOf,
  joinSpans,
  lineHeight,
  type Paragraph,
  type Span,
  type TextBlock,
} from "./page.ts";

/** Office programs break lines themselves, and round differently. With this margin, they need no more lines. */
export const usableWidth = 0.98;
const rightToLeftLetters = /[\p{Script=Hebrew}\p{Script=Arabic}]/u;
const graphemes = new Intl.Segmenter("en");

export type Style = Pick<Paragraph, "size"> & Partial<Omit<Paragraph, "lines" | "isRtl"> & { face: Face }>;

/** Counts letters instead of looking at the first, because a Hebrew sentence can start with "Python". */
export function isRightToLeft(text: string): boolean {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  return 3 * count(new RegExp(rightToLeftLetters, "gu")) > count(/\p{L}/gu);
}

/** The segments between which a line may break, each with the spaces after it. */
export function* wordsOf(text: string): Generator<string> {
  const breaker = new LineBreaker(text);
  let from = 0;
  for (let next = breaker.nextBreak(); next; next = breaker.nextBreak()) {
    yield text.slice(from, next.position);
    from = next.position;
  }
}

/** The part of some spans between two offsets in their text. */
function sliceSpans(spans: readonly Span[], from: number, to: number): Span[] {
  let end = 0;
  return spans.flatMap((span) => {
    const start = end;
    end += span.text.length;
    const text = span.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    return text === "" ? [] : { ...span, text };
  });
}

/** The total width of the spans at a font size of 1. */
export function widthOfSpans(spans: readonly Span[]): number {
  return spans.reduce((sum, { text, face }) => sum + widthOf(text, face), 0);
}

/** Spaces at the end of a line take no room. */
export const trimSpans = (spans: readonly Span[]) => sliceSpans(spans, 0, joinSpans(spans).trimEnd().length);

function linesOf(spans: readonly Span[], room: number): Span[][] {
  const measure = (from: number, length: number) => widthOfSpans(sliceSpans(spans, from, from + length));
  const starts = [0];
  let offset = 0;
  let used = 0;
  for (const word of wordsOf(joinSpans(spans))) {
    const isTooLong = measure(offset, word.trimEnd().length) > room;
    const segments = isTooLong ? Array.from(graphemes.segment(word), ({ segment }) => segment) : [word];
    for (const [at, segment] of segments.entries()) {
      const visible = segment.trimEnd().length;
      const width = measure(offset, visible);
      if (offset !== starts.at(-1) && (used + width > room || (isTooLong && at === 0))) {
        starts.push(offset);
        used = 0;
      }
      used += width + measure(offset + visible, segment.length - visible);
      offset += segment.length;
    }
  }
  return starts.map((from, at) => sliceSpans(spans, from, starts[at + 1] ?? offset));
}

function spansOf(text: string, { face = "regular", color = "ink" }: Style): Span[] {
  const clean = text.replace(/[ \t\n\u2028\u2029]+/g, " ").trim();
  // Spans are placed from left to right, which would scramble Hebrew and Arabic.
  if (rightToLeftLetters.test(clean)) return [{ text: plainShortText(clean), face, color }];
  return readMarks(clean).map(({ text, mark }) => ({
    text,
    face: mark ?? face,
    color: mark !== null && color === "ink" ? "accent1" : color,
  }));
}

/** Sets a text with marks, or a line of highlighted code, in lines of at most `width`. */
export function paragraph(text: string | readonly Span[], width: number, style: Style): Paragraph {
  const { size, color = "ink", depth = 0, gap = 0 } = style;
  const isProse = typeof text === "string";
  const isRtl = isProse && isRightToLeft(text);
  const lines = linesOf(isProse ? spansOf(text, style) : text, (width * usableWidth) / size - depth);
  return { lines, size, color, depth, gap, isRtl, align: style.align ?? (isRtl ? "right" : "left") };
}

/** The largest size from `largest` down that fits, or null if not even `smallest` does. */
export function sizeThatFits(
  largest: number,
  smallest: number,
  fits: (size: number) => boolean,
): number | null {
  for (let size = largest; size >= smallest; size -= size > 14 ? 2 : 1) if (fits(size)) return size;
  return null;
}

/** A text that can't continue on another page, such as a title. It gets as small as it has to. */
export function fitted(
  text: string,
  box: Box,
  style: Style & Partial<Pick<TextBlock, "role" | "anchor">>,
): TextBlock {
  const at = (size: number) => [paragraph(text, box.width, { ...style, size })];
  const size = sizeThatFits(style.size, 1, (each) => heightOf(at(each)) <= box.height) ?? 1;
  return {
    kind: "text",
    role: style.role ?? "label",
    anchor: style.anchor ?? "middle",
    box,
    paragraphs: at(size),
  };
}

/** Puts items on as few pages as possible, evenly, so that the last page doesn't get a single one. */
export function paginate<Item>(
  items: readonly Item[],
  height: number,
  measure: (page: readonly Item[]) => number,
): Item[][] {
  const fill = (limit: number) => {
    const pages: Item[][] = [];
    for (const item of items) {
      const last = pages.at(-1);
      if (last !== undefined && measure([...last, item]) <= limit) last.push(item);
      else pages.push([item]);
    }
    return pages;
  };
  const fewest = fill(height);
  for (let limit = height / 2; fewest.length > 1 && limit < height; limit += 10) {
    const pages = fill(limit);
    if (pages.length === fewest.length) return pages;
  }
  return fewest;
}

/** Spreads paragraphs over pages. A point stays whole, and with the points under it, if they fit on one. */
export function flow(paragraphs: readonly Paragraph[], height: number): Paragraph[][] {
  const groups: Paragraph[][] = [];
  for (const whole of paragraphs) {
    const linesMax = Math.floor(height / (whole.size * lineHeight));
    for (const lines of batchesOf(whole.lines, linesMax)) {
      const part = { ...whole, lines };
      const last = groups.at(-1);
      if (last !== undefined && part.depth > 1 && heightOf([...last, part]) <= height) last.push(part);
      else groups.push([part]);
    }
  }
  return paginate(groups, height, (page) => heightOf(page.flat())).map((page) => page.flat());
}
