/** Wrong options are other key terms: of the same kind as the answer, near in meaning, and never a synonym. */

import { cosine, type Embedder } from "#engines/embedder/port.ts";
import { isLikely } from "#engines/guide/key-terms.ts";
import { hasKey, termKey } from "#engines/guide/usage.ts";
import { sharedCount, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import type { Fact } from "./facts.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** From this cosine, two terms without a common word are taken for synonyms. */
const synonymCosine = 0.75;
/** Only the nearest in the text are compared by meaning. */
const comparedMax = 30;
/** Enough for a round in which no wrong option comes twice. */
const rivalsMax = 12;

/** Returns a function that finds the rivals of a fact, the most plausible first. */
export function rivalsAmong(facts: readonly Fact[], vocabulary: Vocabulary, embedder: Embedder) {
  const byAnswer = Map.groupBy(
    facts.toSorted(
      (a, b) => Number(b.term.isCertain) - Number(a.term.isCertain) || b.term.score - a.term.score,
    ),
    ({ answer }) => termKey(answer),
  );
  const byKind = Map.groupBy(
    [...byAnswer.values()].flatMap((same) => same.slice(0, 1)),
    ({ kind }) => kind,
  );
  const vectors = new Map<string, Float32Array | undefined>();

  function nearness(one: Fact, other: Fact): number {
    const [a, b] = [vectors.get(one.answer), vectors.get(other.answer)];
    return a && b ? cosine(a, b) : 0;
  }

  function couldBeSame(one: Fact, other: Fact): boolean {
    if (one.sentence === other.sentence || one.term.alias === other.answer || other.term.alias === one.answer)
      return true;
    if (one.kind === "symbol") return one.answer === other.answer;
    if (one.kind === "call") return calledIn(one) === calledIn(other);
    const [a, b] = [stemsOf(one), stemsOf(other)];
    const shared = sharedCount(a, b);
    return (
      // A while loop is also a loop.
      shared === Math.min(a.size, b.size) ||
      (shared === 0 && (nearness(one, other) >= synonymCosine || meansMuchTheSame(one, other))) ||
      isShortFor(one, other) ||
      isShortFor(other, one) ||
      vocabulary.areAliases(one.answer, other.answer)
    );
  }

  return async (fact: Fact): Promise<Fact[]> => {
    const sentence = termKey(fact.sentence);
    const distance = (other: Fact) => Math.abs(other.position - fact.position) / comparedMax;
    const near = (byKind.get(fact.kind) ?? [])
      .filter((other) => mayBeOption(other, fact))
      .toSorted((a, b) => distance(a) - distance(b))
      .slice(0, comparedMax)
      .filter(({ answer }) => !hasKey(sentence, termKey(answer)))
      .filter(
        ({ answer }) =>
          !vocabulary.isKindOf(fact.answer, answer) && !vocabulary.isKindOf(answer, fact.answer),
      );
    const missing = [fact, ...near].map(({ answer }) => answer).filter((answer) => !vectors.has(answer));
    const embedded = missing.length === 0 ? [] : await embedder.embed(missing.map(plainInlineText), "index");
    for (const [at, answer] of missing.entries()) vectors.set(answer, embedded?.[at]);
    const clues = termsOf(fact.sentence.toLowerCase().replace(fact.answer.toLowerCase(), ""));
    const isEchoed = (each: Fact) => sharedCount(stemsOf(each), clues) > 0;
    const fit = (other: Fact) =>
      2 * nearness(fact, other) -
      0.6 * distance(other) +
      0.4 * Number(lastWordOf(other) === lastWordOf(fact)) +
      0.3 * Number(Math.abs(other.answer.length - fact.answer.length) < 6) +
      // If the sentence has a word of the answer, it should have one of a wrong option too.
      Number(isEchoed(fact) && isEchoed(other)) +
      2 * Number(other.term.isCertain) +
      0.3 * Number(other.term.passage.sourceId === fact.term.passage.sourceId);
    const rivals: Fact[] = [];
    const scored = near.map((other) => ({ other, score: fit(other) }));
    for (const { other } of scored.sort((a, b) => b.score - a.score))
      if (rivals.length < rivalsMax && ![fact, ...rivals].some((each) => couldBeSame(each, other)))
        rivals.push(other);
    return rivals;
  };
}

/**
 * Whether a term may be a wrong option. A question about a term that was detected with certainty only gets such terms. Other
 * questions are drafts that a person reviews. Even there, an entry can be a label such as "Proof",
 * so it's only offered among entries.
 */
function mayBeOption({ term }: Fact, { term: asked }: Fact): boolean {
  if (term.isCertain || asked.isCertain) return term.isCertain;
  return term.sign === asked.sign || (isLikely(term) && term.sign !== "entry");
}

/** "Loss of memory" and "loss of memory through disease" would both fit either term. */
function meansMuchTheSame(one: Fact, other: Fact): boolean {
  const [a, b] = [termsOf(one.term.meaning ?? ""), termsOf(other.term.meaning ?? "")];
  return sharedCount(a, b) > 0.75 * Math.min(a.size, b.size);
}

const stemsOf = ({ answer }: Fact) => termsOf(answer);
const calledIn = ({ answer }: Fact) => /\b(\w+)\(/.exec(answer)?.[1];
const lastWordOf = ({ answer }: Fact) => wordsOf(answer).at(-1)?.replace(/s$/, "");
/** Whether an answer abbreviates a longer one: by its initials, like "OOP", or by its beginning, like "dict". */
const isShortFor = ({ answer }: Fact, long: Fact) =>
  answer === initialsOf(long) || long.answer.startsWith(answer);
const initialsOf = ({ answer }: Fact) =>
  wordsOf(answer)
    .map((word) => word.charAt(0).toUpperCase())
    .join("");
