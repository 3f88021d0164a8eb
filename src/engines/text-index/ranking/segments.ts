/**
 * The terms and vectors of sources that were searched lately, in memory. Each version of a source is a segment of its
 * own. A search combines only those that the asker may read, so nothing else has any effect on a score.
 */

import type { DatabaseSync } from "node:sqlite";
import { LRUCache } from "lru-cache";
import { cacheWithShare } from "#base/workers/memory.ts";
import { isLanguage, type Language } from "#shared/languages.ts";
import type { AllowedSource } from "../port.ts";
import { type Analysis, countMax } from "./analysis.ts";
import { joinVectors } from "./vectors.ts";

/** The arrays have one item for each entry. */
export interface Segment {
  readonly version: string;
  readonly language: Language;
  readonly entryIds: Uint32Array;
  readonly lengths: Uint32Array;
  readonly weights: Float32Array;
  readonly vectors: Uint8Array;
  /** Pairs of an entry's row and a term with its count, sorted by term. */
  readonly postings: Uint32Array;
  /** The sums over all entries. */
  readonly length: number;
  readonly english: number;
}

export interface Scope {
  readonly segments: readonly Segment[];
  /** Whether the file of one of the sources hasn't been read yet. */
  readonly isReading: boolean;
}

interface Loaded extends Scope {
  readonly revision: number;
  /** The `data_version` of the file when the revision was last compared. */
  readonly checkedAt: number;
}

type Row = Analysis & { readonly id: number; readonly version: string; readonly vector: Uint8Array | null };

const keepMs = 600_000;
const loadMsMax = 200;
/** What the objects around the arrays take. */
const overheadBytes = 2_000;

export function createSegments(database: DatabaseSync) {
  const dataVersion = database.prepare("pragma data_version");
  const state = database.prepare(
    `select revision, language, coalesce(state not in ('read', 'failed'), 0) as is_reading
     from sources left join files using (kind, source_id) where kind = ? and source_id = ?`,
  );
  const entries = database.prepare(
    `select e.id, sha256 as version, length, english, weight, terms, vector
     from entries e left join vectors using (text_key) where kind = ? and source_id = ?`,
  );
  const cache = cacheWithShare(
    1 / 4,
    (maxSize) =>
      new LRUCache<string, Loaded>({
        maxSize,
        sizeCalculation: ({ segments }) =>
          segments.reduce((sum, each) => sum + each.vectors.length + each.postings.byteLength, overheadBytes),
        ttl: keepMs,
        updateAgeOnGet: true,
      }),
  );
  setInterval(() => cache.purgeStale(), keepMs).unref();

  function loaded({ kind, sourceId }: AllowedSource, checkedAt: number): Loaded {
    const key = `${kind} ${sourceId}`;
    const known = cache.get(key);
    if (known?.checkedAt === checkedAt) return known;
    const row = state.get(kind, sourceId);
    const revision = Number(row?.revision ?? 0);
    const segments =
      known?.revision === revision
        ? known.segments
        : segmentsOf(
            entries.all(kind, sourceId) as unknown as Row[],
            isLanguage(row?.language) ? row.language : "en",
          );
    const fresh = { segments, revision, checkedAt, isReading: row?.is_reading === 1 };
    cache.set(key, fresh);
    return fresh;
  }

  /** Null if there is too much to load in one call. Let other searches have their turn, then call again. */
  return function scopeOf(sources: readonly AllowedSource[]): Scope | null {
    const checkedAt = Number(dataVersion.get()?.data_version);
    const deadline = performance.now() + loadMsMax;
    const segments: Segment[] = [];
    let isReading = false;
    for (const source of sources) {
      if (performance.now() > deadline) return null;
      const found = loaded(source, checkedAt);
      segments.push(...found.segments.filter(({ version }) => source.versions?.includes(version) ?? true));
      isReading ||= found.isReading;
    }
    return { segments, isReading };
  };
}

function segmentsOf(all: readonly Row[], language: Language): Segment[] {
  return Array.from(
    Map.groupBy(all, ({ version }) => version),
    ([version, rows]) => ({
      version,
      language,
      entryIds: Uint32Array.from(rows, ({ id }) => id),
      lengths: Uint32Array.from(rows, ({ length }) => length),
      weights: Float32Array.from(rows, ({ weight }) => weight),
      vectors: joinVectors(rows.map(({ vector }) => vector)),
      postings: postingsOf(rows.map(({ terms }) => new Uint32Array(terms.buffer, 0, terms.length >> 2))),
      length: rows.reduce((sum, { length }) => sum + length, 0),
      english: rows.reduce((sum, { english }) => sum + english, 0),
    }),
  );
}

function postingsOf(rows: readonly Uint32Array[]): Uint32Array {
  const postings = new Uint32Array(2 * rows.reduce((sum, terms) => sum + terms.length, 0));
  let at = 0;
  for (const [row, terms] of rows.entries())
    for (const term of terms) {
      postings[at++] = row;
      postings[at++] = term;
    }
  // Each pair is one number, whose upper half is the term.
  new BigUint64Array(postings.buffer).sort();
  return postings;
}

/** Visits the entries of a segment that have the term with this code. */
export function eachPosting(
  { postings }: Segment,
  code: number,
  visit: (row: number, count: number) => void,
): void {
  let low = 0;
  for (let high = postings.length / 2; low < high;) {
    const middle = (low + high) >>> 1;
    if ((postings[2 * middle + 1] ?? 0) < code) low = middle + 1;
    else high = middle;
  }
  for (let at = 2 * low; at < postings.length; at += 2) {
    const count = (postings[at + 1] ?? 0) - code;
    if (count > countMax) return;
    visit(postings[at] ?? 0, count);
  }
}

/** How many entries have the term with this code. */
export function entriesWith(segments: readonly Segment[], code: number): number {
  let entries = 0;
  for (const segment of segments) eachPosting(segment, code, () => entries++);
  return entries;
}
