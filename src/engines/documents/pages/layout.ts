/** Finds headings, paragraphs and code in printed pages, which only say where each line is. */
import { type Block, rowBlocks } from "../passages/blocks.ts";
import { type JoinLines, lineJoiner } from "./hyphens.ts";
import { placeFinder } from "./page-numbers.ts";

/** Positions are in points from the top left corner. */
export interface Line {
  readonly text: string;
  readonly markdown: string;
  readonly left: number;
  readonly right: number;
  readonly baseline: number;
  /** The size of its font. */
  readonly size: number;
  readonly isMonospace: boolean;
  /** Whether OCR has read it from a picture on the page. */
  readonly isRecognized?: true;
  /** What it is, if it's only shown as a picture of the page. */
  readonly picture?: "formula" | "figure";
  /** For a figure, its labels without the numbers and titles along its axes. */
  readonly withoutAxes?: string;
  /** For a row of a table, the lines of each cell in Markdown. */
  readonly cells?: readonly (readonly string[])[];
  /** Whether it's the first row of its table. */
  readonly isHead?: boolean;
}

export interface PrintedPage {
  /** Counts from 1. */
  readonly number: number;
  /** What the file calls it, such as "xii". */
  readonly label?: string | undefined;
  /** In points. A photo has none. */
  readonly size?: { readonly width: number; readonly height: number } | undefined;
  readonly lines: readonly Line[];
  /** The levels of the outline's entries that point here, by `titleKey`. */
  readonly outline: ReadonlyMap<string, number>;
}

/** How much larger than the body a heading is, at least. */
const headingScaleMin = { plain: 1.12, bold: 1.05 };
const headingCharactersMax = 160;
const bullet = /^[•‣·∙⚫\u25a0-\u25ff\u274d-\u2756\u27a2-\u27a4\u2b9a\u{1f780}-\u{1f7ff}]\s*/u;
const numbering = /^(\(?(?:\d{1,2}|[a-zA-Z]|[ivx]{2,4})[.)]|[-–—])\s/;
const sentenceEnd = /[\p{Sentence_Terminal}:]["”’“»」)*`~]{0,3}$/u;

/** A title without its number, case and spaces, which differ between outline and page. */
export function titleKey(title: string): string {
  return title
    .normalize("NFKC")
    .toLowerCase()
    .replace(/^[\d.\s]+|[^\p{L}\p{N}]/gu, "");
}

/** The size of most characters. */
export function usualSize(texts: readonly Pick<Line, "text" | "size">[]): number {
  const characters = new Map<number, number>();
  for (const { text, size } of texts) characters.set(size, (characters.get(size) ?? 0) + text.length);
  return [...characters].sort(([, a], [, b]) => b - a)[0]?.[0] ?? 0;
}

/** The blocks of all pages of a file, without running headers and page numbers. */
export function blocksOfPages(pages: readonly PrintedPage[]): Block[] {
  const { placeOf, blocksOf } = layoutOf(pages);
  return pages.flatMap((page) => blocksOf(page, { place: placeOf(page), hasHeadings: true }));
}

/** What all pages of a file show together: their printed numbers, and how the lines of one page make blocks. */
export function layoutOf(pages: readonly PrintedPage[]) {
  const prose = pages.flatMap(({ lines }) => lines).filter(({ isMonospace }) => !isMonospace);
  const bodySize = usualSize(prose);
  const margins = marginLines(pages, bodySize);
  const running = runningLines(margins, pages.length);
  const join = lineJoiner(prose.map(({ text }) => text));
  const spacing = usualSpacing(prose);
  return {
    placeOf: placeFinder(pages, margins),
    blocksOf(page: PrintedPage, where: Where): Block[] {
      const lines = page.lines.filter((line) => !running.has(line));
      const setting = { ...where, page, bodySize, join };
      return paragraphsOf(lines, spacing, page).flatMap((each) =>
        each[0].cells ? tableOf(each, setting) : blockOf(each, setting),
      );
    },
  };
}

/** Whether a line is large enough for a heading. A bold line needs less, because bold headings are often hardly larger than the text. */
function standsOut({ size, markdown }: Line, bodySize: number): boolean {
  return size >= bodySize * headingScaleMin[/^\*\*.*\*\*$/.test(markdown) ? "bold" : "plain"];
}

/** Lines at the top or bottom, apart from the text. */
function marginLines(pages: readonly PrintedPage[], bodySize: number): Set<Line> {
  const outer = pages.flatMap(({ lines, outline }) => {
    const down = lines
      .filter(({ cells, picture }) => !cells && picture !== "figure")
      .toSorted((a, b) => a.baseline - b.baseline);
    return [down, down.toReversed()]
      .flatMap((from) => {
        const isApart = (line: Line, at: number) =>
          Math.abs((from[at + 1] ?? line).baseline - line.baseline) > 2 * line.size;
        return from.slice(0, from.slice(0, 3).findIndex(isApart) + 1);
      })
      .filter((line) => !standsOut(line, bodySize) && !outline.has(titleKey(line.text)))
      .filter(({ text }) => !sentenceEnd.test(text) || /©|copyright/i.test(text));
  });
  return new Set(outer);
}

/** Finds running headers and footers: margin lines that other pages have at the same height, apart from their numbers. */
function runningLines(margins: ReadonlySet<Line>, pageCount: number): Set<Line> {
  const alike = Map.groupBy(
    margins,
    ({ text, baseline }) => `${Math.round(baseline / 8)} ${text.replace(/\d+/g, "0")}`,
  );
  return new Set([...alike.values()].filter(({ length }) => length >= (pageCount > 2 ? 3 : 2)).flat());
}

/** The distance between the lines of a paragraph, in font sizes. */
function usualSpacing(lines: readonly Line[]): number {
  // Whether a line continues the sentence above it. In scripts without capitals, only the line above can show that.
  const goesOn = ({ text }: Line, above: Line) =>
    /^\p{Ll}/u.test(text) ||
    (/^\p{Lo}/u.test(text) && above.right - above.left > 15 * above.size && !sentenceEnd.test(above.text));
  const steps = lines
    .map((line, at) => {
      const above = lines[at - 1] ?? line;
      return goesOn(line, above) ? (line.baseline - above.baseline) / line.size : 0;
    })
    .filter((step) => step > 0.8 && step < 2.6)
    .sort((a, b) => a - b);
  return steps[steps.length >> 1] ?? 1.3;
}

type Paragraph = [Line, ...Line[]];

function paragraphsOf(lines: readonly Line[], spacing: number, { outline }: PrintedPage): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const line of lines) {
    const last = paragraphs.at(-1);
    const isAfterTitle = last?.length === 1 && !line.cells && outline.has(titleKey(last[0].text));
    if (last !== undefined && !isAfterTitle && continues(last, line, spacing)) last.push(line);
    else paragraphs.push([line]);
  }
  return paragraphs;
}

function continues(paragraph: Paragraph, line: Line, spacing: number): boolean {
  const [first] = paragraph;
  if (first.cells || line.cells) return first.cells !== undefined && line.isHead === false;
  if (first.picture || line.picture) return false;
  const above = paragraph.at(-1) ?? first;
  const step = (line.baseline - above.baseline) / first.size;
  if (first.isMonospace) return line.isMonospace && step > 0 && step < 4;
  const isOpen = !sentenceEnd.test(above.text);
  const isClose = step > 0 && step < spacing * 1.2;
  // The last line of a paragraph can be nothing but a name from the code.
  if (line.isMonospace) return isOpen && isClose && above.text.length > 60;
  if (Math.abs(line.size - first.size) > 0.08 * first.size || bullet.test(line.text)) return false;
  if (numbering.test(line.text) && (!isOpen || numbering.test(first.text))) return false;
  // The top of the next column.
  if (step <= 0) return isOpen && /^[\p{Ll}\p{Lo}]/u.test(line.text);
  const isIndented = paragraph.length > 1 && line.left > above.left + 0.8 * line.size;
  return isClose && (isOpen || !isIndented);
}

interface Where {
  readonly place: string;
  readonly hasHeadings: boolean;
}

interface Setting extends Where {
  readonly page: PrintedPage;
  readonly bodySize: number;
  readonly join: JoinLines;
}

function tableOf(lines: Paragraph, { place, join }: Setting): Block[] {
  return [...rowBlocks(lines.map(({ cells = [] }) => ({ place, cells: cells.map(join) })))];
}

function blockOf(lines: Paragraph, { page, place, hasHeadings, bodySize, join }: Setting): Block {
  const [{ size, isMonospace, picture }] = lines;
  if (picture) return { kind: "text", place, markdown: lines[0].markdown };
  const title = join(lines.map(({ text }) => text));
  const listed = isMonospace && size < bodySize ? undefined : page.outline.get(titleKey(title));
  const isLarge = !isMonospace && standsOut(lines[0], bodySize) && !title.endsWith(".");
  const isTitle = title.length <= headingCharactersMax && /\p{L}{2}/u.test(title) && !bullet.test(title);
  // A larger font is a higher level. The outline decides between headings of the same size.
  if (hasHeadings && isTitle && (isLarge || (listed !== undefined && !title.endsWith("."))))
    return { kind: "heading", place, level: (listed ?? 9) / 100 - size, title };
  if (isMonospace) return { kind: "code", place, language: "", code: codeOf(lines) };
  const markdown = join(lines.map((line) => line.markdown));
  return {
    kind: "text",
    place,
    markdown: markdown.replace(/\*\* \*\*|(?<!\\)` `|(?<![.!?])~~ ~~/g, " ").replace(bullet, "- "),
  };
}

/** Indentation and empty lines are only distances on the page. */
function codeOf(lines: Paragraph): string {
  const edge = lines.reduce((least, { left }) => Math.min(least, left), lines[0].left);
  const widths = lines.map(({ text, left, right }) => (right - left) / text.length).sort((a, b) => a - b);
  const characterWidth = Math.max(1, widths[widths.length >> 1] ?? 1);
  return lines
    .map(({ text, left, baseline, size }, at) => {
      const indent = Math.round((left - edge) / characterWidth);
      const isApart = baseline - (lines[at - 1]?.baseline ?? baseline) > 2 * size;
      return (isApart ? "\n" : "") + " ".repeat(Math.min(indent, 80)) + text;
    })
    .join("\n");
}
