/** Plans a lecture from materials: objectives, each concept with its example, a question and a summary. */
import { setImmediate } from "node:timers/promises";
import { withoutInjections } from "#engines/chat/untrusted.ts";
import { objectivesIn } from "#engines/prose/filler.ts";
import { spread } from "#engines/prose/focus.ts";
import { partsOf } from "#engines/prose/parts.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { OutlineEntry } from "../content/outline.ts";
import { type SlideKind, titleLengthMax } from "../content/slide.ts";
import { slideOfBrief } from "./briefs.ts";
import { briefOf, examplesIn, quizIn, stepsIn, tablesIn } from "./extracts.ts";
import { asBullet, keyPoints, type Point, room } from "./key-points.ts";
import { type Section, sectionsOf } from "./sections.ts";
import { clipped, passageIdOf, passagesPerSlideMax } from "./writer.ts";

interface Candidate {
  readonly entry: OutlineEntry;
  readonly points: readonly Point[];
  readonly score: number;
}

/** Shorter decks have no room for objectives and a summary, or for a question. */
const framedFrom = 5;
const quizFrom = 7;
const listMax = 6;
/** The first table ranks like a good concept, and each further one lower. */
const tableScore = 6.5;

/** Up to `count` entries. */
export async function outlineFromText(
  passages: readonly IndexedPassage[],
  count: number,
  signal: AbortSignal,
): Promise<OutlineEntry[]> {
  const bodyCount = count - 2 * Number(count >= framedFrom) - Number(count >= quizFrom);
  const sections = await sectionsOf(passages, bodyCount);
  const candidates: Candidate[] = [];
  for (const section of sections) {
    await setImmediate();
    signal.throwIfAborted();
    const concepts = conceptsIn(section, sections.length < 3);
    const tables = candidates.filter(({ entry }) => entry.kind === "table" || entry.kind === "chart").length;
    candidates.push(...concepts, ...tableIn(section, concepts, tableScore - (20 * tables) / count));
  }
  const best = new Set(candidates.toSorted((a, b) => b.score - a.score).slice(0, bodyCount));
  const body = candidates.filter((each) => best.has(each));
  const entries = body.map(({ entry }) => entry);
  if (body.length === 0 || count < framedFrom) return entries;
  const taught = new Set(entries.flatMap(({ passageIds }) => passageIds));
  const shown = sections.flatMap((each) => each.passages).filter((each) => taught.has(passageIdOf(each)));
  const quiz = count < quizFrom ? null : await quizIn(shown, signal);
  const question = quiz && entryOf("Check your understanding", [quiz.passage], "quiz", quiz.brief);
  return [...objectives(passages, shown, body), ...entries, ...(question ?? []), ...summary(body)];
}

/** The section's main concept with its example. Then what else it says, for a deck with room to spare. */
function conceptsIn({ title, passages }: Section, isAllThereIs: boolean): Candidate[] {
  const steps = passages.length <= 2 ? stepsIn(passages) : "";
  const [example] = steps === "" ? examplesIn(passages) : [];
  // What follows an example is about something else.
  const end = example === undefined ? passages.length : passages.indexOf(example.passage) + 1;
  const own = passages.slice(0, end);
  const points = keyPoints(own, title, { size: example ? room.withExample : room.alone });
  const ranked = points.map(({ score }) => score).sort((a, b) => b - a);
  // The best point counts most, so that a short definition beats a long digression.
  const score = ranked.reduce((sum, each, at) => sum + each / 3 ** at, example?.kind === "code" ? 1 : 0);
  // A single weak sentence doesn't make a slide.
  if (points.length < 2 && score < 4 && example?.kind !== "code" && !isAllThereIs) return [];
  const [entry] = entryOf(title, own, example?.kind ?? "bullets", steps || briefOf(points, example));
  if (entry === undefined) return [];
  const main = { entry, points, score };
  const rest = passages.slice(end);
  if (rest[0] !== undefined) {
    const heading = rest[0].heading.split(" › ").at(-1) || title;
    const next = conceptsIn(
      { title: heading === title ? `${title} (continued)` : heading, passages: rest },
      false,
    );
    return [main, ...next.map((each) => ({ ...each, score: 0.7 * each.score }))];
  }
  const more = steps === "" ? keyPoints(own, title, { shown: briefOf(points) }) : [];
  const continued = more.length < 3 ? [] : entryOf(`${title} (continued)`, own, "bullets", briefOf(more));
  return [main, ...continued.map((each) => ({ entry: each, points: [], score: score / 20 }))];
}

function tableIn({ title, passages }: Section, [concept]: readonly Candidate[], score: number): Candidate[] {
  const [table = ""] = tablesIn(passages);
  const named = (suffix: string) => (concept === undefined ? title : `${title}: ${suffix}`);
  return [
    ...entryOf(named("the numbers"), passages, "chart", table),
    ...entryOf(named("at a glance"), passages, "table", table),
  ]
    .slice(0, 1)
    .map((entry) => ({ entry, points: [], score: Math.min(score, concept?.score ?? score) - 0.1 }));
}

/** The authors' own objectives for the materials that the deck shows, one from each list first. Otherwise its topics. */
function objectives(
  passages: readonly IndexedPassage[],
  shown: readonly IndexedPassage[],
  body: readonly Candidate[],
): OutlineEntry[] {
  const chapterOf = ({ sourceId, heading }: IndexedPassage) => `${sourceId} ${heading.split(" › ")[0]}`;
  const chapters = new Set(shown.map(chapterOf));
  const lists = passages
    .filter((passage) => chapters.has(chapterOf(passage)))
    .map(({ markdown, heading }) => objectivesIn(partsOf(withoutInjections(markdown)), heading))
    .filter(({ length }) => length > 0);
  const each = Math.max(1, Math.floor(listMax / lists.length));
  const goals = spread(lists, listMax).flatMap((list) => list.slice(0, each).map(asBullet));
  if (goals.length > 1) return entryOf("Learning objectives", [], "bullets", goals.join("\n"));
  const topics = body.filter(({ points }) => points.length > 0).map(({ entry }) => entry.title);
  return topics.length > 1 ? entryOf("What you'll learn", [], "bullets", spread(topics, 8).join("\n")) : [];
}

/** The best point of each slide, or of those whose points are best. Points with a bold term come first. */
function summary(body: readonly Candidate[]): OutlineEntry[] {
  const hasTerm = ({ text }: Point) => Number(text.includes("**"));
  const best = (points: readonly Point[], count: number) =>
    points.toSorted((a, b) => hasTerm(b) - hasTerm(a) || b.score - a.score).slice(0, count);
  const leads = body.flatMap((each) => best(each.points, 1));
  const points = leads.filter((point) => best(leads, listMax).includes(point));
  const passages = points.map(({ passage }) => passage);
  return points.length > 1 ? entryOf("Summary", passages, "bullets", briefOf(points)) : [];
}

/** None if it wouldn't make a slide. */
function entryOf(
  title: string,
  passages: readonly IndexedPassage[],
  kind: SlideKind,
  brief: string,
): OutlineEntry[] {
  const { data } = OutlineEntry.safeParse({
    title: clipped(title, titleLengthMax),
    kind,
    brief,
    passageIds: passages.slice(0, passagesPerSlideMax).map(passageIdOf),
  });
  return data !== undefined && slideOfBrief(data) !== null ? [data] : [];
}
