/** Narrows long materials down to what someone asked for. */
import { setImmediate } from "node:timers/promises";
import { readPlace } from "#shared/place-address.ts";
import { type Prose, teachingPartsOf } from "./statements.ts";
import { shareIn, termsOf } from "./wording.ts";

interface Placed extends Prose {
  readonly title: string;
  readonly place: string;
}

const pageRange = /(?:^|\b(?:pages?|pp?\.|slides) ?)(\d{1,5})(?: ?(?:[-–]|to) ?(\d{1,5})|$)/i;
const chapterNumber = /^(?:chapter|ch\.?) ?(\d{1,3})$/i;
const wrapping = /\b(?:chapters?|sections?|questions?|slides?|lectures?|only)\b/gi;

/**
 * The passages on some pages ("pages 12-30") or about topics ("loops, lists"), in their order. A chapter with that name
 * wins over a heading elsewhere, and that over a mention. Without a topic, all of them.
 */
export async function focusOn<One extends Placed>(passages: readonly One[], topic: string): Promise<One[]> {
  const [, from, to = from] = pageRange.exec(topic.trim()) ?? [];
  if (from !== undefined)
    return passages.filter(({ place }) => {
      const { kind, number = 0 } = readPlace(place) ?? {};
      return (kind === "page" || kind === "slide") && number >= Number(from) && number <= Number(to);
    });
  const [, chapterWanted] = chapterNumber.exec(topic.trim()) ?? [];
  if (chapterWanted !== undefined) return inChapter(passages, Number(chapterWanted));
  const topics = topic
    .replaceAll(wrapping, "")
    .split(/[,;]| and /)
    .map(termsOf)
    .filter(({ size }) => size > 0);
  if (topics.length === 0) return [...passages];
  const levels: number[][] = [];
  for (const passage of passages) {
    await setImmediate();
    const { title, heading } = passage;
    const [chapter = ""] = heading.split(/ › |: /);
    const places = [...[chapter, heading, title].map(termsOf), taughtTermsOf(passage)];
    levels.push(topics.map((terms) => places.findIndex((place) => shareIn(terms, place) > 0.6)));
  }
  const best = topics.map((_, at) =>
    Math.min(...levels.map((each) => each[at] ?? -1).filter((level) => level >= 0)),
  );
  return passages.filter((_, at) => levels[at]?.some((level, which) => level === best[which]));
}

/**
 * The passages of the chapter with this number, by heading or title. A number elsewhere, as in "Step 5" or "3.5", isn't the
 * chapter, and counting chapters would be a guess.
 */
function inChapter<One extends Placed>(passages: readonly One[], number: number): One[] {
  const named = new RegExp(`(?:^|\\b(?:chapter|ch\\.?)[ _-]?)0*${number}(?!\\d)|› ${number}\\.\\d`, "i");
  const byHeading = passages.filter(({ heading }) => named.test(heading));
  return byHeading.length > 0 ? byHeading : passages.filter(({ title }) => named.test(title));
}

/** The terms of a passage, without those of its exercises. */
export function taughtTermsOf(passage: Prose): Set<string> {
  return new Set(teachingPartsOf(passage).flatMap(({ terms }) => terms));
}

/** Up to `count` of them, evenly from the first to the last. */
export function spread<One>(all: readonly One[], count: number): One[] {
  const share = count / all.length;
  return all.filter((_, at) => Math.round((at + 1) * share) > Math.round(at * share));
}
