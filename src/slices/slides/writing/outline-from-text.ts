/** Plans a lecture from materials: objectives, each concept with its example and figure, a question and a summary. */

import { setImmediate } from "node:timers/promises";
import { type Topic, topicsOf } from "#engines/guide/topics.ts";
import { spread } from "#engines/text-analysis/focus.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { entryOf, figureEntry } from "./entries.ts";
import { briefOf, examplesIn, quizIn, stepsIn, tablesIn } from "./extracts.ts";
import { figuresIn, needsFigure } from "./figures.ts";
import { asBullet, keyPoints, type Point, room } from "./key-points.ts";
import { deckSections, type Section } from "./sections.ts";
import type { Writer } from "./writer.ts";

/** The slides between the objectives and the question, the sections that they teach, and their summary. */
export interface Lecture {
  readonly entries: readonly OutlineEntry[];
  readonly taught: readonly Section[];
  readonly summary: readonly OutlineEntry[];
}

/** Plans up to `count` slides. */
export type Planner = (sections: readonly Section[], count: number, signal: AbortSignal) => Promise<Lecture>;

interface Candidate {
  readonly entry: OutlineEntry;
  readonly section: Section;
  readonly points: readonly Point[];
  readonly score: number;
}

/** Shorter decks have no room for objectives and a summary, or for a question. */
const framedFrom = 5;
const quizFrom = 7;
const listMax = 6;
/** Each further slide of the same topic, and each further figure or table, counts this much less. */
const repeatFactor = 0.85;

/** Up to `count` entries. */
export async function outlineFromText(
  writer: Writer,
  count: number,
  plan: Planner = planByScore,
): Promise<OutlineEntry[]> {
  const bodyCount = count - 2 * Number(count >= framedFrom) - Number(count >= quizFrom);
  const found = await topicsOf(writer.passages);
  const topics = writer.review?.topics(found) ?? found;
  const sections = await deckSections(writer, topics, bodyCount);
  if (sections.length === 0) return [];
  const { entries, taught, summary } = await plan(sections, bodyCount, writer.signal);
  if (entries.length === 0 || count < framedFrom) return [...entries];
  const quiz =
    count < quizFrom ? null : await quizIn({ ...writer, passages: taught.flatMap((each) => each.passages) });
  const question = quiz && entryOf("Check your understanding", [quiz.passage], "quiz", quiz.brief);
  return [...objectives(topics, taught), ...entries, ...(question ?? []), ...summary];
}

async function planByScore(
  sections: readonly Section[],
  count: number,
  signal: AbortSignal,
): Promise<Lecture> {
  const candidates: Candidate[] = [];
  for (const section of sections) {
    await setImmediate();
    signal.throwIfAborted();
    const concepts = conceptsIn(section, sections.length < 3);
    candidates.push(...concepts, ...exhibitsIn(section, concepts[0]));
  }
  const chosen = bestOf(candidates, count);
  const body = candidates.filter((each) => chosen.has(each));
  return {
    entries: body.map(({ entry }) => entry),
    taught: [...new Set(body.map(({ section }) => section))],
    summary: summaryOf(body),
  };
}

/** Topics take turns. A figure, a table or a second slide only comes with its section's first slide. */
function bestOf(candidates: readonly Candidate[], count: number): Set<Candidate> {
  const firstOf = new Map(candidates.toReversed().map((each) => [each.section, each]));
  const chosen = new Set<Candidate>();
  const repeats = new Map<string, number>();
  const groupOf = ({ points, section, entry }: Candidate) => (points.length > 0 ? section.topic : entry.kind);
  const worthOf = (each: Candidate) => each.score * repeatFactor ** (repeats.get(groupOf(each)) ?? 0);
  while (chosen.size < Math.min(count, candidates.length)) {
    const best = candidates
      .filter((each) => {
        const first = firstOf.get(each.section) ?? each;
        return !chosen.has(each) && (first === each || chosen.has(first));
      })
      .reduce((one, other) => (worthOf(other) > worthOf(one) ? other : one));
    chosen.add(best);
    repeats.set(groupOf(best), (repeats.get(groupOf(best)) ?? 0) + 1);
  }
  return chosen;
}

/** The best point counts most, so that a short definition beats a long digression. */
function scoreOf(points: readonly Point[]): number {
  const ranked = points.map(({ score }) => score).sort((a, b) => b - a);
  return ranked.reduce((sum, each, at) => sum + each / 3 ** at, 0);
}

/** The section's main points with their example. Then its steps or what else it says, for a deck with room to spare. */
function conceptsIn(section: Section, isAllThereIs: boolean): Candidate[] {
  const { title, passages } = section;
  const [code] = examplesIn(passages);
  const points = keyPoints(section, { size: code ? room.withExample : room.alone });
  const [example] = points.length <= room.withExample.points ? examplesIn(passages, points) : [];
  const score = scoreOf(points) + Number(code !== undefined);
  const slide = (
    name: string,
    own: readonly Point[],
    brief: string,
    worth: number,
    kind: OutlineEntry["kind"] = "bullets",
  ) => {
    const cited = [...own, ...(example ? [example] : [])].map(({ passage }) => passage);
    return entryOf(name, [...cited, ...passages], kind, brief).map((entry) => ({
      entry,
      section,
      points: own,
      score: worth,
    }));
  };
  const steps = stepsIn(passages);
  if (steps !== "" && code === undefined && !needsFigure(steps, passages)) {
    const lead = points
      .filter(({ quote }) => !plainShortText(steps).includes(quote))
      .sort((a, b) => b.score - a.score)
      .slice(0, 1);
    return slide(
      title,
      lead,
      briefOf([...lead, { text: steps.replaceAll(/^/gm, "  ".repeat(lead.length)) }]),
      score,
    );
  }
  // A single weak sentence doesn't make a slide.
  if (points.length < 2 && score < 4 && code === undefined && !isAllThereIs) return [];
  const more = keyPoints(section, { shown: briefOf(points) });
  return [
    ...slide(title, points, briefOf(points, example), score, example?.kind),
    ...(more.length < 3 ? [] : slide(`${title} (continued)`, more, briefOf(more), 0.7 * scoreOf(more))),
  ];
}

/** Its first figure and its first table. They're worth about as much as the concept that they show. */
function exhibitsIn(section: Section, concept: Candidate | undefined): Candidate[] {
  const { title, passages } = section;
  const [table = ""] = tablesIn(passages);
  const named = (suffix: string) => (concept === undefined ? title : `${title}: ${suffix}`);
  const tables = [
    ...entryOf(named("the numbers"), passages, "chart", table),
    ...entryOf(named("at a glance"), passages, "table", table),
  ];
  const figures = figuresIn(passages).flatMap((figure) => figureEntry(title, figure));
  const score = concept?.score ?? 4;
  return [
    ...figures.slice(0, 1).map((entry) => ({ entry, section, points: [], score: 1.2 * score })),
    ...tables.slice(0, 1).map((entry) => ({ entry, section, points: [], score: 0.9 * score })),
  ];
}

/** The authors' own objectives for the topics that the deck teaches. Otherwise its sections, or their topics if they're many. */
function objectives(topics: readonly Topic[], taught: readonly Section[]): OutlineEntry[] {
  const names = new Set(taught.map(({ topic }) => topic));
  const goals = topics
    .flatMap((topic) => (names.has(topic.name) ? topic.objectives : []))
    .map(({ text }) => asBullet(text));
  if (goals.length > 1)
    return entryOf("Learning objectives", [], "bullets", spread(goals, listMax).join("\n"));
  const titles = taught.length > listMax && names.size > 2 ? [...names] : taught.map(({ title }) => title);
  return titles.length > 1 ? entryOf("What you'll learn", [], "bullets", spread(titles, 8).join("\n")) : [];
}

/**
 * The summary has the best point of each section. A point from the author's own summary that no slide has made yet gets a bonus,
 * because it isn't a repeat.
 */
function summaryOf(body: readonly Candidate[]): OutlineEntry[] {
  const best = (points: readonly Point[], count: number) =>
    points.toSorted((a, b) => b.score - a.score).slice(0, count);
  const leads = [...Map.groupBy(body, ({ section }) => section)].flatMap(([section, slides]) => {
    const said = slides.flatMap(({ points }) => points);
    const unsaid = keyPoints({ ...section, passages: [] }, { shown: briefOf(said) });
    return best([...unsaid.map((point) => ({ ...point, score: point.score + 1 })), ...said], 1);
  });
  const points = leads.filter((point) => best(leads, listMax).includes(point));
  return points.length > 1
    ? entryOf(
        "Summary",
        points.map(({ passage }) => passage),
        "bullets",
        briefOf(points),
      )
    : [];
}
