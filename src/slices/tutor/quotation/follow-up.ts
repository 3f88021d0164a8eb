/**
 * The passages of the last reply, and the ones around them, are the context of the next message. It goes by what search
 * finds, not by grammar, so it works in any language.
 */

import { ownHeading } from "#engines/text-analysis/parts.ts";
import { matchingWords, type Passage } from "#slices/search/api.ts";
import { hasQuote } from "../pipeline/citations.ts";
import type { Tools, Turn } from "../pipeline/tools.ts";
import type { Found } from "./context.ts";
import { gate } from "./gate.ts";

/** A book of about 1,000 pages. */
const passagesMax = 3_000;
/** What is left of a passage's closeness with each step: to the next or previous passage, or to the reply's next source. */
const decay = { after: 0.85, before: 0.6, source: 0.7 };
const closenessMin = 0.3;
/** How many passages count as the best ones: as many as a reply can show slides. */
const bestMax = 3;
/** Counts of a message's words, without stop words: too few for a topic, too many for a pronoun to matter, and too many for a follow-up. */
const words = { vague: 1, withPronounMax: 4, most: 6 };
/** The score that a passage near the last reply needs for the message alone. The best in the course has about 1. */
const nearbyScoreMin = 0.6;
/** Stop words say less about the answer, and what the student has just read is less likely to be it. */
const weights = { stopWords: 0.5, shown: -0.25 };

/** The passages of a material that the student may read. Pass the ones that are used to `noteSources`. */
export const wholeMaterial = (materialId: string, tools: Tools) => tools.browse(materialId, passagesMax);

/** The passages that a reply showed and their surroundings, as they are now. The score is the closeness, up to 1. */
export async function surroundingsOf(turn: Turn | undefined, tools: Tools): Promise<Passage[]> {
  const shown = turn?.citations?.filter(({ role }) => role === "source").slice(0, bestMax) ?? [];
  const materials = await Array.fromAsync(new Set(shown.map(({ sourceId }) => sourceId)), (id) =>
    wholeMaterial(id, tools),
  );
  const near = materials.flatMap((passages) => {
    const positions = shown.map(({ sourceId, place, quote }) =>
      passages.findIndex(
        (each) => each.sourceId === sourceId && each.place === place && hasQuote(each, quote),
      ),
    );
    const closenessAt = (at: number) =>
      positions.map((position, rank) =>
        position < 0
          ? 0
          : decay.source ** rank * (at < position ? decay.before : decay.after) ** Math.abs(at - position),
      );
    return passages.map((passage, at) => ({ ...passage, score: Math.max(...closenessAt(at)) }));
  });
  return near.filter(({ score }) => score >= closenessMin);
}

export interface Candidate {
  /** What was found for the message without any context. */
  readonly alone: Found;
  readonly surroundings: readonly Passage[];
  /** Whether it's known to refer back, as with "it" in English. */
  readonly isDependent: boolean;
}

/** Whether a message goes on from the last reply. If not, it has a topic of its own. */
export function isFollowUp({ alone, surroundings, isDependent }: Candidate): boolean {
  const { question, retrieved } = alone;
  const count = wordsSharedWith(question, alone);
  if (count === 0 || (isDependent && count <= words.withPronounMax)) return true;
  const headings = retrieved.passages
    .slice(0, bestMax)
    .map(({ heading, title }) => ownHeading(heading) || title);
  const inHeading = Math.max(0, ...headings.map((heading) => wordsSharedWith(heading, alone)));
  if (count > words.most || inHeading > words.vague) return false;
  if (count <= words.vague && inHeading === 0) return true;
  return surroundings.some(
    (passage) =>
      scoreIn(retrieved.passages, passage) >= nearbyScoreMin &&
      wordsSharedWith(`${passage.heading}\n${passage.text}`, alone) > 0,
  );
}

/** Ranks by the message alone, by the message `together` with its topic, and by the closeness to the `last` reply. */
export function rankFollowUp(
  { alone, surroundings, isDependent }: Candidate,
  together: Found,
  last: Turn | undefined,
): Passage[] {
  const [own, both] = [alone.retrieved.passages, together.retrieved.passages];
  const hasWords = wordsSharedWith(alone.question, alone) > 0;
  const shown = new Set(last?.citations?.map(({ readOn }) => readOn?.passageId));
  const ranked = rankBy(
    [...surroundings, ...own, ...both],
    (passage) =>
      (hasWords ? 1 : weights.stopWords) * scoreIn(own, passage) +
      scoreIn(both, passage) +
      scoreIn(surroundings, passage) +
      (shown.has(passage.id) ? weights.shown : 0),
  );
  if (!hasWords || isDependent || gate(alone.retrieved, alone.question) !== "answer") return ranked;
  // It may be a new topic after all, so the best passage for that gets a place too.
  const floor = ranked[bestMax - 2]?.score ?? 0;
  return rankBy(ranked, ({ id, score }) => (id === own[0]?.id ? Math.max(score, floor) : score));
}

/** Ranks by the topic and by the closeness to the last reply, for a message such as "An example, please". */
export function rankSameTopic(
  { retrieved: { passages } }: Found,
  surroundings: readonly Passage[],
): Passage[] {
  return rankBy(
    [...surroundings, ...passages],
    (each) => scoreIn(passages, each) + scoreIn(surroundings, each),
  );
}

/** Each passage once. The best comes first and has the score 1, as in a search. */
function rankBy(passages: readonly Passage[], scoreOf: (passage: Passage) => number): Passage[] {
  const byId = new Map(passages.map((passage) => [passage.id, { ...passage, score: scoreOf(passage) }]));
  const ranked = [...byId.values()].sort((one, other) => other.score - one.score);
  return ranked.map((passage) => ({ ...passage, score: passage.score / (ranked[0]?.score || 1) }));
}

const scoreIn = (passages: readonly Passage[], { id }: Passage) =>
  passages.find((each) => each.id === id)?.score ?? 0;

/** How many words of the message a text has, without stop words. */
function wordsSharedWith(text: string, { question, retrieved }: Found): number {
  return matchingWords(question, text, retrieved.language).length;
}
