/**
 * A process of the inspector that reads one file other than a PDF, passed as an open file, reports its content, and is
 * killed. It only loads the libraries for that kind of file.
 */
import { createReadStream, fstatSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { givenFileDescriptor } from "#base/workers/process.ts";
import { type DocumentFormat, documentFormatOf } from "./documents/formats.ts";
import { TooMuchInside } from "./documents/parts.ts";
import { endInTime, type Read, sendPassages } from "./far-side.ts";
import { type ReadDocument, textBytesMax } from "./port.ts";
import type { Seen } from "./visible/seen.ts";

export type DocumentFinding =
  | Read
  | Seen
  | { readonly kind: "document"; readonly document: ReadDocument }
  | { readonly kind: "empty" }
  | { readonly kind: "broken" | "tooMuch"; readonly reason: string };

const [, , , does, type = ""] = process.argv;
const firstBytes = (count: number) =>
  buffer(createReadStream("", { fd: givenFileDescriptor, start: 0, end: count - 1 }));

async function inspect(): Promise<DocumentFinding> {
  const { size } = fstatSync(givenFileDescriptor);
  if (size === 0) return { kind: "empty" };
  try {
    const format = documentFormatOf(type);
    if (does === "see") return await see(size, format);
    if (format !== null) return await readDocument(await firstBytes(size), format);
    if (type.startsWith("image/")) return await readPhoto(await firstBytes(size));
    const { blocksOfText } = await import("./passages/texts.ts");
    const blocks = await blocksOfText(await firstBytes(textBytesMax), type);
    return await sendPassages(blocks, { hasScans: false, isCut: size > textBytesMax });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { kind: error instanceof TooMuchInside ? "tooMuch" : "broken", reason };
  }
}

async function readDocument(bytes: Buffer, format: DocumentFormat): Promise<DocumentFinding> {
  const { readDocumentBytes } = await import("./documents/read-document.ts");
  const document = await readDocumentBytes(bytes, format);
  if (does === "show") return { kind: "document", document };
  const { blocksOfHtml } = await import("./passages/html.ts");
  const blocks = blocksOfHtml(document.html, format === "pptx" || format === "odp");
  // Sheets lose rows. Other documents only lose pictures.
  return sendPassages(blocks, {
    hasScans: false,
    isCut: document.isCut && (format === "xlsx" || format === "ods"),
  });
}

async function readPhoto(bytes: Buffer): Promise<Read> {
  const { recognize } = await import("./pages/ocr.ts");
  const { blocksOfPages } = await import("./pages/layout.ts");
  const blocks = blocksOfPages([{ number: 1, lines: (await recognize(bytes)).lines, outline: new Map() }]);
  return sendPassages(
    blocks.map((block) => ({ ...block, place: "" })),
    { hasScans: false, isCut: false },
  );
}

async function see(size: number, format: DocumentFormat | null): Promise<Seen> {
  if (format !== null)
    return (await import("./visible/document.ts")).seenInDocument(await firstBytes(size), format);
  const { seen, seenInText } = await import("./visible/seen.ts");
  if (!type.startsWith("image/")) return seenInText(await firstBytes(textBytesMax), type);
  const { recognize } = await import("./pages/ocr.ts");
  const { lines, isLegible } = await recognize(await firstBytes(size));
  return seen(lines.map(({ text }) => text).join("\n"), [], isLegible ? [] : ["the picture"]);
}

endInTime();
process.send?.(await inspect());
