/**
 * Converts between the screen and stored shapes. A sheet is a page of a PDF, an image or a whole text. On pages and
 * images, shapes are fractions of the sheet, so they survive zooming. Text flows differently on each screen, so there
 * they are attached to words.
 */
import { type Point, pairs, type Shape } from "./annotation.ts";
import { SheetText } from "./sheet-text.ts";

/** The limits of the API. */
const coordinatesMax = 1_000;
const quoteLengthMax = 2_000;
/** How much text a comment or drawing quotes. */
const contextLength = 40;

export function isTextSheet(sheet: HTMLElement): boolean {
  return sheet.dataset.sheet === "text";
}

/** The sheet that contains `node`. */
export function sheetAround(node: EventTarget | null): HTMLElement | null {
  const element = node instanceof Element ? node : node instanceof Node ? node.parentElement : null;
  return element?.closest<HTMLElement>("[data-page]") ?? null;
}

/** A shape from points in the viewport: one for a comment, two corners for a highlighted area, or a stroke. */
export function shapeFromPoints(sheet: HTMLElement, kind: Shape["kind"], all: readonly Point[]): Shape {
  const step = Math.ceil((all.length * 2) / coordinatesMax);
  const points = all.filter((_, at) => at % step === 0);
  const page = Number(sheet.dataset.page);
  if (!isTextSheet(sheet))
    return { kind, page, coordinates: toFractions(sheet, points), offset: null, quote: "" };
  const words = new SheetText(sheet);
  const offset = words.wordNear(...(points[0] ?? [0, 0]));
  const { left, top } = words.rectangles(offset, offset + 1)[0] ?? sheet.getBoundingClientRect();
  const em = fontSize(sheet);
  const coordinates = points.flatMap(([x, y]) => [round((x - left) / em), round((y - top) / em)]);
  const quote = excerpt(words, offset, offset + contextLength);
  return { kind, page, coordinates: kind === "drawing" ? coordinates : [], offset, quote };
}

/** A highlight of the selected text, as far as it's on the sheet where it starts. */
export function shapeFromSelection(within: HTMLElement): Shape | null {
  const selection = getSelection();
  if (selection === null || selection.isCollapsed) return null;
  const range = selection.getRangeAt(0);
  const sheet = sheetAround(range.startContainer) ?? sheetAround(range.endContainer);
  if (sheet === null || !within.contains(sheet)) return null;
  const words = new SheetText(sheet);
  return highlight(sheet, words, words.spanOf(range));
}

/** A highlight of the first place with these words, for people who don't use a mouse. */
export function shapeFromWords(sheet: HTMLElement, sought: string): Shape | null {
  const words = new SheetText(sheet);
  return highlight(sheet, words, words.find(sought));
}

function highlight(sheet: HTMLElement, words: SheetText, span: ReturnType<SheetText["find"]>): Shape | null {
  if (span === null) return null;
  const rectangles = words.rectangles(span.from, span.to).slice(0, coordinatesMax / 4);
  if (rectangles.length === 0) return null;
  const isText = isTextSheet(sheet);
  return {
    kind: "highlight",
    page: Number(sheet.dataset.page),
    coordinates: isText ? [] : toFractions(sheet, rectangles.flatMap(corners)),
    offset: isText ? span.from : null,
    quote: excerpt(words, span.from, Math.min(span.to, span.from + quoteLengthMax)),
  };
}

/** Returns a function that gives the points of a shape in pixels from the sheet's top left, as it's laid out now. */
export function measureSheet(sheet: HTMLElement): (shape: Shape) => Point[] {
  const box = sheet.getBoundingClientRect();
  if (!isTextSheet(sheet))
    return ({ coordinates }) => pairs(coordinates).map(([x, y]) => [x * box.width, y * box.height]);
  const words = new SheetText(sheet);
  const em = fontSize(sheet);
  return ({ kind, coordinates, offset, quote }) => {
    const from = words.relocate(quote, offset ?? 0);
    const rectangles = words.rectangles(from, from + quote.length);
    const points = rectangles.flatMap(corners).map(([x, y]): Point => [x - box.left, y - box.top]);
    if (kind === "highlight") return points;
    const [left, top] = points[0] ?? [0, 0];
    if (kind === "comment") return [[left, top]];
    return pairs(coordinates).map(([x, y]) => [left + x * em, top + y * em]);
  };
}

/** A part of the text, without lone surrogates and NUL characters, which the server would refuse. */
function excerpt({ text }: SheetText, from: number, to: number): string {
  return text.slice(from, to).replaceAll(/[\p{Cs}\0]/gu, " ");
}

function corners({ left, top, right, bottom }: DOMRect): Point[] {
  return [
    [left, top],
    [right, bottom],
  ];
}

function toFractions(sheet: HTMLElement, points: readonly Point[]): number[] {
  const { left, top, width, height } = sheet.getBoundingClientRect();
  return points
    .flatMap(([x, y]) => [(x - left) / width, (y - top) / height])
    .map((value) => round(Math.min(1, Math.max(0, value))));
}

function fontSize(sheet: HTMLElement): number {
  return Number.parseFloat(getComputedStyle(sheet).fontSize);
}

function round(value: number): number {
  return Math.round(value * 10_000) / 10_000;
}
