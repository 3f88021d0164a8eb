/** Turns the blocks of a page into a drawing in the colors of a theme. */
import { sum } from "simple-statistics";
import type { Theme } from "../content/themes.ts";
import { chartMarks, type Mark } from "./chart.ts";
import type { Drawing, DrawnLine, DrawnPart } from "./drawing.ts";
import {
  type Block,
  cellPadding,
  heightOf,
  inset,
  lineHeight,
  type Page,
  pageSize,
  type Span,
  shape,
  type TableBlock,
  type TextBlock,
  textOf,
} from "./page.ts";
import { trimSpans, widthOfSpans } from "./text.ts";

/** From the top of a line to its baseline, as a multiple of the size. */
const ascent = 0.97;
const round = (length: number) => Math.round(length * 10) / 10;

export function draw(page: Page, theme: Theme): Drawing {
  const background = shape({ x: 0, y: 0, ...pageSize }, page.background);
  const blocks = [background, ...page.decoration, ...page.blocks];
  return { parts: blocks.flatMap((block) => partsOf(block, theme)), isAnswer: page.isAnswer };
}

function partsOf(block: Block, theme: Theme): DrawnPart[] {
  const part = (role: DrawnPart["role"], spoken: string, marks: readonly Mark[]): DrawnPart => ({
    role,
    spoken,
    paths: marks.flatMap((mark) => pathsOf(mark, theme)),
    lines: marks.flatMap((mark) => (mark.kind === "text" ? linesOf(mark, theme) : [])),
    image: null,
  });
  switch (block.kind) {
    case "shape":
      return [part("decoration", "", [block])];
    case "text":
      return [
        part(block.role === "title" ? "title" : "text", block.paragraphs.map(textOf).join("\n"), [block]),
      ];
    case "chart":
      return [part("figure", block.alt, chartMarks(block.chart, block.box))];
    case "image":
      return [{ ...part("figure", block.alt, []), image: { ...block.box, imageId: block.imageId } }];
    case "table":
      return rowsOf(block).map(({ spoken, marks }) => part("text", spoken, marks));
  }
}

function rowsOf({ box, rows, widths }: TableBlock): { spoken: string; marks: Mark[] }[] {
  const header = rows[0]?.cells.map(textOf) ?? [];
  return rows.map(({ cells, height, fill }, at) => {
    const y = box.y + sum(rows.slice(0, at).map((row) => row.height));
    const texts = cells.map((cell, column): TextBlock => {
      const outer = { x: box.x + sum(widths.slice(0, column)), y, width: widths[column] ?? 0, height };
      return {
        kind: "text",
        role: "label",
        anchor: "middle",
        box: inset(outer, cellPadding.x, cellPadding.y),
        paragraphs: [cell],
      };
    });
    const spoken = at === 0 ? header : cells.map((cell, column) => `${header[column]}: ${textOf(cell)}`);
    return { spoken: spoken.join("; "), marks: [shape({ ...box, y, height }, fill), ...texts] };
  });
}

function pathsOf(mark: Mark, theme: Theme): DrawnPart["paths"] {
  if (mark.kind === "text") return [];
  const color = theme[mark.color];
  if (mark.kind === "path") return [{ path: mark.path, color, stroke: mark.stroke }];
  const { x, y, width, height } = mark.box;
  return [
    {
      path: `M${round(x)} ${round(y)}H${round(x + width)}V${round(y + height)}H${round(x)}Z`,
      color,
      stroke: 0,
    },
  ];
}

function linesOf({ box, anchor, paragraphs }: TextBlock, theme: Theme): DrawnLine[] {
  const drawn: DrawnLine[] = [];
  let top = box.y + (box.height - heightOf(paragraphs)) * { top: 0, middle: 0.5, bottom: 1 }[anchor];
  for (const [at, { lines, size, color, align, isRtl, depth, gap }] of paragraphs.entries()) {
    const add = (spans: readonly Span[], indent: number) => {
      let x = box.x + { left: indent, center: box.width / 2, right: box.width - indent }[align];
      const line = {
        y: round(top + size * ascent),
        size,
        isRtl,
        align: spans.length > 1 ? "left" : align,
      } as const;
      if (spans.length > 1) x -= widthOfSpans(spans) * size * { left: 0, center: 0.5, right: 1 }[align];
      for (const span of spans) {
        if (span.text.trim() !== "") drawn.push({ ...line, ...span, x: round(x), color: theme[span.color] });
        x += widthOfSpans([span]) * size;
      }
    };
    if (at > 0) top += gap;
    if (depth > 0) add([{ text: "•", face: "regular", color }], (depth - 1) * size);
    for (const line of lines) {
      add(trimSpans(line), depth * size);
      top += size * lineHeight;
    }
  }
  return drawn;
}
