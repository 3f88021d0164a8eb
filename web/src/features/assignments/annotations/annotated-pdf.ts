/**
 * Makes a PDF of a submitted PDF or image with its notes. Imports pdf-lib, so load this file when needed. Shapes are
 * drawn on the pages and comments are listed at the end, so that they print. Each comment is also a text annotation
 * (ISO 32000-1, 12.5.6.4), which PDF readers show and read aloud.
 */
import {
  BlendMode,
  degrees,
  LineCapStyle,
  PDFDocument,
  type PDFFont,
  PDFHexString,
  type PDFPage,
  rgb,
  StandardFonts,
} from "@cantoo/pdf-lib";
import { batchesOf } from "../../../../../src/base/batches.ts";
import { type NumberedAnnotation, type Point, pairs } from "./annotation.ts";
import { numberPosition, shapePath } from "./shape-path.ts";

const a4 = { width: 595, height: 842 };
const radius = 7;
const ink = rgb(0.7, 0.14, 0.1);
const marker = rgb(1, 0.84, 0.2);
/** Larger canvases stay empty on phones. */
const imagePxMax = 3_000;

interface CopyOptions {
  readonly isImage: boolean;
  readonly annotations: readonly NumberedAnnotation[];
  /** All notes as plain text, for the last pages. */
  readonly summary: string;
}

export async function annotatedPdf(original: ArrayBuffer, options: CopyOptions): Promise<Blob> {
  // The empty password opens files that are only protected against editing.
  const pdf = await (options.isImage ? pdfFromImage(original) : PDFDocument.load(original, { password: "" }));
  const font = await pdf.embedFont(StandardFonts.HelveticaBold);
  const pages = pdf.getPages();
  for (const annotation of options.annotations) {
    const page = pages[annotation.shape.page - 1];
    if (page !== undefined) drawAnnotation(page, annotation, font);
  }
  await addSummary(pdf, options.summary);
  return new Blob([new Uint8Array(await pdf.save())], { type: "application/pdf" });
}

/** The size of a page as readers display it, and a function from points on it to the PDF's own coordinates. */
function displayed(page: PDFPage) {
  const { x, y, width, height } = page.getCropBox();
  const angle = ((page.getRotation().angle % 360) + 360) % 360;
  function toPdf([right, down]: Point): Point {
    if (angle === 90) return [x + down, y + right];
    if (angle === 180) return [x + width - right, y + down];
    if (angle === 270) return [x + width - down, y + height - right];
    return [x + right, y + height - down];
  }
  const size: Point = angle % 180 === 0 ? [width, height] : [height, width];
  return { size, angle, toPdf };
}

function drawAnnotation(page: PDFPage, annotation: NumberedAnnotation, font: PDFFont): void {
  const { number, shape, comment, author } = annotation;
  const { size, angle, toPdf } = displayed(page);
  const at = (point: Point) => {
    const [x, y] = toPdf(point);
    return { x, y, rotate: degrees(angle) };
  };
  const points = pairs(shape.coordinates).map(([x, y]): Point => [x * size[0], y * size[1]]);
  const look =
    shape.kind === "highlight"
      ? { color: marker, opacity: 0.5, blendMode: BlendMode.Multiply }
      : { borderColor: ink, borderWidth: 1.75, borderLineCap: LineCapStyle.Round };
  if (shape.kind !== "comment") page.drawSvgPath(shapePath(shape.kind, points), { ...at([0, 0]), ...look });

  const center = numberPosition(shape.kind, points, radius);
  const [x, y] = toPdf(center);
  const label = String(number);
  const start: Point = [center[0] - font.widthOfTextAtSize(label, 8) / 2, center[1] + 3];
  page.drawCircle({ x, y, size: radius, color: ink });
  page.drawText(label, { ...at(start), font, size: 8, color: rgb(1, 1, 1) });
  if (comment.trim() === "") return;
  const { context } = page.doc;
  // An empty appearance keeps readers from covering the number with their own icon.
  const appearance = context.register(context.formXObject([], { BBox: [0, 0, 1, 1] }));
  const note = context.obj({
    Type: "Annot",
    Subtype: "Text",
    Rect: [x - radius, y - radius, x + radius, y + radius],
    Contents: PDFHexString.fromText(comment),
    T: PDFHexString.fromText(author.name),
    AP: { N: appearance },
  });
  page.node.addAnnot(context.register(note));
}

/** The browser decodes the image, so that all its formats work and photos are turned as they are on screen. */
async function pdfFromImage(bytes: ArrayBuffer): Promise<PDFDocument> {
  const image = await createImageBitmap(new Blob([bytes]));
  const scale = Math.min(1, imagePxMax / Math.max(image.width, image.height));
  const context = whiteCanvas(Math.ceil(image.width * scale), Math.ceil(image.height * scale));
  context.drawImage(image, 0, 0, context.canvas.width, context.canvas.height);
  const pdf = await PDFDocument.create();
  await addCanvasPage(pdf, context.canvas);
  return pdf;
}

/** The browser draws the text, because it has fonts for every language and the standard fonts of PDF don't. */
async function addSummary(pdf: PDFDocument, summary: string): Promise<void> {
  const [width, height, margin, lineHeight] = [a4.width * 2, a4.height * 2, 110, 32];
  const newPage = () => {
    const context = whiteCanvas(width, height);
    context.font = "22px system-ui, sans-serif";
    context.fillStyle = "#000";
    return context;
  };
  const measure = newPage();
  const fits = (line: string) => measure.measureText(line).width <= width - 2 * margin;
  const lines = summary.split("\n").flatMap((paragraph) => wrap(paragraph, fits));
  const linesPerPage = Math.floor((height - 2 * margin) / lineHeight);
  for (const batch of batchesOf(lines, linesPerPage)) {
    const context = newPage();
    for (const [at, line] of batch.entries())
      context.fillText(line, margin, margin + at * lineHeight, width - 2 * margin);
    await addCanvasPage(pdf, context.canvas);
  }
}

function wrap(paragraph: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  let line = "";
  for (const { segment } of new Intl.Segmenter(undefined, { granularity: "word" }).segment(paragraph)) {
    if (line !== "" && !fits(line + segment)) {
      lines.push(line);
      line = segment.trimStart();
    } else line += segment;
  }
  return [...lines, line];
}

function whiteCanvas(width: number, height: number): OffscreenCanvasRenderingContext2D {
  const context = new OffscreenCanvas(width, height).getContext("2d");
  if (context === null) throw new Error("This browser can't draw the copy.");
  context.fillStyle = "#fff";
  context.fillRect(0, 0, width, height);
  return context;
}

async function addCanvasPage(pdf: PDFDocument, canvas: OffscreenCanvas): Promise<void> {
  const blob = await canvas.convertToBlob({ type: "image/jpeg", quality: 0.9 });
  const image = await pdf.embedJpg(await blob.arrayBuffer());
  const { width, height } = image.scale(a4.width / image.width);
  pdf.addPage([width, height]).drawImage(image, { width, height });
}
