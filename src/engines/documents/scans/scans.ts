/** Prints copies of an exam, and reads them again from scans. Each function runs a process of the reader, and throws `UnreadableFile`. */
import { devNull } from "node:os";
import type { DocumentReader } from "../port.ts";
import type { Marked } from "./boxes.ts";
import type { Affine, Box } from "./geometry.ts";
import type { BlankPage, NumberGrid } from "./sheet.ts";

/** What copiers and phones make. */
export const scanMediaTypes: readonly string[] = [
  "application/pdf",
  ...["jpeg", "png", "tiff", "webp", "heic", "heif"].map((format) => `image/${format}`),
];

/** The most pages that one process reads, so that it stays within its time limit and frees its memory regularly. */
export const pagesPerProcess = 80;

/** The file that a process works on. */
export interface Source {
  readonly documents: DocumentReader;
  readonly path: string;
  readonly signal: AbortSignal;
}

/** Runs `program`, which takes `inputs` one at a time, and hands on what it makes. */
function run<Chunk>(
  { documents, path, signal }: Source,
  program: URL,
  inputs: Iterator<object, void> | AsyncIterator<object, void>,
  onChunk: (chunk: Chunk) => Promise<void>,
): Promise<void> {
  const nextInput = async () => (await inputs.next()).value ?? null;
  return documents.readWith(path, { program, nextInput, onChunk, isForExams: true }, signal);
}

export interface MeasuredPage {
  /** In points, like the boxes. */
  readonly width: number;
  readonly height: number;
  /** Around all that is printed. Null for an empty page. */
  readonly ink: Box | null;
  /** Empty squares and circles, in reading order. */
  readonly boxes: Box[];
  readonly png: Uint8Array;
}

/** Measures and draws each page of a blank exam, which is a PDF. */
export function measureBlank(blank: Source, onPage: (page: MeasuredPage) => Promise<void>): Promise<void> {
  return run(blank, new URL("./blank-process.ts", import.meta.url), [].values(), onPage);
}

export interface PrintOrder {
  readonly exam: string;
  readonly pages: readonly BlankPage[];
  readonly grid: NumberGrid | null;
  /** The name is empty on a copy for anyone. */
  readonly copies: readonly { readonly number: number; readonly name: string }[];
  /** Makes each copy begin on a new sheet. */
  readonly isDoubleSided: boolean;
}

/** Returns one PDF with all copies. */
export async function printCopies(blank: Source, order: PrintOrder): Promise<Uint8Array> {
  let pdf: Uint8Array = new Uint8Array();
  await run(
    blank,
    new URL("./print-process.ts", import.meta.url),
    [order].values(),
    async (made: Uint8Array) => {
      pdf = made;
    },
  );
  return pdf;
}

export interface StackOrder {
  readonly mediaType: string;
  /** The index of the first page to read. */
  readonly from: number;
  /** A longer file isn't read at all. */
  readonly pagesMax: number;
  /** Null to only store the pages, as for photos of homework. `pictures` are from `measureBlank`. */
  readonly blank: {
    readonly exam: string;
    readonly pages: readonly BlankPage[];
    readonly pictures: readonly Uint8Array[];
  } | null;
}

/** What a scanned page is. `map` goes from the blank exam's page to the pixels of the scan. */
export type Finding =
  | { readonly kind: "coded"; readonly copy: number; readonly page: number; readonly map: Affine }
  | { readonly kind: "recognized"; readonly pages: number[]; readonly map: Affine }
  | { readonly kind: "blank" | "other_exam" | "unknown" };

export type StackChunk =
  { readonly count: number } | { readonly jpeg: Uint8Array; readonly finding: Finding };

/** First says how many pages the file has, then reads some of them in order: at least one, and up to `pagesPerProcess`. */
export function readStack(
  stack: Source,
  order: StackOrder,
  onChunk: (chunk: StackChunk) => Promise<void>,
): Promise<void> {
  return run(stack, new URL("./stack-process.ts", import.meta.url), [order].values(), onChunk);
}

export interface CutOrder {
  /** From `readStack`. */
  readonly jpeg: Uint8Array;
  /** Quarter turns clockwise, for a page without a map. */
  readonly turns: number;
  /** Null for an extra page. Without a map, the page is compared with the blank one. */
  readonly layout: {
    readonly number: number;
    readonly page: BlankPage;
    readonly map: Affine | null;
    readonly hasCodes: boolean;
    readonly regions: readonly { readonly name: string; readonly box: Box }[];
    readonly choices: readonly {
      readonly questionId: string;
      readonly region: Box;
      readonly boxes: readonly Box[];
    }[];
    /** It's cut out as the picture `name`, and covered in all others. */
    readonly nameBox: Box | null;
    readonly grid: NumberGrid | null;
  } | null;
}

export interface CutPage {
  /** JPEG files: `page`, `name` and the regions, each with the part of the page that it shows. */
  readonly pictures: { readonly name: string; readonly box: Box; readonly jpeg: Uint8Array }[];
  readonly choices: ({ readonly questionId: string } & Marked)[];
  /** Empty if it wasn't filled in clearly. */
  readonly studentNumber: string;
}

/** Straightens pages, cuts out their regions and reads their boxes, in order. It stops early if time is short. */
export function cutScans(
  blank: Source,
  orders: AsyncIterator<CutOrder, void>,
  onPage: (page: CutPage) => Promise<void>,
): Promise<void> {
  return run(blank, new URL("./cut-process.ts", import.meta.url), orders, onPage);
}

export interface MarkedPaper {
  /** For the first pages: the grades. */
  readonly lines: readonly { readonly text: string; readonly isBold: boolean }[];
  /** `box` is from `cutScans`, and the notes are in its coordinates. */
  readonly pages: readonly {
    readonly jpeg: Uint8Array;
    readonly box: Box;
    /** The picture of the student's name, which was covered for graders. */
    readonly name: { readonly jpeg: Uint8Array; readonly box: Box } | null;
    readonly notes: readonly { readonly x: number; readonly y: number; readonly label: string }[];
  }[];
}

/** Makes a PDF of each paper, in order. */
export function writePapers(
  { documents, signal }: Omit<Source, "path">,
  papers: AsyncIterator<MarkedPaper, void>,
  onPdf: (pdf: Uint8Array) => Promise<void>,
): Promise<void> {
  return run(
    { documents, signal, path: devNull },
    new URL("./paper-process.ts", import.meta.url),
    papers,
    onPdf,
  );
}
