/**
 * Turns the lines of an outline entry into a slide, without a model. So what the instructor edits is what they get.
 * Cells are separated by "|", "*" marks the correct option of a quiz, and ">" an example. Code is fenced if points
 * come before it, or a caption after it.
 */

import { partsOf } from "#engines/text-analysis/parts.ts";
import { cellsOf, markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { Slide, type SlideKind, statementLengthMax } from "../content/slide.ts";

export const listMark = /^\s*(?:[-*+•]|\d{1,3}[.)])\s+/;

/** What a brief needs for each kind, for the instructor. */
export const needs: Readonly<Record<SlideKind, string>> = {
  cover: "A title slide has room for one short line.",
  bullets: "It needs 1 to 40 points, one on each line.",
  columns: "Two columns need at least 2 points.",
  figure: "A figure needs an image. Edit the slide to add one.",
  code: "No code was found for it.",
  table: 'A table needs rows with up to 8 cells each, such as "Mars | 2 moons".',
  chart: 'A chart needs up to 12 lines with numbers, such as "Mars: 2".',
  quote: "No short quotation was found for it.",
  quiz: 'A quiz needs a question and options, with "*" before the correct one.',
};

const bodies: Readonly<Record<SlideKind, (lines: readonly string[], brief: string) => unknown>> = {
  cover: (lines) => ({ subtitle: lines.join(" · ") }),
  bullets(lines) {
    const example = lines.length > 1 ? /^> (\p{L}.*)/u.exec(lines.at(-1) ?? "")?.[1] : undefined;
    return { points: pointsOf(example === undefined ? lines : lines.slice(0, -1)), example };
  },
  columns(lines) {
    const headings = lines.flatMap((line, at) => (/^\S/.test(line) ? at : []));
    const hasHeadings = headings.length === 2 && lines.length > 3;
    const half = hasHeadings ? headings[1] : Math.ceil(lines.length / 2);
    const column = (own: readonly string[]) => ({
      heading: hasHeadings ? own[0]?.replace(listMark, "") : "",
      points: pointsOf(own.slice(Number(hasHeadings)).map((line) => line.trim())),
    });
    return { first: column(lines.slice(0, half)), second: column(lines.slice(half)) };
  },
  figure: () => null,
  code(lines, brief) {
    const blocks = [...markdownBlocks(brief)];
    const at = blocks.findIndex(({ kind }) => kind === "code");
    const code = blocks[at];
    if (code?.kind !== "code") return lines.every((line) => line.endsWith(".")) ? null : { text: brief };
    const linesOf = (some: typeof blocks) => some.flatMap(({ source }) => source.split("\n"));
    return {
      text: code.code,
      language: code.language,
      points: pointsOf(linesOf(blocks.slice(0, at))),
      caption: linesOf(blocks.slice(at + 1)).join(" "),
    };
  },
  table(lines) {
    const [header = [], ...rows] = rowsOf(lines);
    return header.length < 2 ? null : { header, rows: rows.map((cells) => ({ cells })) };
  },
  chart(lines) {
    const all = rowsOf(
      lines
        .map(plainShortText)
        .map((line) => (line.includes("|") ? line : line.replace(listMark, "").replace(": ", "|"))),
    );
    const hasHeader = all[0]?.length !== 2 || Number.isNaN(numberIn(all[0][1]));
    const [[, ...names] = [], ...rows] = hasHeader ? all : [["", "Value"], ...all];
    const categories = rows.map(([name = ""]) => name);
    return {
      type: categories.every((name) => /^[\d:.]+$/.test(name)) ? "line" : "bar",
      categories,
      series: names.map((name, at) => ({ name, values: rows.map((cells) => numberIn(cells[at + 1])) })),
    };
  },
  quote(lines) {
    const by = /^[—–]\s*(.*)/.exec(lines.at(-1) ?? "")?.[1];
    return { text: (by === undefined ? lines : lines.slice(0, -1)).join(" "), by };
  },
  quiz: ([question, ...options]) => ({
    question,
    options: options.map((option) => option.replace(listMark, "")),
    answer: options.findIndex((option) => option.trim().startsWith("* ")),
  }),
};

/** Null if the brief doesn't have what its kind needs. */
export function slideOfBrief({ title, kind, brief }: Omit<OutlineEntry, "passageIds">): Slide | null {
  const lines = brief.split("\n").filter((line) => line.trim() !== "");
  return Slide.safeParse({ title, [kind]: bodies[kind](lines, brief) }).data ?? null;
}

function pointsOf(lines: readonly string[]) {
  return lines.flatMap((line, at) => {
    const whole = line.replace(listMark, "");
    const texts = whole.length > statementLengthMax ? partsOf(whole).map(({ text }) => text) : [whole];
    return texts.map((text) => ({ text, level: Number(at > 0 && /^\s/.test(line)) }));
  });
}

function rowsOf(lines: readonly string[]): string[][] {
  return lines
    .filter((line) => !/^[\s|:-]+$/.test(line))
    .map((line) => cellsOf(line).map((cell) => cell.trim()));
}

function numberIn(cell = ""): number {
  return /^-?\d+(?:,\d{3})*(?:\.\d+)? ?%?$/.test(cell) ? Number(cell.replaceAll(/[,%]/g, "")) : Number.NaN;
}

/** Lines without the indentation that they all share. */
export function dedented(text: string): string {
  const indents = (text.match(/^[ \t]*(?=\S)/gm) ?? []).map(({ length }) => length);
  const shared = indents.reduce((least, each) => Math.min(least, each), text.length);
  return text
    .split("\n")
    .map((line) => line.slice(shared).trimEnd())
    .join("\n")
    .replace(/^\n+/, "")
    .trimEnd();
}
