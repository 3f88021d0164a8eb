/** Finds the source of each statement on a slide. */
import { setImmediate } from "node:timers/promises";
import { supportFor } from "#engines/text-analysis/support.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { Slide, type SlideSource, statementLengthMax } from "../content/slide.ts";
import { clipped } from "./writer.ts";

const sourcesMax = 20;

/** What a slide claims, one statement at a time. */
export function claimsOf({ bullets, columns, code, table, chart, quote, quiz }: Slide): string[] {
  return [
    ...[bullets, code, columns?.first, columns?.second].flatMap(
      (list) => list?.points.map(({ text }) => text) ?? [],
    ),
    ...(table?.rows.map(({ cells }) => cells.join(", ")) ?? []),
    ...(chart?.categories.map(
      (name, at) => `${name}: ${chart.series.map(({ values }) => values[at]).join(", ")}`,
    ) ?? []),
    ...[code, quote].flatMap((body) => body?.text ?? []),
    ...(quiz ? [`${quiz.question} ${quiz.options[quiz.answer]}`] : []),
  ];
}

/** The slide with its sources, and the claims that have none. */
export async function withSources(
  slide: Slide,
  passages: readonly IndexedPassage[],
): Promise<{ slide: Slide; unsupported: string[] }> {
  const sources: SlideSource[] = [];
  const unsupported: string[] = [];
  for (const claim of claimsOf(slide)) {
    await setImmediate();
    const isOneThing = claim === slide.code?.text || !(slide.bullets ?? slide.columns ?? slide.code);
    const found = supportFor(plainShortText(claim), passages, slide.quote ? "quoted" : "reworded");
    if (found === null) unsupported.push(claim);
    else if (!isOneThing || sources.every(({ place }) => place !== found.passage.place)) {
      const { sourceId: materialId, title, place } = found.passage;
      const statement = isOneThing ? "" : clipped(plainShortText(claim), statementLengthMax);
      sources.push({
        statement,
        materialId,
        title: clipped(title, 300),
        place,
        quote: clipped(found.quote, 400),
      });
    }
  }
  return {
    slide: Slide.safeParse({ ...slide, sources: sources.slice(0, sourcesMax) }).data ?? slide,
    unsupported,
  };
}
