/** Finds the examples, tables and questions in some passages, and writes them as briefs. */

import { systemRandom } from "#base/random.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { statementsOf, teachingPartsOf } from "#engines/text-analysis/statements.ts";
import { cellsOf, markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { formulaPattern } from "#shared/text/plain-text.ts";
import { markdownToShortText } from "#shared/text/short-text.ts";
import { gapMark, optionsOf, questionsFromText } from "#slices/question-bank/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { exampleLengthMax, type SlideKind } from "../content/slide.ts";
import { dedented } from "./briefs.ts";
import { needsFigure } from "./figures.ts";
import { keyPoints, type Point, room, type Subject } from "./key-points.ts";
import type { Writer } from "./writer.ts";

type Passages = readonly IndexedPassage[];

export interface Example {
  readonly kind: "code" | "bullets";
  /** The lines that follow the points in a brief. */
  readonly text: string;
  readonly passage: IndexedPassage;
}

const codeLinesMax = 16;
/** Beyond this, code next to points would be small. */
const compactCode = { lines: 9, width: 42 };
const commentLine = /^\s*(?:#|\/\/|--) /;

/** The points, one on each line, and then their example. */
export function briefOf(points: readonly { readonly text: string }[], example?: Example): string {
  return [...points, ...(example ? [example] : [])].map(({ text }) => text).join("\n");
}

/** A numbered procedure, whole: a selection of its steps would be wrong. Empty if there is none. */
export function stepsIn(passages: Passages): string {
  const steps = passages
    .flatMap(teachingPartsOf)
    .filter(({ kind, markdown }) => kind === "item" && /^\d/.test(markdown));
  const isOneList = steps.every(({ markdown }, at) => Number.parseInt(markdown, 10) === at + 1);
  return isOneList && steps.length >= 3 && steps.length <= 8
    ? steps.map(({ markdown }) => markdownToShortText(markdown.replaceAll(/\s+/g, " "))).join("\n")
    : "";
}

/** The examples that fit on a slide: first code, then sentences that the author gave as an example of these points. */
export function examplesIn(passages: Passages, points: readonly Point[] = []): Example[] {
  const illustrated = new Set(points.map(({ quote }) => quote));
  const code = passages.flatMap((passage) =>
    teachingPartsOf(passage)
      .flatMap(({ kind, markdown }) => (kind === "code" ? [...markdownBlocks(markdown)] : []))
      .flatMap((block) => (block.kind === "code" ? fenced(block.code, block.language) : []))
      .map((text): Example => ({ kind: "code", text, passage })),
  );
  const sentences = passages.flatMap((passage) =>
    statementsOf(passage)
      .filter(({ opensExample }, at, all) => opensExample && illustrated.has(all[at - 1]?.quote ?? ""))
      .filter(({ markdown }) => !formulaPattern.test(markdown))
      .map(({ markdown }) => `> ${markdownToShortText(markdown.replace(/^Ex:/, "Example:"))}`)
      .filter(
        (text) => text.length <= exampleLengthMax && !text.endsWith(":") && !needsFigure(text, passages),
      )
      .map((text): Example => ({ kind: "bullets", text, passage })),
  );
  return [...code, ...sentences];
}

/** The code as a fenced block. Empty if it's a program's output, too long, or cut short by a page break. */
function fenced(code: string, language: string): string[] {
  const all = dedented(code).split("\n");
  const isCompact = all.length <= compactCode.lines && all.every(({ length }) => length <= compactCode.width);
  // Longer code loses its comments and empty lines. The speaker can say what the comments said.
  const lines = isCompact ? all : all.filter((line) => line !== "" && !commentLine.test(line));
  const text = lines.join("\n");
  const isWhole = text.split(/[([{]/).length === text.split(/[)\]}]/).length;
  const fits = all.length >= 2 && lines.length <= codeLinesMax && !text.includes("```");
  return isWhole && fits && /[=({;]/.test(text) ? [`\`\`\`${language}\n${text}\n\`\`\``] : [];
}

/** Tables, joined again if they run through several passages. */
export function tablesIn(passages: Passages): string[] {
  const rows = passages
    .flatMap(teachingPartsOf)
    .filter(({ kind, markdown }) => kind === "row" && !formulaPattern.test(markdown))
    // Under merged cells, a row's own cells have moved to the wrong columns.
    .filter(({ markdown }) => !/\|\s*\|\s*\|$/.test(markdown));
  const cellText = (cell: string) =>
    markdownToShortText(cell.trim().replaceAll(/(?<=^|\. )- (?=\p{L})/gu, "")).replaceAll("|", "\\|");
  const line = (row: string) => `| ${cellsOf(row).map(cellText).join(" | ")} |`;
  return (
    [...Map.groupBy(rows, ({ head }) => head.split("\n")[0] ?? "")]
      .filter(([, own]) => own.length >= 2)
      // A head with gaps has lost its merged cells.
      .filter(([head]) =>
        cellsOf(head)
          .slice(1)
          .every((cell) => cell.trim() !== ""),
      )
      .map(([head, own]) => [head, ...own.map(({ markdown }) => markdown)].map(line).join("\n"))
  );
}

/** A question with options, and the passage that it's about. */
export async function quizIn({ passages, review, signal }: Writer, shown = "") {
  const writing = {
    passages,
    review: review?.terms,
    asked: [],
    embedder: noEmbedder,
    random: systemRandom,
    signal,
  };
  for await (const question of questionsFromText(writing)) {
    const text = markdownToShortText(question.text.replace("\n\n> ", " ").replaceAll(/\s+/g, " "));
    const asked = text.replace(gapMark, "_____");
    if (question.distractors.length === 0 || shown.includes(asked) || needsFigure(asked, [question.passage]))
      continue;
    const options = optionsOf(question, systemRandom).map(
      (each) => `${each === question.key ? "*" : "-"} ${each}`,
    );
    return { brief: [asked, ...options].join("\n"), passage: question.passage };
  }
  return null;
}

/** Briefs that could make a slide of this kind, the best first. */
export function briefsFor(kind: SlideKind, subject: Subject, shown: string): string[] {
  const { passages } = subject;
  if (kind === "code") {
    const points = keyPoints(subject, { size: room.withExample });
    return examplesIn(passages).flatMap((each) => (each.kind === "code" ? briefOf(points, each) : []));
  }
  if (kind === "table" || kind === "chart") return tablesIn(passages);
  if (kind === "quote")
    return passages.flatMap((passage) =>
      statementsOf(passage)
        .filter(({ standsAlone, quote }) => standsAlone && !needsFigure(quote, passages))
        .map(({ quote }) => `${quote}\n— ${passage.title}`),
    );
  return kind === "cover" ? [] : [briefOf(keyPoints(subject, { shown }))];
}
