/** Opens the PDF that a process of the reader was given. It only reads the parts that the library asks for. */
import { read } from "node:fs";
import { fileURLToPath } from "node:url";
import { getDocument, PDFDataRangeTransport, type PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { givenFileDescriptor } from "#base/workers/process.ts";

const readerTask = process.argv[3];
const headBytes = 64 * 1024;

/** `bytes` is the size of the file. Throws `LockedError` if it needs a password. */
export async function openPdf(bytes: number, maxImageSize: number): Promise<PDFDocumentProxy> {
  const loading = getDocument({
    range: new FileRange(bytes, await bytesAt(0, Math.min(bytes, headBytes))),
    disableAutoFetch: true,
    disableStream: true,
    stopAtErrors: readerTask === "look",
    maxImageSize,
    // Decoders for the formats of scanners, and the encodings of East Asian fonts.
    wasmUrl: folderOf("wasm"),
    cMapUrl: folderOf("cmaps"),
    // Names of fonts tell bold terms, code and formulas.
    fontExtraProperties: true,
    enableXfa: false,
    disableFontFace: true,
    useWorkerFetch: false,
    useSystemFonts: false,
    verbosity: 0,
  });
  // Without an answer, the library would wait for a password forever.
  loading.onPassword = () => {
    throw new LockedError();
  };
  return loading.promise;
}

function folderOf(name: string): string {
  return `${fileURLToPath(new URL(name, import.meta.resolve("pdfjs-dist/package.json")))}/`;
}

export class LockedError extends Error {}

/** Gives the library the parts of the file that it asks for. */
class FileRange extends PDFDataRangeTransport {
  override requestDataRange(begin: number, end: number): void {
    void bytesAt(begin, end).then((chunk) => this.onDataRange(begin, chunk));
  }
}

function bytesAt(begin: number, end: number): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const buffer = new Uint8Array(end - begin);
    read(givenFileDescriptor, buffer, 0, buffer.byteLength, begin, (error, count) => {
      if (error === null) resolve(buffer.subarray(0, count));
      else reject(error);
    });
  });
}
