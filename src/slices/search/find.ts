/** Finds what the person may see: the index suggests results, and each is checked again on the read's snapshot. */
import type { Database } from "#engines/store/port.ts";
import type { IndexHit, Marked, TextIndex, TextQuestion } from "#engines/text-index/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { type ReadableSource, searchable } from "#kernel/declare/indexed-source.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import {
  audienceOfCourse,
  audienceOfPerson,
  audienceOfStaff,
  courseNames,
  coursesOf,
  loadCourseAccess,
  teaches,
} from "#slices/courses/api.ts";
import {
  type HitLocation,
  hitsMax,
  placesMax,
  type ResultKind,
  type SearchResult,
  waitMsMax,
} from "./schema.ts";

export interface Search {
  readonly read: <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;
  readonly textIndex: TextIndex;
  readonly slices: Contributors;
  readonly actor: Actor;
  readonly now: number;
}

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

/** The results that the person may see, grouped by the thing they belong to, best first. */
export async function find(
  search: Search,
  question: Pick<TextQuestion, "words" | "manner" | "kinds"> & { readonly courseId: string | undefined },
): Promise<{ readonly found: readonly Found[]; readonly match: "all" | "some" }> {
  const audiences = await search.read((database) => audiencesOf(database, search.actor, question.courseId));
  const { words, manner, kinds } = question;
  const { hits, match } = await search.textIndex.search({ words, manner, kinds, audiences, limit: hitsMax });
  const bySource = Map.groupBy(hits, ({ kind, sourceId }) => `${kind} ${sourceId}`);
  const readable = await search.read((database) => readableOf(database, search, hits));
  const found: Found[] = [];
  for (const group of bySource.values()) {
    const [{ kind, sourceId }] = group as [IndexHit];
    const source = readable.get(kind)?.get(sourceId);
    if (source === undefined) continue;
    // Text from a file or version that has been replaced isn't in what the person would open.
    const current = group.filter(({ sha256 }) => ["", source.sha256, source.edition].includes(sha256));
    if (current.length > 0) found.push({ kind, sourceId, source, hits: current });
  }
  return { found, match };
}

/** The audiences whose texts are searched. This only narrows the search. The policies decide about each result. */
async function audiencesOf(
  database: Database,
  actor: Actor,
  courseId: string | undefined,
): Promise<readonly string[] | null> {
  const person = actor.kind === "person" ? [audienceOfPerson(actor.personId)] : [];
  if (courseId !== undefined) {
    const access = await loadCourseAccess(database, actor, courseId);
    const staff = teaches(access) ? [audienceOfStaff(courseId)] : [];
    return [audienceOfCourse(courseId), ...staff, ...person];
  }
  if (actor.kind === "system" || (actor.kind === "person" && actor.roles.includes("admin"))) return null;
  const courses = await coursesOf(database, actor);
  return [
    ...courses.flatMap(({ courseId: id, role }) =>
      role === "instructor" || role === "teaching_assistant"
        ? [audienceOfCourse(id), audienceOfStaff(id)]
        : [audienceOfCourse(id)],
    ),
    ...person,
  ];
}

async function readableOf(
  database: Database,
  { actor, now, slices }: Pick<Search, "actor" | "now" | "slices">,
  hits: readonly Pick<IndexHit, "kind" | "sourceId">[],
): Promise<ReadonlyMap<string, ReadonlyMap<string, ReadableSource>>> {
  const readable = new Map<string, ReadonlyMap<string, ReadableSource>>();
  for (const { kind, readable: decide } of searchable.of(slices)) {
    const ids = [...new Set(hits.filter((hit) => hit.kind === kind).map(({ sourceId }) => sourceId))];
    if (ids.length > 0) readable.set(kind, await decide({ database, actor, now }, ids));
  }
  return readable;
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
    ...{ kind, sourceId, sha256: source.sha256, edition: source.edition },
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
  return shown.flatMap(({ kind, sourceId, source, places }): SearchResult[] => {
    const course = names.get(source.courseId);
    const path = declared.get(kind)?.path({ courseId: source.courseId, id: sourceId });
    return course === undefined || path === undefined
      ? []
      : [{ kind, sourceId, course, title: source.title, places: [...places], path }];
  });
}

function placeOf(
  { place }: IndexHit,
  { heading, excerpt }: { readonly heading: string; readonly excerpt: Marked },
): HitLocation {
  const [name = "", value = ""] = place.split("=");
  return {
    page: name === "page" ? Number(value) : null,
    heading: heading === "" ? null : heading,
    headingNumber: name === "heading" ? Number(value) : null,
    answerId: name === "answer" ? value : null,
    excerpt: [...excerpt],
  };
}
