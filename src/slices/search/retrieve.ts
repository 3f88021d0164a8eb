/** Finds the passages of a course that answer a question, for the tutor. */
import type { AllowedSource, Neighbors, Scores, Source, StoredEntry } from "#engines/text-index/port.ts";
import type { OutsideOrigin } from "#kernel/declare/indexed-source.ts";
import { allowedOf, audiencesOf, readableOf, type Search, versionsOf } from "./access.ts";
import { type Asked, type Ranked, rank, type SearchEngines } from "./rank.ts";
import { sourcesMax } from "./schema.ts";

/** A version of something that search can find. */
export interface SourceVersion extends Source {
  readonly version: string;
}

export interface Passage extends SourceVersion, Pick<Scores, "score" | "cosine"> {
  /** The same on every node, as long as the text doesn't change. */
  readonly id: string;
  readonly title: string;
  /** Such as `page=3`. Empty for the whole thing. */
  readonly place: string;
  /** The headings above it, joined by " › ". */
  readonly heading: string;
  readonly text: string;
  /** As in the material. The same as `text` if it has no formatting. */
  readonly markdown: string;
  /** Only for a text from outside the school. */
  readonly origin?: OutsideOrigin;
}

export interface Retrieved extends Omit<Ranked, "entries" | "unknownTerms"> {
  /** The best first. */
  readonly passages: readonly Passage[];
}

/** The most passages of one source that are read in order: about a long chapter. */
const passagesInOrderMax = 200;

/** The best passages among what the person may read in a course. Call `stillReadable` before you show them. */
export async function retrieve(
  search: Search,
  {
    courseId,
    kinds,
    ...asked
  }: Omit<Asked, "sources"> & { readonly courseId: string; readonly kinds: readonly string[] | null },
): Promise<Retrieved> {
  const { read, textIndex, actor } = search;
  const audiences = await read((database) => audiencesOf(database, actor, courseId));
  const sources = await textIndex.sources({ audiences, kinds, limit: sourcesMax.course });
  const readable = await read((database) => readableOf(database, search, sources));
  const found = await rankPassages(search, { ...asked, sources: allowedOf(readable, courseId) });
  // The index may still have the title that a file had as a draft.
  const passages = found.passages.map((passage) => {
    const { title = "", origin } = readable.get(passage.kind)?.get(passage.sourceId) ?? {};
    return { ...passage, title, ...(origin && { origin }) };
  });
  return { ...found, passages, isIndexing: found.isIndexing || textIndex.knownPosition < 0 };
}

/** The best passages of these sources. It checks no access. */
export async function rankPassages(engines: SearchEngines, asked: Asked): Promise<Retrieved> {
  const {
    entries,
    unknownTerms: _terms,
    ...figures
  } = await rank(engines, { ...asked, withBareTitles: false });
  // A file can repeat a passage word for word.
  const copies = Map.groupBy(entries.map(passageOf), ({ id }) => id);
  return { ...figures, passages: [...copies.values()].flatMap((same) => same.slice(0, 1)) };
}

/** Those of `passages` that the person may still read, and whose text hasn't been replaced. */
export async function stillReadable<One extends SourceVersion>(
  search: Omit<Search, keyof SearchEngines>,
  passages: readonly One[],
): Promise<One[]> {
  const readable = await search.read((database) => readableOf(database, search, passages));
  return passages.filter(({ kind, sourceId, version }) => {
    const source = readable.get(kind)?.get(sourceId);
    return source !== undefined && versionsOf(source).includes(version);
  });
}

/** The first passages of one source in reading order, without its description. None if the person may not read it. */
export async function readablePassages(
  search: Search,
  { courseId, ...source }: Source & { readonly courseId: string },
  limit = passagesInOrderMax,
): Promise<Passage[]> {
  const readable = await search.read((database) => readableOf(database, search, [source]));
  const found = readable.get(source.kind)?.get(source.sourceId);
  if (found?.courseId !== courseId) return [];
  return passagesInOrder(search, { ...source, versions: versionsOf(found) }, found.title, limit);
}

/** The same without a check of access. */
export async function passagesInOrder(
  { textIndex }: Pick<SearchEngines, "textIndex">,
  source: Required<AllowedSource>,
  title: string,
  limit = passagesInOrderMax,
): Promise<Passage[]> {
  const entries = await textIndex.entries(source, { offset: 0, limit });
  return entries.filter(({ part }) => part !== "about").map((entry) => passageOf({ ...entry, title }));
}

/** The passages before and after one. They belong to the same version, so the same people may read them. */
export async function neighborsOf(
  { textIndex }: Pick<SearchEngines, "textIndex">,
  { id, kind, sourceId, version, title, origin }: Passage,
): Promise<Neighbors<Passage>> {
  const textKey = id.slice(sourceId.length + 1);
  const { before, after } = await textIndex.neighbors({ kind, sourceId, sha256: version, textKey });
  const complete = (entry: StoredEntry) => ({ ...passageOf({ ...entry, title }), ...(origin && { origin }) });
  return { before: before && complete(before), after: after && complete(after) };
}

function passageOf(entry: StoredEntry & Partial<Scores>): Passage {
  const { kind, sourceId, sha256: version, title, place, heading, body: text } = entry;
  const { markdown = text, score = 0, cosine = null } = entry;
  const id = `${sourceId}/${entry.textKey}`;
  return { id, kind, sourceId, version, title, place, heading, text, markdown, score, cosine };
}
