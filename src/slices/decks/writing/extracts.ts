/** Chooses what of some passages belongs on a slide, and writes it as a brief. */
import { cellsOf } from "#base/markdown-blocks.ts";
import { formulaPattern, plainInlineText, plainText } from "#base/plain-text.ts";
import { systemRandom } from "#base/random.ts";
import { plainShortText } from "#base/short-text.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { definedTermsIn } from "#engines/prose/defined-terms.ts";
import { capitalized, statementsOf, teachingPartsOf } from "#engines/prose/statements.ts";
import { sharedCount, shareIn, termsOf } from "#engines/prose/wording.ts";
import { gapMark, optionsOf, questionsFromText } from "#slices/items/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { SlideKind } from "../content/slide.ts";
import { dedented } from "./briefs.ts";

type Passages = readonly IndexedPassage[];

/** What an audience can read while it listens. */
const slideSize = { points: 5, letters: 430, pointLetters: 220, codeLines: 16 };
const weakScore = 1.6;

export interface Point {
  readonly text: string;
  readonly score: number;
}

/** The sentences that say most about a topic, in their order. `shown` is text that shouldn't come again. */
export function keyPointsOf(passages: Passages, topic: string, shown = ""): Point[] {
  const wanted = termsOf(topic);
  const statements = passages.flatMap((passage) => statementsOf(passage)).filter(({ isRow }) => !isRow);
  const counts = Map.groupBy(
    statements.flatMap(({ text }) => [...termsOf(text)]),
    (term) => term,
  );
  const frequent = new Set([...counts].filter(([, same]) => same.length > 2).map(([term]) => term));
  const candidates = statements.flatMap((statement) => {
    const { markdown, isItem, standsAlone, opensParagraph } = statement;
    const [defined] = definedTermsIn(markdown);
    const whole =
      defined?.isMarked && defined.meaning
        ? plainInlineText(`${capitalized(defined.term)}: ${defined.meaning}.`)
        : statement.text;
    const text = whole.replaceAll(/ \([\p{L} ,.]{25,}\)/gu, "");
    const terms = termsOf(text);
    // A slide can't show TeX.
    const fits =
      text.length <= slideSize.pointLetters && !formulaPattern.test(markdown) && !shown.includes(text);
    if (!fits || text.endsWith(":") || !(isItem || (standsAlone && terms.size >= 3))) return [];
    const score =
      (defined === undefined ? 0 : 1 + 2 * Number(defined.isMarked)) +
      1.5 * shareIn(wanted, terms) +
      0.2 * Math.min(4, sharedCount(terms, frequent)) +
      0.7 * Number(opensParagraph || isItem) +
      Number(standsAlone) -
      0.7 * Number(terms.size < 5 || text.length > 160);
    return [{ text, score, terms }];
  });
  const chosen = new Set<(typeof candidates)[number]>();
  let letters = 0;
  for (const point of candidates.toSorted((a, b) => b.score - a.score)) {
    if (chosen.size === slideSize.points || letters + point.text.length / 2 > slideSize.letters) break;
    if (chosen.size >= 3 && point.score < weakScore) break;
    if ([...chosen].some(({ terms }) => shareIn(point.terms, terms) > 0.8)) continue;
    chosen.add(point);
    letters += point.text.length;
  }
  return candidates.filter((point) => chosen.has(point));
}

/** One point on each line. */
export function briefOf(points: readonly Point[]): string {
  return points.map(({ text }) => text).join("\n");
}

/** A numbered procedure, whole: a selection of its steps would be wrong. Empty if there is none. */
export function stepsIn(passages: Passages): string {
  const steps = passages
    .flatMap(teachingPartsOf)
    .filter(({ kind, markdown }) => kind === "item" && /^\d/.test(markdown));
  const isOneList = steps.every(({ markdown }, at) => Number.parseInt(markdown, 10) === at + 1);
  return isOneList && steps.length >= 3 && steps.length <= 8
    ? steps.map(({ text }) => text.replaceAll(/\s+/g, " ")).join("\n")
    : "";
}

/** Examples of code that fit on a slide. */
export function codeIn(passages: Passages): string[] {
  return (
    passages
      .flatMap(teachingPartsOf)
      .filter(({ kind }) => kind === "code")
      .map(({ markdown }) => markdown.split("\n").slice(1, -1))
      .filter(
        (lines) => lines.length >= 3 && lines.length <= slideSize.codeLines && /[=({;]/.test(lines.join()),
      )
      .map((lines) => dedented(lines.join("\n")))
      // A page break can cut an example short.
      .filter((code) => code.split(/[([{]/).length === code.split(/[)\]}]/).length)
  );
}

/** Tables, joined again if they run through several passages. */
export function tablesIn(passages: Passages): string[] {
  const rows = passages
    .flatMap(teachingPartsOf)
    .filter(({ kind, markdown }) => kind === "row" && !formulaPattern.test(markdown));
  const line = (row: string) =>
    `| ${cellsOf(row)
      .map((cell) => plainInlineText(cell).trim().replaceAll("|", "\\|"))
      .join(" | ")} |`;
  return [...Map.groupBy(rows, ({ head }) => head.split("\n")[0] ?? "")]
    .filter(([, own]) => own.length >= 2)
    .map(([head, own]) => [head, ...own.map(({ markdown }) => markdown)].map(line).join("\n"));
}

/** A question with options, and the passage that it's about. */
export async function quizIn(passages: Passages, signal: AbortSignal, shown = "") {
  const writing = { passages, asked: [], embedder: noEmbedder, random: systemRandom, signal };
  for await (const question of questionsFromText(writing)) {
    const text = plainText(question.text).replace(gapMark, "_____").replaceAll(/\s+/g, " ");
    if (question.distractors.length === 0 || shown.includes(text)) continue;
    const options = optionsOf(question, systemRandom).map(
      (each) => `${each === question.key ? "*" : "-"} ${plainShortText(each)}`,
    );
    return { brief: [text, ...options].join("\n"), passage: question.passage };
  }
  return null;
}

/** Briefs that could make a slide of this kind, the best first. */
export function briefsFor(kind: SlideKind, passages: Passages, topic: string, shown: string): string[] {
  if (kind === "code") return codeIn(passages);
  if (kind === "table" || kind === "chart") return tablesIn(passages);
  if (kind === "quote")
    return passages.flatMap((passage) =>
      statementsOf(passage)
        .filter(({ standsAlone }) => standsAlone)
        .map(({ quote }) => `${quote}\n— ${passage.title}`),
    );
  return kind === "cover" ? [] : [briefOf(keyPointsOf(passages, topic, shown))];
}
