/** Draws parts of a material's PDF. The file is fetched with the reader's own rights, like a download. */
import { read } from "../../client/client.ts";
import { atNode } from "../../client/nodes.ts";
import { bytesOf } from "../files/file-bytes.ts";
import type { PDFDocumentLoadingTask, PDFPageProxy } from "../files/pdf-open.ts";
import type { Area } from "./page-words.ts";

export interface PdfFile {
  readonly materialId: string;
  readonly sha256: string;
  readonly bytes: number;
  /** Whether it was made from a presentation, and so isn't the material's own file. */
  readonly isConverted?: boolean;
}

/** The pictures of a text share their file while they are being drawn. */
const openFiles = new Map<string, { task: PDFDocumentLoadingTask; users: number }>();

/** Opens one page for as long as `use` needs it. */
export async function withPdfPage<Result>(
  pdf: PdfFile,
  number: number,
  use: (page: PDFPageProxy) => Promise<Result>,
): Promise<Result> {
  const { openPdf } = await import("../files/pdf-open.ts");
  const { sha256, bytes } = pdf;
  const onLost = () => void openFiles.get(sha256)?.task.destroy();
  const file = openFiles.get(sha256) ?? {
    task: openPdf({ bytes, fetchBytes: bytesOf(() => urlOf(pdf)), onLoaded() {}, onLost }),
    users: 0,
  };
  openFiles.set(sha256, file);
  file.users++;
  try {
    return await use(await (await file.task.promise).getPage(number));
  } finally {
    if (--file.users === 0) {
      openFiles.delete(sha256);
      void file.task.destroy();
    }
  }
}

async function urlOf({ materialId, isConverted }: PdfFile): Promise<string> {
  if (!isConverted) return atNode((await read("materials.getCourseMaterial", { materialId })).url);
  const file = (await read("materials.getMaterialDocument", { materialId })).slides?.pdf;
  return file && "url" in file ? atNode(String(file.url)) : "";
}

/** An area of a page as a data URL. `scale` is the number of pixels for each point. */
export async function drawArea(page: PDFPageProxy, area: Area, scale: number): Promise<string> {
  const canvas = document.createElement("canvas");
  canvas.width = area.width * scale;
  canvas.height = area.height * scale;
  const viewport = page.getViewport({ scale, offsetX: -area.left * scale, offsetY: -area.top * scale });
  await page.render({ canvas, viewport }).promise;
  return canvas.toDataURL();
}
