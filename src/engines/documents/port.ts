/** Looks into files that people send. This happens in a separate process, because a file may be malicious. */

import type { FileRemarks, IndexEntry } from "#engines/text-index/port.ts";
import type { Language } from "#shared/languages.ts";
import type { DocumentFormat } from "./documents/formats.ts";

export {
  type DocumentFormat,
  documentBytesMax,
  documentFormatOf,
  documentFormats,
  documentMediaTypes,
  mediaTypeOfDocument,
  notebookBytesMax,
  readableKindOf,
  readingTypeOf,
} from "./documents/formats.ts";

export interface DocumentReader {
  /**
   * Opens a PDF and returns its number of pages. Throws `UnreadableFile` if something is wrong with the file, and
   * `Unavailable` if too many files are waiting. People take turns, so that one person's files don't hold up others.
   */
  inspectPdf(localPath: string, sentBy: string): Promise<{ readonly pages: number }>;
  /**
   * Reads a file into passages. `type` is from `readingTypeOf`. Kinds without text, such as videos, have none. Uploads
   * don't wait for this. Throws like `inspectPdf`.
   */
  readPassages(localPath: string, type: string, options: ReadOptions): Promise<ReadOutcome>;
  /**
   * Reads a file with a slice's own program, under the same limits. The program calls `serveReader` in `far-side.ts`.
   * Waits and throws like `readPassages`.
   */
  readWith<Chunk>(localPath: string, reader: OwnReader<Chunk>, signal: AbortSignal): Promise<void>;
  /** Reads an Office document of at most `documentBytesMax`. Waits and throws like `readPassages`. */
  readDocument(localPath: string, format: DocumentFormat, signal?: AbortSignal): Promise<ReadDocument>;
  /** Reads a file as a person sees it, scans too. Its kind must have text. Waits and throws like `readPassages`. */
  readVisible(
    localPath: string,
    type: string,
    signal?: AbortSignal,
    language?: Language,
  ): Promise<VisibleText>;
  /** Null if the school has no converter. */
  readonly convertSlides: SlideConverter | null;
}

/** Takes a file from `selfContained`. Returns a PDF of the slides that aren't hidden. Throws `UnreadableFile` or `Unavailable`. */
export type SlideConverter = (presentation: Buffer, signal: AbortSignal) => Promise<Buffer>;

export interface VisibleText {
  readonly text: string;
  /** What is in the file but can't be seen, such as white text. */
  readonly hiddenText: string;
  /** Whether some of `text` could be hidden too, in a way that we can't check. */
  readonly isUnchecked: boolean;
  /** What can be seen but is missing from `text`, such as "page 3". */
  readonly unreadable: string[];
}

export interface OwnReader<Chunk> {
  readonly program: URL;
  /** The program gets them from `readerArguments`. */
  readonly args?: readonly string[];
  /** Gets what the program yields. The program waits until this is done. */
  onChunk(chunk: Chunk): Promise<void>;
  /** Answers the program's `nextInput`, for what is too large for `args`. */
  nextInput?(): Promise<object | null>;
  /** The programs in `scans/` have their own queue, and may load native libraries. */
  readonly isForExams?: true;
}

export interface ReadDocument {
  /** The content, cleaned: nothing in it runs, and nothing is loaded from elsewhere. Images are included. */
  readonly html: string;
  /** Whether something was left out: rows beyond a limit, or unsupported images. */
  readonly isCut: boolean;
}

export interface ReadOptions {
  /**
   * Each has its own queue and time limit. `text` is quick and skips scans. `scans` also reads those, by OCR.
   * `attachment` does the same for a person who is waiting. `title` is like `text`, but has a short time limit and only reads the
   * first pages of a PDF.
   */
  readonly purpose: "text" | "scans" | "attachment" | "title";
  /** The language of scans and photos. Default: English. */
  readonly language?: Language | undefined;
  /** Who sent the file. People take turns in the queue, so that one person's files don't hold up others. */
  readonly sentBy?: string;
  /** Gets the passages in order, a few at a time or none. Return false to stop reading. */
  readonly onPassages: (passages: readonly IndexEntry[]) => Promise<boolean>;
  readonly signal?: AbortSignal | undefined;
}

export interface ReadOutcome {
  /** Whether scanned pages or a photo were skipped. */
  readonly hasScans: boolean;
  /** Whether only the beginning was read. */
  readonly isCut: boolean;
  readonly remarks?: FileRemarks;
  /** The pages of a PDF with a formula whose text we can't be sure of. */
  readonly formulaPages?: readonly number[];
}

/** Increase this after improving a reader. All materials are then converted and indexed again in the background. */
export const readerVersion = 10;

/** The rest of a longer text isn't read. */
export const textBytesMax = 8 * 1024 ** 2;

/** What is wrong with a file, for the person who sent it. */
export class UnreadableFile extends Error {
  override readonly name = "UnreadableFile";
  readonly code: "file_broken" | "file_locked" | "file_empty" | "file_too_complex";

  constructor(code: UnreadableFile["code"], message: string, cause?: unknown) {
    super(message, { cause });
    this.code = code;
  }
}
