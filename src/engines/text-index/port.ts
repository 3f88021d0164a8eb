/**
 * An index of words and vectors in a file of this node. Its content is derived, so it can be deleted and rebuilt at any time. It
 * only knows the audiences of its entries. Callers must check whether a person may see each hit.
 */
import type { Language } from "#shared/languages.ts";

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
  /**
   * The author, if the entry is a post. Authors take turns in the embedding queue, so that one person's flood of posts doesn't
   * delay the course.
   */
  readonly authorId?: string | null;
}

export interface Source {
  readonly kind: string;
  readonly sourceId: string;
}

/** A source that the asker may read. */
export interface AllowedSource extends Source {
  /** Only entries with one of these as their `sha256`. Default: all. */
  readonly versions?: readonly string[];
}

/** Who can find a source, the same for all its parts: words of letters and digits. One match is enough. */
export type Audiences = readonly string[];

export type SourceChange =
  /** Deletes everything of this source. */
  | (Source & { readonly change: "remove" })
  /** Deletes everything of this audience, of any kind. */
  | { readonly change: "forget"; readonly audience: string }
  /** The sources of this audience are in this language from now on. Their files are read again if that's a change. */
  | { readonly change: "language"; readonly audience: string; readonly language: Language }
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
  /** Set if its owner has better texts for some pages. It's their version, and the file is read again when it changes. */
  readonly pageTextsEdition?: string;
}

export interface QueuedFile extends Source, IndexedFile {
  readonly audiences: Audiences;
  readonly language: Language;
  /** How many times it has been tried. */
  readonly attempts: number;
}

/** Every file is `waiting` first. It is `scanning` when its text is in the index and its scanned pages aren't yet. */
export type FileQueue = "waiting" | "scanning";

export type FileState = FileQueue | "read" | "failed";

/** What the instructor should know about how a file was read. */
export interface FileRemarks {
  /** Such as "gb18030", if the file doesn't say which encoding it has. */
  readonly guessedEncoding?: string | null;
  /** Whether text that no one can see was left out. */
  readonly hasHiddenText?: boolean;
}

export interface FileOutcome {
  readonly problem: string | null;
  readonly retryAt: number | null;
  /** Moves the file to the queue `scanning`. */
  readonly hasScans?: boolean;
  /** Default: those that the file has already. */
  readonly remarks?: FileRemarks | undefined;
}

/** What someone typed. Texts must have `all` words, or many to be `similar`. A `search` tries one, then the other. */
export interface TextQuestion {
  readonly words: string;
  readonly manner: "search" | "all" | "similar";
  /** Only these sources, if given. */
  readonly sources?: readonly AllowedSource[];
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

/** A question to rank passages by. Nothing outside of `sources` has any effect on the result. */
export interface RankQuestion {
  readonly words: string;
  /** More words, which count less. */
  readonly expansion?: string;
  /** Null ranks by words alone. */
  readonly meaning: {
    readonly modelId: string;
    readonly isEnglishOnly: boolean;
    readonly vector: Float32Array;
  } | null;
  readonly sources: readonly AllowedSource[];
  /** Whether to include entries that have only a title or a heading. */
  readonly withBareTitles: boolean;
  readonly limit: number;
}

/** Names an entry in the same way on every node. */
export interface EntryAddress extends Source {
  readonly sha256: string;
  /** A hash of its text. */
  readonly textKey: string;
}

export interface StoredEntry extends IndexHit, IndexEntry, EntryAddress {}

export interface Scores {
  /** From 0 to 1, compared with the best entries. */
  readonly score: number;
  /** Null without a vector, or if the model doesn't know the language of the texts. */
  readonly cosine: number | null;
  /** Whether it has any of the question's terms. */
  readonly hasWords: boolean;
}

export interface Ranking {
  /** The best first. */
  readonly entries: readonly (StoredEntry & Scores)[];
  /** The mean of the five best cosines, or of fewer in a small course. Null if too many cosines are unknown. */
  readonly relevance: number | null;
  /** The largest share of the question's terms, weighted by `idf`, in one of the five best entries. */
  readonly coverage: number;
  /** How rare each term of the question is. The keys come from `searchTerms`. */
  readonly idf: ReadonlyMap<string, number>;
  /** The language by which the words were stemmed. */
  readonly language: Language;
  /** The terms that no entry has. */
  readonly unknownTerms: readonly string[];
  /** Whether files or vectors of the sources are still missing. */
  readonly isIndexing: boolean;
}

export interface Neighbors<Entry = StoredEntry> {
  readonly before: Entry | null;
  readonly after: Entry | null;
}

export interface TextToEmbed {
  readonly textKey: string;
  readonly text: string;
}

export interface NewVector {
  readonly textKey: string;
  readonly vector: Float32Array;
}

/** How much of a source is in the index. */
export interface SourceProgress extends Pick<IndexStatus, "entries" | "entriesWithoutVector"> {
  readonly file: {
    readonly sha256: string;
    readonly state: FileState;
    readonly problem: string | null;
    readonly remarks: FileRemarks;
    readonly entries: number;
  } | null;
}

/** A text in segments, with the matches marked. */
export type Marked = readonly { readonly text: string; readonly isHit: boolean }[];

export interface IndexStatus {
  readonly entries: number;
  /** Files that wait to be read. */
  readonly queuedFiles: number;
  /** Files that could not be read. */
  readonly failedFiles: number;
  readonly entriesWithoutVector: number;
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
  /** Calls `listener` when there may be new files to read or texts to embed. Only in the process that owns the index. */
  onChange(listener: () => void): () => void;
  search(question: TextQuestion): Promise<Hits>;
  /** The sources of these audiences and kinds, so that the caller can check them before a search. */
  sources(question: Pick<TextQuestion, "audiences" | "kinds" | "limit">): Promise<readonly Source[]>;
  /** Ranks entries by words and meaning together. */
  rank(question: RankQuestion): Promise<Ranking>;
  /** The words that `sources` don't have, each with the most similar word that they do have, or null. */
  unknownWords(words: string, sources: readonly AllowedSource[]): Promise<ReadonlyMap<string, string | null>>;
  /** The entries with text before and after one, in the same part. */
  neighbors(entry: EntryAddress): Promise<Neighbors>;
  /** The entries of a source that have a body, part by part, in the order in which they were added. */
  entries(
    source: Required<AllowedSource>,
    range: { readonly offset: number; readonly limit: number },
  ): Promise<readonly StoredEntry[]>;
  /** Null for a source that isn't in the index yet. */
  progress(sources: readonly Source[]): Promise<readonly (SourceProgress | null)[]>;
  /** Texts without a vector from this model. Courses take turns. */
  textsToEmbed(modelId: string, limit: number): Promise<readonly TextToEmbed[]>;
  /** The first vectors from a new model delete all others. */
  addVectors(modelId: string, vectors: readonly NewVector[]): Promise<void>;
  /** The heading and the text around the words for each entry. Deleted entries are left out. */
  excerpts(
    entryIds: readonly number[],
    words: string,
  ): Promise<ReadonlyMap<number, { readonly heading: string; readonly excerpt: Marked }>>;
  /** The question with unknown words replaced by similar known ones, the most likely first. */
  corrections(words: string): Promise<readonly string[]>;
  /** The file that has waited longest and may be tried now. */
  nextFile(now: number, queue?: FileQueue): Promise<QueuedFile | null>;
  /** Counts an attempt to read a file, and deletes what an earlier one has added. */
  beginFile(file: QueuedFile): Promise<void>;
  /** Copies the entries of another source's file with the same content. False if there is none. */
  copyFile(file: QueuedFile): Promise<boolean>;
  /** Adds entries from a file. Returns false if the file is no longer needed, so that you can stop reading. */
  addFileEntries(file: QueuedFile, entries: readonly IndexEntry[]): Promise<boolean>;
  /** Removes a file from the queue: because it was read, postponed until `retryAt`, or failed for a reason. */
  settleFile(file: QueuedFile, outcome: FileOutcome): Promise<void>;
  status(): Promise<IndexStatus>;
  close(): Promise<void>;
}
