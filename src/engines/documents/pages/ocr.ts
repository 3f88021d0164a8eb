/** Recognizes printed text in a picture with Tesseract. */

import type Tesseract from "tesseract.js";
import { asMarkdown } from "../passages/blocks.ts";
import type { Line } from "./layout.ts";
import { startWorker } from "./ocr-worker.ts";

/** Out of 100. Below this, "text" is usually leaves, stars or handwriting. */
const confidenceMin = 55;
/** A page needs this many characters to count as legible, or, if most are doubtful, as sideways or upside down. */
const turnedCharactersMin = 30;

export interface Recognized {
  readonly lines: Line[];
  /** False if there is hardly any text, or if doubtful lines such as handwriting were left out. */
  readonly isLegible: boolean;
}

let started: Promise<Tesseract.Worker> | undefined;

/** The lines in a picture file, scaled so that its usual font has `bodySize`. Throws if it is no picture. */
export async function recognize(picture: Buffer, bodySize = 11): Promise<Recognized> {
  started ??= startWorker();
  const worker = await started;
  const read = async (file: Buffer) =>
    (await worker.recognize(file, { rotateAuto: true }, { blocks: true })).data;
  let best = await read(picture);
  for (const file of turnsOf(picture)) {
    if (!isTurned(best)) break;
    const turned = await read(file);
    if (worthOf(turned) > worthOf(best)) best = turned;
  }
  const lines = sureLines(best);
  const usual = lines.map(heightOf).sort((a, b) => a - b)[(lines.length - 1) >> 1] || 1;
  const scale = bodySize / usual;
  const scaled = lines.map((line) => ({
    text: line.text.trim(),
    markdown: asMarkdown(line.text.trim()),
    left: line.bbox.x0 * scale,
    right: line.bbox.x1 * scale,
    baseline: line.baseline.y0 * scale,
    // Measured heights vary, so only a clear difference counts.
    size: heightOf(line) > 1.3 * usual ? 1.5 * bodySize : bodySize,
    isMonospace: false,
  }));
  return {
    lines: scaled,
    isLegible: worthOf(best) >= Math.max(turnedCharactersMin, 0.85 * best.text.length),
  };
}

/** The rows of an upright page from top to bottom, in pixels. A number in the margin stays in the row of its text. */
export async function recognizeRows(picture: Buffer): Promise<Tesseract.Line[]> {
  started ??= startWorker();
  const worker = await started;
  const { PSM } = (await import("tesseract.js")).default;
  await worker.setParameters({ tessedit_pageseg_mode: PSM.SINGLE_BLOCK });
  return sureLines((await worker.recognize(picture, {}, { blocks: true })).data);
}

/**
 * A JPEG or PGM file turned in the three other ways. The library's own rotation cuts off the ends of a page, but it
 * follows an EXIF orientation anywhere in the first bytes, so we put one in a comment.
 */
function* turnsOf(picture: Buffer): Generator<Buffer> {
  for (const orientation of [6, 8, 3]) {
    const tag = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation];
    const inserted = (at: number, bytes: number[]) =>
      Buffer.concat([picture.subarray(0, at), Buffer.from(bytes), picture.subarray(at)]);
    if (picture[0] === 0xff) yield inserted(2, [0xff, 0xfe, 0, tag.length + 2, ...tag]);
    if (picture.toString("latin1", 0, 3) === "P5\n") yield inserted(3, [0x23, ...tag, 0x0a]);
  }
}

const heightOf = (line: Tesseract.Line) => line.rowAttributes.rowHeight;
const isUpright = ({ bbox }: Tesseract.Line) => bbox.x1 - bbox.x0 > bbox.y1 - bbox.y0;
const isTurned = (page: Tesseract.Page) =>
  page.text.length >= turnedCharactersMin && worthOf(page) < 0.4 * page.text.length;

function worthOf(page: Tesseract.Page): number {
  return sureLines(page).reduce((sum, line) => sum + (isUpright(line) ? line.text.length : 0), 0);
}

function sureLines({ blocks }: Tesseract.Page): Tesseract.Line[] {
  return (blocks ?? [])
    .flatMap(({ paragraphs }) => paragraphs.flatMap(({ lines }) => lines))
    .filter(({ confidence, text }) => confidence >= confidenceMin && /[\p{L}\d].*[\p{L}\d]/u.test(text));
}
