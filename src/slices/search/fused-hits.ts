/** The hits of the search box: the tutor's ranking, plus phrases and unfinished words, minus what is too far off. */
import type { Embedder } from "#engines/embedder/port.ts";
import type { Hits, IndexHit, TextQuestion } from "#engines/text-index/port.ts";
import { searchTerms, tokensOf } from "#engines/text-index/ranking/terms.ts";
import { termsOf } from "#engines/text-index/words.ts";
import { type Ranked, rank, type SearchEngines } from "./rank.ts";

const rankedMax = 100;
/** What is found by meaning needs this share of the best score. */
const scoreShareMin = 0.45;

export async function fusedHits(
  engines: SearchEngines,
  question: Required<TextQuestion>,
): Promise<Hits & Pick<Ranked, "corrected">> {
  const { words, manner, sources } = question;
  const terms = termsOf(words);
  const complete =
    manner === "similar" ? [] : (await engines.textIndex.search({ ...question, manner: "all" })).hits;
  const literal = { hits: complete, match: "all", corrected: null } as const;
  if (manner === "all" || (manner === "search" && terms.some(({ isQuoted }) => isQuoted))) return literal;

  const isFound = complete.length > 0;
  const without = isFound ? (["typos"] as const) : [];
  const ranked = await rank(engines, {
    question: words,
    sources,
    limit: rankedMax,
    withBareTitles: true,
    without,
  });
  // The last word was found as the beginning of a longer one. It has no meaning yet.
  if (isFound && ranked.unknownTerms.length > 0) return literal;

  const cosineMin = await cosineMinOf(engines.embedder, ranked.corrected ?? words, ranked);
  const scoreMin = scoreShareMin * (ranked.entries[0]?.score ?? 0);
  const near = ranked.entries.filter(
    ({ score, hasWords, cosine }) =>
      (hasWords && !isFound) || (score >= scoreMin && (cosine ?? 0) >= cosineMin),
  );
  const scores = new Map(ranked.entries.map(({ entryId, score }) => [entryId, score]));
  // People who type one word want to see it. In a sentence, the meaning matters more.
  for (const { entryId } of complete) scores.set(entryId, (scores.get(entryId) ?? 0) + 1 / terms.length);
  const scoreOf = ({ entryId }: IndexHit) => scores.get(entryId) ?? 0;
  const hits = [...new Map([...complete, ...near].map((hit) => [hit.entryId, hit])).values()];
  return {
    hits: hits.sort((a, b) => scoreOf(b) - scoreOf(a)),
    match: isFound || terms.length === 0 ? "all" : "some",
    corrected: hits.length > 0 ? ranked.corrected : null,
  };
}

/**
 * The cosine from which a text is a result without sharing a word. Nonsense has a vector too, and something is always
 * near it. So if neither the school nor the model knows most of the words, a text must be much nearer.
 */
async function cosineMinOf(
  embedder: Embedder,
  words: string,
  { gate, idf, unknownTerms }: Ranked,
): Promise<number> {
  if (gate === null || idf.size === 0) return Number.POSITIVE_INFINITY;
  const isUnknown = (word: string) => searchTerms(word).some((term) => unknownTerms.includes(term));
  const unknown = [...new Set(tokensOf(words.toLowerCase()))].filter(isUnknown);
  const strange = unknown.length - ((await embedder.knownWords(unknown))?.length ?? 0);
  return strange > idf.size / 2 ? gate.answer + (1 - gate.answer) / 3 : gate.answer;
}
