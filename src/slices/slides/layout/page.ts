/** What the layout makes of a slide: pages of measured blocks. All lengths are points, from the top left. */

import type { Face } from "#engines/documents/writing/line.ts";
import type { SlideChart } from "../content/slide.ts";
import type { Color } from "../content/themes.ts";

export const pageSize = { width: 960, height: 540 } as const;
/** Where files have the page number. */
export const numberBox: Box = { x: 836, y: 502, width: 60, height: 20 };
export const numberSize = 12;
/** The height of a line, as a multiple of the size of its text. */
export const lineHeight = 1.25;
export const cellPadding = { x: 10, y: 6 } as const;

export type Align = "left" | "center" | "right";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

/** Text in one style. */
export interface Span {
  readonly text: string;
  readonly face: Face;
  readonly color: Color;
}

export interface Paragraph {
  /** Joined, they are the text again. */
  readonly lines: readonly (readonly Span[])[];
  readonly size: number;
  /** The color of its bullet, and of text that is typed into it later. */
  readonly color: Color;
  readonly align: Align;
  readonly isRtl: boolean;
  /** 0 without a bullet, 1 for a point, and 2 for a point under it. Each step indents by `size`. */
  readonly depth: number;
  /** The space above it, unless it's the first. */
  readonly gap: number;
}

export interface TextBlock {
  readonly kind: "text";
  /** In PowerPoint, titles and bodies are placeholders, which its outline view shows. */
  readonly role: "title" | "body" | "label";
  readonly box: Box;
  readonly anchor: "top" | "middle" | "bottom";
  readonly paragraphs: readonly Paragraph[];
}

export interface Shape {
  readonly kind: "shape";
  readonly box: Box;
  readonly color: Color;
}

export interface TableRow {
  readonly height: number;
  readonly fill: Color;
  /** From left to right. */
  readonly cells: readonly Paragraph[];
}

export interface TableBlock {
  readonly kind: "table";
  readonly box: Box;
  readonly widths: readonly number[];
  /** The first is the header. */
  readonly rows: readonly TableRow[];
}

export type Block =
  | TextBlock
  | Shape
  | TableBlock
  | { readonly kind: "chart"; readonly box: Box; readonly chart: SlideChart; readonly alt: string }
  | { readonly kind: "image"; readonly box: Box; readonly imageId: string; readonly alt: string };

export interface Page {
  readonly background: Color;
  /** The theme's shapes, behind everything else. */
  readonly decoration: readonly Shape[];
  /** In reading order. */
  readonly blocks: readonly Block[];
  /** Whether it reveals the answer to the page before it. */
  readonly isAnswer: boolean;
}

export const shape = (box: Box, color: Color): Shape => ({ kind: "shape", box, color });

export function inset(box: Box, x: number, y: number): Box {
  return { x: box.x + x, y: box.y + y, width: box.width - 2 * x, height: box.height - 2 * y };
}

export const joinSpans = (spans: readonly Span[]) => spans.map(({ text }) => text).join("");
export const textOf = (paragraph: Paragraph) => joinSpans(paragraph.lines.flat());

export function heightOf(paragraphs: readonly Paragraph[]): number {
  return paragraphs.reduce(
    (sum, { lines, size, gap }, at) => sum + lines.length * size * lineHeight + (at > 0 ? gap : 0),
    0,
  );
}

export function paragraphsIn(block: Block): readonly Paragraph[] {
  if (block.kind === "table") return block.rows.flatMap((row) => row.cells);
  return block.kind === "text" ? block.paragraphs : [];
}
