/** How close things are to a topic, by the vectors that the index already has. For recommendations. */
import type { AllowedSource, Source } from "#engines/text-index/port.ts";
import { allowedOf, readableOf, type Search } from "./access.ts";
import { rank, type SearchEngines } from "./rank.ts";

const entriesMax = 200;
/** Shared words say less than a shared meaning. */
const wordsOnlyShare = 0.4;

/** Those of `sources` that the person may read now, with the versions of text that they would see. */
export async function allowedSources(search: Search, sources: readonly Source[]): Promise<AllowedSource[]> {
  return allowedOf(await search.read((database) => readableOf(database, search, sources)), undefined);
}

/**
 * From 0 to 1 by id, for the closest passage of each source. Those that have nothing to do with the text are left
 * out. Without a model, it goes by words. It checks no access.
 */
export async function similarSources(
  engines: SearchEngines,
  text: string,
  sources: readonly AllowedSource[],
): Promise<Map<string, number>> {
  const asked = { question: text, sources, limit: entriesMax, without: ["typos" as const] };
  const { entries, gate } = await rank(engines, { ...asked, withBareTitles: true });
  const similar = new Map<string, number>();
  for (const { sourceId, cosine, score, hasWords } of entries) {
    const byWords = hasWords ? wordsOnlyShare * Math.min(1, score) : 0;
    const similarity =
      cosine === null || gate === null ? byWords : (cosine - gate.closest) / (1 - gate.closest);
    if (similarity > (similar.get(sourceId) ?? 0)) similar.set(sourceId, similarity);
  }
  return similar;
}
