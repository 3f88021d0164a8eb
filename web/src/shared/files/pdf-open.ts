/** Opens a PDF and only loads the parts that people look at. Imports pdf.js, so load this file when needed. */
import {
  GlobalWorkerOptions,
  getDocument,
  PDFDataRangeTransport,
  type PDFDocumentLoadingTask,
  type PDFDocumentProxy,
  type PDFPageProxy,
  TextLayer,
} from "pdfjs-dist";
import workerUrl from "pdfjs-dist/build/pdf.worker.min.mjs?url";
import type { FetchBytes } from "./file-bytes.ts";

export type { PDFDocumentLoadingTask, PDFDocumentProxy, PDFPageProxy };
export { TextLayer };

GlobalWorkerOptions.workerSrc = workerUrl;

/** Only some documents need these: decoders for scanned images, standard fonts and character maps. */
const extras = import.meta.glob<string>(
  [
    "../../../../node_modules/pdfjs-dist/wasm/*.wasm",
    "../../../../node_modules/pdfjs-dist/standard_fonts/*.{pfb,ttf}",
    "../../../../node_modules/pdfjs-dist/cmaps/*.bcmap",
    "!**/quickjs*",
  ],
  { query: "?url", import: "default" },
);
const extrasByName = new Map(Object.entries(extras).map(([path, load]) => [path.split("/").at(-1), load]));

/** The build adds a hash to file names, so pdf.js can't find these files by folder. */
class BuiltExtras {
  async fetch({ filename }: { readonly filename: string }): Promise<Uint8Array> {
    const load = extrasByName.get(filename);
    if (load === undefined) throw new Error(`There is no ${filename}.`);
    const response = await fetch(await load());
    if (!response.ok) throw new Error(`${filename} could not be loaded: ${response.status}`);
    return new Uint8Array(await response.arrayBuffer());
  }
}

export interface PdfSource {
  readonly bytes: number;
  readonly fetchBytes: FetchBytes;
  /** Receives how many bytes have arrived so far. */
  readonly onLoaded: (bytes: number) => void;
  /** A part can't be loaded. Whatever needs it would wait forever, so open the document again. */
  readonly onLost: (error: unknown) => void;
}

export function openPdf(source: PdfSource): PDFDocumentLoadingTask {
  return getDocument({
    range: new PatientTransport(source),
    BinaryDataFactory: BuiltExtras,
    useWorkerFetch: false,
    cMapPacked: true,
    disableAutoFetch: true,
    // Streaming would load the whole file.
    disableStream: true,
    verbosity: 0,
  });
}

/** Loads the parts that pdf.js requests. On its own, pdf.js stops loading a page after one lost response. */
class PatientTransport extends PDFDataRangeTransport {
  readonly #source: PdfSource;
  readonly #closing = new AbortController();
  #loaded = 0;

  constructor(source: PdfSource) {
    super(source.bytes, null);
    this.#source = source;
  }

  override requestDataRange(begin: number, end: number): void {
    const { fetchBytes, onLoaded, onLost } = this.#source;
    const { signal } = this.#closing;
    fetchBytes({ begin, end }, signal).then(
      (bytes) => {
        if (signal.aborted) return;
        this.#loaded += bytes.byteLength;
        onLoaded(this.#loaded);
        this.onDataRange(begin, new Uint8Array(bytes));
      },
      (error: unknown) => {
        if (!signal.aborted) onLost(error);
      },
    );
  }

  override abort(): void {
    this.#closing.abort();
  }
}

export function isLocked(error: unknown): boolean {
  return error instanceof Error && error.name === "PasswordException";
}
