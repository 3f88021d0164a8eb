/** Finds what the person may see: the index suggests results, and each is checked again on the read's snapshot. */
import type { Database } from "#engines/store/port.ts";
import type { AllowedSource, Hits, IndexHit, Marked, TextQuestion } from "#engines/text-index/port.ts";
import { type IndexedKind, type ReadableSource, searchable } from "#kernel/declare/indexed-source.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { courseNames } from "#slices/courses/api.ts";
import { allowedOf, audiencesOf, type Readable, readableOf, type Search, versionsOf } from "./access.ts";
import { fusedHits } from "./fused-hits.ts";
import { kindNames } from "./kinds.ts";
import {
  type HitLocation,
  hitsMax,
  placesMax,
  type ResultKind,
  type SearchResult,
  sourcesMax,
  waitMsMax,
} from "./schema.ts";

/** A result that the person may see, with the places where it matches, best first. */
export interface Found {
  readonly kind: ResultKind;
  readonly sourceId: string;
  readonly source: ReadableSource;
  readonly hits: readonly IndexHit[];
}

/** How far the index is behind this read. Can wait a while for it. */
export async function progressOf(
  { read, textIndex }: Search,
  { wait }: { readonly wait: boolean },
): Promise<{ readonly isCurrent: boolean; readonly isReading: boolean }> {
  const end = await read(eventLogEnd);
  const isCurrent = textIndex.knownPosition >= end || (wait && (await textIndex.reaches(end, waitMsMax)));
  const { queuedFiles } = await textIndex.status();
  return { isCurrent, isReading: queuedFiles > 0 };
}

/** Where a person searches. */
export interface Scope extends Pick<TextQuestion, "audiences" | "kinds"> {
  /** Null if there is too much to check in advance, as for an admin in a large school. Then only words count. */
  readonly checked: { readonly readable: Readable; readonly sources: readonly AllowedSource[] } | null;
}

export async function scopeOf(
  search: Search,
  { courseId, kinds }: Pick<Scope, "kinds"> & { readonly courseId: string | undefined },
): Promise<Scope> {
  const audiences = await search.read((database) => audiencesOf(database, search.actor, courseId));
  const limit = sourcesMax[courseId === undefined ? "school" : "course"];
  const sources = await search.textIndex.sources({ audiences, kinds, limit });
  if (sources.length === limit) return { audiences, kinds, checked: null };
  const readable = await search.read((database) => readableOf(database, search, sources));
  return { audiences, kinds, checked: { readable, sources: allowedOf(readable, courseId) } };
}

/** The results that the person may see, grouped by the thing they belong to, best first. */
export async function find(
  search: Search,
  { audiences, kinds, checked }: Scope,
  { words, manner }: Pick<TextQuestion, "words" | "manner">,
): Promise<Pick<Hits, "match"> & { readonly found: readonly Found[]; readonly corrected: string | null }> {
  const question = { words, manner, kinds, audiences, limit: hitsMax };
  const { hits, match, corrected } =
    checked === null
      ? { ...(await search.textIndex.search(question)), corrected: null }
      : await fusedHits(search, { ...question, sources: checked.sources });
  const bySource = Map.groupBy(hits, ({ kind, sourceId }) => `${kind} ${sourceId}`);
  const readable = checked?.readable ?? (await search.read((database) => readableOf(database, search, hits)));
  const listed = kindNames(search.slices);
  const found: Found[] = [];
  for (const group of bySource.values()) {
    const [{ kind, sourceId }] = group as [IndexHit];
    const source = readable.get(kind)?.get(sourceId);
    if (source === undefined || !listed.includes(kind)) continue;
    const current = group.filter(({ sha256 }) => versionsOf(source).includes(sha256));
    if (current.length > 0) found.push({ kind, sourceId, source, hits: current });
  }
  return { found, match, corrected };
}

/** Adds the places to each result, with the lines around the words. */
export async function placed(
  { textIndex }: Search,
  found: readonly Found[],
  words: string,
): Promise<readonly Placed[]> {
  const shown = found.map((one) => ({ ...one, hits: eachPlaceOnce(one.hits).slice(0, placesMax) }));
  const ids = shown.flatMap(({ hits }) => hits.map(({ entryId }) => entryId));
  const excerpts = ids.length === 0 ? new Map() : await textIndex.excerpts(ids, words);
  return shown.map(({ kind, sourceId, source, hits }) => ({
    kind,
    sourceId,
    sha256: source.sha256,
    edition: source.edition,
    places: hits.flatMap((hit): HitLocation[] => {
      const excerpt = excerpts.get(hit.entryId);
      return excerpt === undefined ? [] : [placeOf(hit, excerpt)];
    }),
  }));
}

/** Long texts have several entries for the same place. */
function eachPlaceOnce(hits: readonly IndexHit[]): readonly IndexHit[] {
  const keyOf = ({ part, place }: IndexHit) => `${part} ${place}`;
  const keys = hits.map(keyOf);
  return hits.filter((hit, at) => keys.indexOf(keyOf(hit)) === at);
}

/** A result that hasn't been checked on the answering snapshot. */
export interface Placed {
  readonly kind: ResultKind;
  readonly sourceId: string;
  readonly sha256: string | undefined;
  readonly edition: string | undefined;
  readonly places: readonly HitLocation[];
}

/** The results that the person may see on this snapshot, for the API. */
export async function resultsOf(
  {
    database,
    actor,
    now,
    slices,
  }: Pick<Search, "actor" | "now" | "slices"> & { readonly database: Database },
  placed: readonly Placed[],
  courseId: string | undefined,
): Promise<SearchResult[]> {
  const readable = await readableOf(database, { actor, now, slices }, placed);
  const shown = placed.flatMap((one) => {
    const source = readable.get(one.kind)?.get(one.sourceId);
    // If it was just replaced or moved to another course, it isn't what was found.
    const isSame =
      source?.sha256 === one.sha256 &&
      source?.edition === one.edition &&
      (courseId ?? source?.courseId) === source?.courseId;
    return source === undefined || !isSame ? [] : [{ ...one, source }];
  });
  const names = await courseNames(
    database,
    shown.map(({ source }) => source.courseId),
  );
  const declared = new Map(searchable.of(slices).map((each) => [each.kind, each]));
  const markPageText = await loadPageTextMarker(database, declared, shown);
  return shown.flatMap(({ kind, sourceId, source, places }): SearchResult[] => {
    const course = names.get(source.courseId);
    const path = declared.get(kind)?.path({ courseId: source.courseId, id: sourceId });
    if (course === undefined || path === undefined) return [];
    const marked = places.map((place) => markPageText(sourceId, place));
    return [{ kind, sourceId, course, title: source.title, places: marked, path }];
  });
}

/** Returns a function that adds `pageText` to a place of these results, if its page was found by a text written for it. */
async function loadPageTextMarker(
  database: Database,
  declared: ReadonlyMap<string, IndexedKind>,
  results: readonly Placed[],
) {
  const isByModel = new Map<string, boolean>();
  for (const [kind, own] of Map.groupBy(results, (result) => result.kind)) {
    const pages = own.flatMap(({ places }) => places.flatMap(({ page }) => page ?? []));
    if (pages.length === 0) continue;
    const among = { sourceIds: own.map(({ sourceId }) => sourceId), pages };
    for (const text of (await declared.get(kind)?.pagesWithText?.(database, among)) ?? [])
      isByModel.set(`${text.sourceId} ${text.page}`, text.isByModel);
  }
  return (sourceId: string, place: HitLocation): HitLocation => {
    const found = isByModel.get(`${sourceId} ${place.page}`);
    return found === undefined ? place : { ...place, pageText: { isByModel: found } };
  };
}

function placeOf(
  { place }: IndexHit,
  { heading, excerpt }: { readonly heading: string; readonly excerpt: Marked },
): HitLocation {
  const [name = "", value = ""] = place.split(/[=&]/);
  return {
    place,
    page: name === "page" ? Number(value) : null,
    heading: heading === "" ? null : heading,
    headingNumber: name === "heading" ? Number(value) : null,
    replyId: name === "reply" ? value : null,
    excerpt: [...excerpt],
  };
}
