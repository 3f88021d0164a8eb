/** Chooses the passages of an answer: the best one whole, and the next as far as there is room. */

import { ownHeading, type Part } from "#engines/text-analysis/parts.ts";
import { phrasesIn, termsOf } from "#engines/text-analysis/wording.ts";
import { isSlide } from "#shared/place-address.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { searchTerms } from "#slices/search/api.ts";
import { type AnswerOptions, canExplain, type Tools } from "../pipeline/tools.ts";
import type { Evidence } from "./evidence.ts";
import { type Excerpt, excerptsOf, shortened, termsIn, wordCount } from "./excerpts.ts";
import { askedNames } from "./question.ts";

/** The length of an answer in words: about a minute of reading. A passage with room for fewer than `least` words is left out. */
export const answerWords = { most: 290, least: 40 };
const shownMax = { passages: 4, slides: 3 };
const furtherMax = 2;
/** The share of the best score that a passage needs to be shown, or to be named as another place to look. */
const shareOfBest = { shown: 0.55, further: 0.45 };
export const summaryHeading = /\b(?:summary|key points|takeaways|conclusions?)[\s›]{0,3}$/i;
const example = /\b(?:examples?|for instance|suppose|imagine|e\.g|ex:|beispiel|ejemplo|exemple)/i;

/** Whether a part is an example, or introduces one. */
export const isExample = ({ kind, text }: Part) => kind === "code" || example.test(text);

/** The candidates for a question, best first. A comparison has a list for each side. */
export async function rank(evidence: Evidence, tools: Tools, options: AnswerOptions): Promise<Excerpt[][]> {
  const { question, retrieved, wish, isSameTopic, addition } = evidence;
  const wanted = { question: addition ?? question, idf: retrieved.idf, materialId: options.materialId };
  const all = excerptsOf(retrieved.passages, wanted);
  const [best] = all;
  if (best === undefined) return [];
  if (!isSameTopic && wish !== "example") {
    const sides = askedNames(question);
    if (sides.length < 2) return [all];
    const about = (name: string) =>
      excerptsOf(
        all.map(({ passage }) => passage),
        { ...wanted, question: `What is ${name}` },
      ).filter((each) => searchTerms(name).every((term) => termsIn(each).includes(term)));
    return [...sides.map((name) => bestFor(name, about(name), question)), all];
  }
  // A text names its topic once, so search can miss the example that follows.
  const { after } = await tools.neighborsOf(best.passage);
  const next = excerptsOf(after ? [{ ...after, score: best.passage.score }] : [], wanted);
  // The material that introduces a term has its simplest examples.
  const atHome = all.filter(({ passage }) => passage.sourceId === best.passage.sourceId);
  const close = all.filter(({ score }) => score >= shareOfBest.shown * best.score);
  const onTopic = [best, ...next, ...close, ...atHome];
  const { selectedText = "", history = [] } = options;
  const hasRead = phrasesIn(plainText([selectedText, ...history.map(({ answer }) => answer)].join("\n\n")));
  // A passage that the student has already read only counts as a repeat without a model, because a model needs the passage to explain it.
  const isRepeated = ({ key }: Excerpt) => hasRead(key.text) && !canExplain(tools, options);
  const chosen = followUps(onTopic, evidence, hasRead);
  return [
    chosen.map((each) => ({ ...(isRepeated(each) ? shortened(each, answerWords.least) : each), score: 1 })),
  ];
}

/** Search favors passages that name both sides of a comparison. One with a side as its heading explains that side. */
function bestFor(side: string, excerpts: readonly Excerpt[], question: string): Excerpt[] {
  const [own, asked] = [termsOf(side), termsOf(question)];
  const titled = excerpts.filter(({ passage }) => {
    const heading = termsOf(ownHeading(passage.heading));
    return own.isSubsetOf(heading) && heading.isSubsetOf(asked);
  });
  return [...titled, ...excerpts].slice(0, 1);
}

/** For "an example", "simpler" and "more": what the student hasn't read yet, or else the example that they overlooked. */
function followUps(
  onTopic: readonly Excerpt[],
  { wish }: Evidence,
  hasRead: (text: string) => boolean,
): Excerpt[] {
  const pointingAt = (isWanted: (part: Part, heading: string) => boolean) =>
    onTopic.flatMap((each) => {
      const key = [each.key, ...each.parts].find((part) => isWanted(part, each.passage.heading));
      return key === undefined ? [] : { ...each, key };
    });
  const unread = pointingAt(({ text }) => !hasRead(text));
  const examples = pointingAt((part, heading) => isExample(part) || example.test(heading));
  if (wish === "example") return [...examples, ...unread, ...onTopic];
  if (wish === "more") return unread;
  const summaries = unread.filter(({ passage }) => summaryHeading.test(passage.heading));
  return [...onTopic.slice(0, 1), ...(wish === "simpler" ? [...summaries, ...examples] : []), ...unread];
}

/** What to show, with the best of each list first, and other places to look. */
export function choose(ranked: readonly (readonly Excerpt[])[]): { quoted: Excerpt[]; further: Excerpt[] } {
  const within = (share: number) =>
    ranked.flatMap((list) => list.filter(({ score }) => score >= share * (list[0]?.score ?? 0)));
  const idOf = ({ passage }: Excerpt) => passage.id;
  const leading = distinct(
    ranked.flatMap((list) => list.slice(0, 1)),
    idOf,
  );
  // All slides take the same room, however many words they have.
  const sizeOf = ({ passage, parts }: Excerpt) =>
    isSlide(passage.place) ? Math.floor(answerWords.most / shownMax.slides) : wordCount(parts);
  const quoted: Excerpt[] = [];
  let room = answerWords.most;
  for (const [at, excerpt] of distinct([...leading, ...within(shareOfBest.shown)], idOf).entries()) {
    if (at >= leading.length && (quoted.length >= shownMax.passages || room < answerWords.least)) break;
    if (quoted.some(({ parts }) => parts.some(({ text }) => text === excerpt.key.text))) continue;
    const shown = shortened(excerpt, room / Math.max(1, leading.length - at));
    if (at >= leading.length && sizeOf(shown) > room) continue;
    quoted.push(shown);
    room -= sizeOf(shown);
  }
  const placeOf = ({ passage }: Excerpt) => `${passage.sourceId} ${passage.heading || passage.place}`;
  const places = distinct([...quoted, ...within(shareOfBest.further)], placeOf);
  return { quoted, further: places.filter((each) => !quoted.includes(each)).slice(0, furtherMax) };
}

/** The first item for each key. */
export function distinct<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((same) => same.slice(0, 1));
}
