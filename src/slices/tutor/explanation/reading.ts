/** How much of the course a strong model reads: as much as its window holds, up to a whole lecture. */

import type { ChatImage } from "#engines/language-models/port.ts";
import { isSlide } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Tools } from "../pipeline/tools.ts";
import { distinct } from "../quotation/choose.ts";
import { type Excerpt, excerptOf } from "../quotation/excerpts.ts";
import type { Answering } from "./answering.ts";

/** The least fits a window of 4,096 tokens. The most is a long lecture: more would cost every question time and money. */
const characters = { least: 8_500, most: 48_000 };
/** With formulas and in other languages, this fills about half of a window. The rest is for the conversation and the reply. */
const charactersPerWindowToken = 1.5;
/** Of the room, for the section around one passage. */
const sectionShare = 0.4;
/** These many of the best passages get their room first. */
const leadingMax = 5;
/** A picture takes about as much of the window as 1,000 words. */
const pictures = { most: 3, windowTokensEach: 8_000 };

export interface Reading {
  /** Empty if the question isn't about the course. */
  readonly excerpts: readonly Excerpt[];
  /** How many of them, from the start, are a whole lecture. */
  readonly lectureLength?: number;
}

const unique = (passages: readonly Passage[]) => distinct(passages, ({ id }) => id);
const sizeOf = (passages: readonly Passage[]) =>
  passages.reduce(
    (sum, { title, heading, markdown }) => sum + title.length + heading.length + markdown.length,
    0,
  );

/**
 * The lecture with the best passage, or else the sections around the best two, and then the other passages that fit. A
 * lecture comes first and in order, so that a provider can reuse it for the next question about it.
 */
export async function readingFor(
  ranked: readonly Passage[],
  question: string,
  { model, tools }: Answering,
): Promise<Reading> {
  const wanted = model.chat.contextTokens * charactersPerWindowToken;
  const room = Math.min(characters.most, Math.max(characters.least, wanted));
  const best = unique(ranked);
  const leading = best.slice(0, leadingMax);
  const lecture = best[0] ? unique(await tools.passagesOf(best[0].sourceId)) : [];
  const isWhole =
    lecture.some(({ id }) => id === best[0]?.id) && sizeOf(unique([...leading, ...lecture])) <= room;
  const around = (passage: Passage) => sectionAround(passage, sectionShare * room, tools);
  const first = isWhole ? lecture : (await Promise.all(best.slice(0, 2).map(around))).flat();
  const taken = new Set<string>();
  let left = room;
  for (const passage of unique([...leading, ...first, ...best])) {
    if (sizeOf([passage]) > left) continue;
    taken.add(passage.id);
    left -= sizeOf([passage]);
  }
  const excerpts = unique([...first, ...best])
    .filter(({ id }) => taken.has(id))
    .flatMap((each) => excerptOf(each, { question }) ?? []);
  const inLecture = excerpts.filter(({ passage }) => isWhole && lecture.some(({ id }) => id === passage.id));
  return { excerpts, lectureLength: inLecture.length };
}

/** The passages under the same heading. Each slide has a heading of its own, so the next passage always counts. */
async function sectionAround(passage: Passage, room: number, tools: Tools): Promise<Passage[]> {
  const section = [passage];
  for (const side of ["after", "before"] as const)
    for (let edge = passage; ; ) {
      const next = (await tools.neighborsOf(edge))[side];
      if (!next || section.some(({ id }) => id === next.id) || sizeOf([...section, next]) > room) break;
      if (next.heading !== passage.heading && (side === "before" || edge !== passage)) break;
      section.splice(side === "after" ? section.length : 0, 0, next);
      edge = next;
    }
  return section;
}

/** For a model that can see: the pictures of the slides that the student was shown, each with its position in `excerpts`. */
export async function picturesFor(
  shown: readonly Excerpt[],
  excerpts: readonly Excerpt[],
  { model: { chat }, tools }: Answering,
): Promise<{ readonly at: number; readonly image: ChatImage }[]> {
  if (!chat.seesSlides) return [];
  const count = Math.min(pictures.most, Math.floor(chat.contextTokens / pictures.windowTokensEach));
  const positionOf = ({ id }: Passage) => excerpts.findIndex(({ passage }) => passage.id === id);
  const slides = shown
    .map(({ passage }) => passage)
    .filter((passage) => isSlide(passage.place) && positionOf(passage) >= 0)
    .slice(0, count);
  const images = slides.length === 0 ? [] : await tools.picturesOf?.(slides);
  return slides.flatMap((slide, at) => (images?.[at] ? { at: positionOf(slide), image: images[at] } : []));
}
