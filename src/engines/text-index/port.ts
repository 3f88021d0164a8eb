/**
 * A full-text index in a file of this node. Its content is derived, so it can be deleted and rebuilt at any time. It
 * only knows the audiences of its entries. Callers must check whether a person may see each hit.
 */

/** One place that can be opened: a page, a section, an answer. */
export interface IndexEntry {
  /** What to open there, in the owner's own terms. Empty for the whole thing. */
  readonly place: string;
  readonly title: string;
  /** The heading above it, or empty. */
  readonly heading: string;
  /** Can be long. The index splits it. */
  readonly body: string;
  /** The passage as in the material, with its code, formulas and pictures. */
  readonly markdown?: string;
}

export interface Source {
  readonly kind: string;
  readonly sourceId: string;
}

/** Who can find an entry: words of letters and digits. One match is enough. */
export type Audiences = readonly string[];

export type SourceChange =
  /** Deletes everything of this source. */
  | (Source & { readonly change: "remove" })
  /** Deletes everything of this audience, of any kind. */
  | { readonly change: "forget"; readonly audience: string }
  /** Replaces one part of a source with these entries. Without entries, the part is deleted. */
  | (Source & {
      readonly change: "replace";
      readonly part: string;
      readonly audiences: Audiences;
      readonly entries: readonly IndexEntry[];
      /** Which version of the text these entries have. Hits return it as their `sha256`. */
      readonly edition?: string;
    })
  /** The part from a file. It is kept if it has this content already. Otherwise it is deleted and queued. */
  | (Source & { readonly change: "file"; readonly audiences: Audiences; readonly file: IndexedFile });

/** A file whose text will be indexed under `title`. */
export interface IndexedFile {
  readonly sha256: string;
  readonly mediaType: string;
  readonly bytes: number;
  readonly title: string;
}

export interface QueuedFile extends Source, IndexedFile {
  readonly audiences: Audiences;
  /** How many times it has been tried. */
  readonly attempts: number;
}

/** What someone typed. `similar` looks for texts that share many of the words, not all. */
export interface TextQuestion {
  readonly words: string;
  readonly manner: "search" | "similar";
  /** Null searches everything. */
  readonly audiences: Audiences | null;
  readonly kinds: readonly string[] | null;
  readonly limit: number;
}

export interface IndexHit extends Source {
  readonly entryId: number;
  readonly part: string;
  readonly place: string;
  /** The SHA-256 of the file, or the version of a typed text. Empty if there is none. */
  readonly sha256: string;
}

export interface Hits {
  /** The best first. */
  readonly hits: readonly IndexHit[];
  /** `some`: nothing has all of the words, but these have some. */
  readonly match: "all" | "some";
}

/** A text in pieces, with the matches marked. */
export type Marked = readonly { readonly text: string; readonly isHit: boolean }[];

export interface IndexStatus {
  readonly entries: number;
  /** Files that wait to be read. */
  readonly queuedFiles: number;
  /** Files that could not be read. */
  readonly failedFiles: number;
  readonly bytes: number;
}

export interface TextIndex {
  /** The index's position in the event log. -1 if it does not exist or was built as another `version`. */
  position(version: number): Promise<number>;
  /** The last position that this process knows, without checking. -1 if the index does not exist. */
  readonly knownPosition: number;
  /** Nothing up to here changes the index. This is not written to the file. */
  hasSeen(position: number): void;
  /** Deletes everything. What is built from now on has this version. */
  startOver(version: number): Promise<void>;
  /** Makes all changes or none, and stores the position if there is one. */
  apply(changes: readonly SourceChange[], upTo: number | null): Promise<void>;
  /** Waits up to `msMax` for the index to reach `position`. Returns whether it has. */
  reaches(position: number, msMax: number): Promise<boolean>;
  search(question: TextQuestion): Promise<Hits>;
  /** The heading and the text around the words for each entry. Deleted entries are left out. */
  excerpts(
    entryIds: readonly number[],
    words: string,
  ): Promise<ReadonlyMap<number, { readonly heading: string; readonly excerpt: Marked }>>;
  /** The question with unknown words replaced by similar known ones, the most likely first. */
  corrections(words: string): Promise<readonly string[]>;
  /** The file that has waited longest and may be tried now. */
  nextFile(now: number): Promise<QueuedFile | null>;
  /** Counts an attempt to read a file, and deletes what an earlier one has added. */
  beginFile(file: QueuedFile): Promise<void>;
  /** Copies the entries of another source's file with the same content. False if there is none. */
  copyFile(file: QueuedFile): Promise<boolean>;
  /** Adds entries from a file. Returns false if the file is no longer needed, so that you can stop reading. */
  addFileEntries(file: QueuedFile, entries: readonly IndexEntry[]): Promise<boolean>;
  /** Removes a file from the queue: because it was read, postponed until `retryAt`, or failed for a reason. */
  settleFile(
    file: QueuedFile,
    outcome: { readonly problem: string | null; readonly retryAt: number | null },
  ): Promise<void>;
  status(): Promise<IndexStatus>;
  close(): Promise<void>;
}
