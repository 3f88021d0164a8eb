/** A page as pixels, drawn by PDFium: where its ink is, and parts of it as PNG files. */
import { hash } from "node:crypto";
import type { PDFiumDocument } from "@hyzyla/pdfium";
import { encode } from "fast-png";
import type { Picture } from "./cut.ts";
import type { PageArea } from "./strips.ts";

/** The most pixels on a side of the picture. A very large page, such as a poster, is drawn at a lower resolution. */
const sideMaxDefault = 3_200;
/** Pixels darker than this count as ink. Shaded boxes and the noise of a scan are lighter. */
const inkBelow = 190;
/** Ink with less color than this, on a scale up to 255, counts as gray. */
const chromaMin = 40;

export function pictureOf(bytes: Uint8Array, mediaType: string): Picture {
  return { imageId: hash("sha256", bytes).slice(0, 32), mediaType, bytes };
}

export type Box = Omit<PageArea, "page">;

/** Red, green and blue of each pixel, row by row. */
export interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
}

export const pngOf = (pixels: Pixels): Picture => pictureOf(encode({ ...pixels, channels: 3 }), "image/png");

export interface Bitmap {
  /** In points, like everything that goes in and out. */
  readonly width: number;
  readonly height: number;
  /** Visits the pixels that have ink, row by row. */
  eachInk(box: Box, visit: (x: number, y: number) => void): void;
  /** How many pixels have ink, in each point of the page's height. */
  inkByRow(left: number, right: number): number[];
  /** The part of `box` that has ink, or null. */
  inked(box: Box): Box | null;
  /** The color of most ink: from 1 to 6 around the color wheel, or 0 for gray. */
  hue(box: Box): number;
  crop(box: Box): Pixels;
  /** A copy in which these boxes are white. */
  without(boxes: readonly Box[]): Bitmap;
}

/** `wanted` is the number of pixels for each point. */
export async function drawPage(
  document: PDFiumDocument,
  number: number,
  wanted: number,
  sideMax = sideMaxDefault,
): Promise<Bitmap> {
  const page = document.getPage(number - 1);
  const { originalWidth: width, originalHeight: height } = page.getOriginalSize();
  const scale = Math.min(wanted, sideMax / Math.max(width, height));
  const drawn = await page.render({ scale, colorSpace: "RGBA", transparent: false });
  page.close();
  return bitmapOf(drawn, { width, height, scale });
}

/** `drawn` has four bytes for each pixel. */
function bitmapOf(drawn: Pixels, page: Readonly<Record<"width" | "height" | "scale", number>>): Bitmap {
  const { width, height, scale } = page;
  const { data } = drawn;
  const pixel = (points: number, max: number) => Math.max(0, Math.min(max, Math.round(points * scale)));
  const pixelsOf = ({ left, top, right, bottom }: Box) =>
    [
      pixel(left, drawn.width),
      pixel(top, drawn.height),
      pixel(right, drawn.width),
      pixel(bottom, drawn.height),
    ] as const;

  function eachInk(box: Box, visit: (x: number, y: number, at: number) => void): void {
    const [left, top, right, bottom] = pixelsOf(box);
    for (let y = top; y < bottom; y++)
      for (let x = left, at = 4 * (y * drawn.width + left); x < right; x++, at += 4)
        if ((data[at] ?? 0) + (data[at + 1] ?? 0) + (data[at + 2] ?? 0) < 3 * inkBelow)
          visit(x / scale, y / scale, at);
  }

  const bitmap: Bitmap = {
    width,
    height,
    eachInk,
    inkByRow(left, right) {
      const rows = Array.from({ length: Math.ceil(height) }, () => 0);
      eachInk({ left, top: 0, right, bottom: height }, (_, y) => {
        rows[Math.floor(y)] = (rows[Math.floor(y)] ?? 0) + 1;
      });
      return rows;
    },
    inked(box) {
      let found = null as { -readonly [Side in keyof Box]: number } | null;
      eachInk(box, (x, y) => {
        found ??= { left: x, top: y, right: x, bottom: y };
        found.left = Math.min(found.left, x);
        found.right = Math.max(found.right, x);
        found.bottom = y;
      });
      return found;
    },
    hue(box) {
      const counts = Array.from({ length: 7 }, () => 0);
      eachInk(box, (_x, _y, at) => {
        const hue = hueOf(data[at] ?? 0, data[at + 1] ?? 0, data[at + 2] ?? 0);
        counts[hue] = (counts[hue] ?? 0) + 1;
      });
      return counts.indexOf(Math.max(...counts));
    },
    crop(box) {
      const [left, top, right, bottom] = pixelsOf(box);
      const size = { width: Math.max(1, right - left), height: Math.max(1, bottom - top) };
      const rgb = new Uint8Array(3 * size.width * size.height).fill(255);
      for (let y = top, to = 0; y < bottom; y++)
        for (let x = left, from = 4 * (y * drawn.width + left); x < right; x++, from += 4)
          for (let channel = 0; channel < 3; channel++) rgb[to++] = data[from + channel] ?? 255;
      return { ...size, data: rgb };
    },
    without(boxes) {
      if (boxes.length === 0) return bitmap;
      const copy = Uint8Array.from(data);
      for (const [left, top, right, bottom] of boxes.map(pixelsOf))
        for (let y = top; y < bottom; y++)
          copy.fill(255, 4 * (y * drawn.width + left), 4 * (y * drawn.width + right));
      return bitmapOf({ width: drawn.width, height: drawn.height, data: copy }, page);
    },
  };
  return bitmap;
}

function hueOf(red: number, green: number, blue: number): number {
  const [across, up] = [red - (green + blue) / 2, (Math.sqrt(3) / 2) * (green - blue)];
  if (Math.hypot(across, up) < chromaMin) return 0;
  return 1 + ((Math.round((3 * Math.atan2(up, across)) / Math.PI) + 6) % 6);
}
