/** An outline without a chat model: the headings of the materials, with their key sentences, code and tables. */
import { setImmediate } from "node:timers/promises";
import { OutlineEntry } from "../content/outline.ts";
import { type SlideKind, titleLengthMax } from "../content/slide.ts";
import { slideOfBrief } from "./briefs.ts";
import { briefOf, codeIn, keyPointsOf, quizIn, stepsIn, tablesIn } from "./extracts.ts";
import type { Section } from "./sections.ts";
import { clipped, passageIdOf } from "./writer.ts";

/** Shorter decks have no room for a question. */
const quizFrom = 5;
/** The first slide with code or a table ranks like good bullets, and each further one lower. */
const exampleScore = 8;

/** Up to `count` entries. */
export async function outlineFromText(
  sections: readonly Section[],
  count: number,
  signal: AbortSignal,
): Promise<OutlineEntry[]> {
  const quiz =
    count < quizFrom
      ? null
      : await quizIn(
          sections.flatMap(({ passages }) => passages),
          signal,
        );
  const ending =
    quiz === null
      ? []
      : entryOf({ title: "Check your understanding", passages: [quiz.passage] }, "quiz", quiz.brief);
  const candidates: { entry: OutlineEntry; score: number }[] = [];
  for (const section of sections) {
    await setImmediate();
    signal.throwIfAborted();
    const { title, passages } = section;
    const points = keyPointsOf(passages, title);
    const score = points.reduce((sum, point) => sum + point.score, 0);
    const steps = passages.length <= 2 ? stepsIn(passages) : "";
    const bullets = entryOf(section, "bullets", steps || briefOf(points));
    // A single weak sentence doesn't make a slide.
    if (points.length > 1 || score >= 4 || sections.length < 3)
      candidates.push(...bullets.map((entry) => ({ entry, score })));
    const more = keyPointsOf(passages, title, briefOf(points));
    // Only where the deck has room to spare.
    if (more.length >= 3 && steps === "")
      for (const entry of entryOf({ passages, title: `${title} (continued)` }, "bullets", briefOf(more)))
        candidates.push({ entry, score: score / 20 });
    const named = (suffix: string) => ({
      passages,
      title: points.length === 0 ? title : `${title}: ${suffix}`,
    });
    const [table = ""] = tablesIn(passages);
    const examples = [
      ...[
        ...entryOf(named("the numbers"), "chart", table),
        ...entryOf(named("at a glance"), "table", table),
      ].slice(0, 1),
      ...entryOf(named("example"), "code", codeIn(passages)[0] ?? ""),
    ];
    for (const entry of examples) {
      const before = candidates.filter((each) => each.entry.kind === entry.kind).length;
      candidates.push({
        entry,
        score: Math.min(score || exampleScore, exampleScore - (20 * before) / count) - 0.1,
      });
    }
  }
  const best = new Set(candidates.toSorted((a, b) => b.score - a.score).slice(0, count - ending.length));
  return [...candidates.filter((each) => best.has(each)).map(({ entry }) => entry), ...ending];
}

/** None if it wouldn't make a slide. */
function entryOf({ title, passages }: Section, kind: SlideKind, brief: string): OutlineEntry[] {
  const { data } = OutlineEntry.safeParse({
    title: clipped(title, titleLengthMax),
    kind,
    brief,
    passageIds: passages.map(passageIdOf),
  });
  return data !== undefined && slideOfBrief(data) !== null ? [data] : [];
}
