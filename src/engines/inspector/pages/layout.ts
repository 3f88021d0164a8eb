/** Finds headings, paragraphs and code in printed pages, which only say where each line is. */
import type { Block } from "../passages/blocks.ts";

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
}

export interface PrintedPage {
  /** Counts from 1. */
  readonly number: number;
  readonly lines: readonly Line[];
  /** The levels of the outline's entries that point here, by `titleKey`. */
  readonly outline: ReadonlyMap<string, number>;
}

/** How much larger than the body a heading is, at least. */
const headingScaleMin = 1.12;
const headingCharactersMax = 160;
const bullet = /^[•◦▪▫■●○‣·\uf0a7\uf0b7]\s*/;
const numbering = /^(\d{1,2}[.)]|[-–])\s/;
const sentenceEnd = /[.!?:。！？]["”’)*`]{0,3}$/;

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
export function blocksOfPages(printed: readonly PrintedPage[]): Block[] {
  const pages = isTypewritten(printed.flatMap(({ lines }) => lines))
    ? printed.map((page) => ({ ...page, lines: page.lines.map((line) => ({ ...line, isMonospace: false })) }))
    : printed;
  const prose = pages.flatMap(({ lines }) => lines).filter(({ isMonospace }) => !isMonospace);
  const bodySize = usualSize(prose);
  const running = runningLines(pages, bodySize);
  const spacing = usualSpacing(prose);
  const blocks: Block[] = [];
  for (const page of pages) {
    const lines = page.lines.filter((line) => !running.has(line));
    const [first, ...rest] = paragraphsOf(lines, spacing, page).map((each) => blockOf(each, page, bodySize));
    if (first !== undefined) blocks.push(...acrossPages(blocks.pop(), first), ...rest);
  }
  return blocks;
}

/** Whether monospace is the font of the prose, and so no sign of code. */
function isTypewritten(lines: readonly Line[]): boolean {
  const monospace = lines.filter(({ isMonospace }) => isMonospace);
  const withSymbols = monospace.filter(({ text }) => /[={}<>]|\w\(/.test(text));
  return monospace.length > 0.8 * lines.length && withSymbols.length < 0.2 * monospace.length;
}

/** Lines at the top or bottom, apart from the text, that other pages have at the same height. Numbers may differ. */
function runningLines(pages: readonly PrintedPage[], bodySize: number): Set<Line> {
  const outer = pages.flatMap(({ lines, outline }) => {
    const down = lines.toSorted((a, b) => a.baseline - b.baseline);
    return [down, down.toReversed()]
      .flatMap((from) => {
        const isApart = (line: Line, at: number) =>
          Math.abs((from[at + 1] ?? line).baseline - line.baseline) > 2 * line.size;
        return from.slice(0, from.slice(0, 3).findIndex(isApart) + 1);
      })
      .filter(({ size, text }) => size < bodySize * headingScaleMin && !outline.has(titleKey(text)))
      .filter(({ text }) => !sentenceEnd.test(text) || /©|copyright/i.test(text));
  });
  const alike = Map.groupBy(
    new Set(outer),
    ({ text, baseline }) => `${Math.round(baseline / 8)} ${text.replace(/\d+/g, "0")}`,
  );
  return new Set([...alike.values()].filter(({ length }) => length >= (pages.length > 2 ? 3 : 2)).flat());
}

/** The distance between the lines of a paragraph, in font sizes. */
function usualSpacing(lines: readonly Line[]): number {
  const steps = lines
    .map((line, at) =>
      /^\p{Ll}/u.test(line.text) ? (line.baseline - (lines[at - 1] ?? line).baseline) / line.size : 0,
    )
    .filter((step) => step > 0.8 && step < 2.6)
    .sort((a, b) => a - b);
  return steps[steps.length >> 1] ?? 1.3;
}

type Paragraph = [Line, ...Line[]];

function paragraphsOf(lines: readonly Line[], spacing: number, { outline }: PrintedPage): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const line of lines) {
    const last = paragraphs.at(-1);
    const isAfterTitle = last?.length === 1 && outline.has(titleKey(last[0].text));
    if (last !== undefined && !isAfterTitle && continues(last, line, spacing)) last.push(line);
    else paragraphs.push([line]);
  }
  return paragraphs;
}

function continues(paragraph: Paragraph, line: Line, spacing: number): boolean {
  const [first] = paragraph;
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
  if (step <= 0) return isOpen && /^\p{Ll}/u.test(line.text);
  const isIndented = paragraph.length > 1 && line.left > above.left + 0.8 * line.size;
  return isClose && (isOpen || !isIndented);
}

function blockOf(lines: Paragraph, page: PrintedPage, bodySize: number): Block {
  const place = `page=${page.number}`;
  const [{ size, isMonospace }] = lines;
  const title = joined(lines.map(({ text }) => text));
  const listed = isMonospace && size < bodySize ? undefined : page.outline.get(titleKey(title));
  const isLarge = !isMonospace && size >= bodySize * headingScaleMin && !title.endsWith(".");
  const isTitle = title.length <= headingCharactersMax && /\p{L}{2}/u.test(title) && !bullet.test(title);
  // A larger font is a higher level. The outline decides between headings of the same size.
  if (isTitle && (isLarge || (listed !== undefined && !title.endsWith("."))))
    return { kind: "heading", place, level: (listed ?? 9) / 100 - size, title };
  if (isMonospace) return { kind: "code", place, language: "", code: codeOf(lines) };
  const markdown = joined(lines.map((line) => line.markdown));
  return {
    kind: "text",
    place,
    markdown: markdown.replace(/\*\* \*\*|(?<!\\)` `/g, " ").replace(bullet, "- "),
  };
}

/** Also joins words that were hyphenated at the end of a line. */
function joined(lines: readonly string[]): string {
  return lines
    .join("\n")
    .replace(/(?<=\p{L})[-‐\u00ad]\n(?=\p{Ll})|(?<=[\u3000-\u9fff])\n(?=[\u3000-\u9fff])/gu, "")
    .replace(/\s+/g, " ");
}

/** Indentation and empty lines are only distances on the page. */
function codeOf(lines: Paragraph): string {
  const edge = lines.reduce((least, { left }) => Math.min(least, left), lines[0].left);
  return lines
    .map(({ text, left, right, baseline, size }, at) => {
      const indent = Math.round((left - edge) / Math.max(1, (right - left) / text.length));
      const isApart = baseline - (lines[at - 1]?.baseline ?? baseline) > 2 * size;
      return (isApart ? "\n" : "") + " ".repeat(Math.min(indent, 80)) + text;
    })
    .join("\n");
}

/** A sentence that runs over to the next page belongs to the page where it starts. */
function acrossPages(last: Block | undefined, next: Block): Block[] {
  if (last === undefined) return [next];
  if (last.kind !== "text" || next.kind !== "text" || sentenceEnd.test(last.markdown)) return [last, next];
  const rest = /^\p{Ll}.{0,300}?[.!?](?= |$)/u.exec(next.markdown)?.[0];
  if (rest === undefined) return [last, next];
  return [
    { ...last, markdown: joined([last.markdown, rest]) },
    { ...next, markdown: next.markdown.slice(rest.length).trim() },
  ];
}
