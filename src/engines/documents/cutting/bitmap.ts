/** A page as pixels, drawn by PDFium: where its ink is, and parts of it as PNG files. */
import { hash } from "node:crypto";
import type { PDFiumDocument } from "@hyzyla/pdfium";
import { encode } from "fast-png";
import type { PageArea, Picture } from "./cut.ts";

/** A poster is drawn smaller. */
const sideMax = 3_200;
/** Shaded boxes and the noise of a scan are lighter. */
const inkBelow = 190;

export function pictureOf(bytes: Uint8Array, mediaType: string): Picture {
  return { imageId: hash("sha256", bytes).slice(0, 32), mediaType, bytes };
}

type Box = Omit<PageArea, "page">;

export interface Bitmap {
  /** In points, like everything that goes in and out. */
  readonly width: number;
  readonly height: number;
  /** How many pixels have ink, in each point of the page's height. */
  inkByRow(left: number, right: number): number[];
  /** The part of `box` that has ink, or null. */
  inked(box: Box): Box | null;
  png(box: Box): Picture;
}

/** `wanted` is the number of pixels for each point. */
export async function drawPage(document: PDFiumDocument, number: number, wanted: number): Promise<Bitmap> {
  const page = document.getPage(number - 1);
  const { originalWidth: width, originalHeight: height } = page.getOriginalSize();
  const scale = Math.min(wanted, sideMax / Math.max(width, height));
  const drawn = await page.render({ scale, colorSpace: "RGBA", transparent: false });
  page.close();
  const { data } = drawn;
  const pixel = (points: number, max: number) => Math.max(0, Math.min(max, Math.round(points * scale)));
  const pixelsOf = ({ left, top, right, bottom }: Box) =>
    [
      pixel(left, drawn.width),
      pixel(top, drawn.height),
      pixel(right, drawn.width),
      pixel(bottom, drawn.height),
    ] as const;

  function eachInk(box: Box, visit: (x: number, y: number) => void): void {
    const [left, top, right, bottom] = pixelsOf(box);
    for (let y = top; y < bottom; y++)
      for (let x = left, at = 4 * (y * drawn.width + left); x < right; x++, at += 4)
        if ((data[at] ?? 0) + (data[at + 1] ?? 0) + (data[at + 2] ?? 0) < 3 * inkBelow)
          visit(x / scale, y / scale);
  }

  return {
    width,
    height,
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
    png(box) {
      const [left, top, right, bottom] = pixelsOf(box);
      const size = { width: Math.max(1, right - left), height: Math.max(1, bottom - top) };
      const rgb = new Uint8Array(3 * size.width * size.height).fill(255);
      for (let y = top, to = 0; y < bottom; y++)
        for (let x = left, from = 4 * (y * drawn.width + left); x < right; x++, from += 4)
          for (let channel = 0; channel < 3; channel++) rgb[to++] = data[from + channel] ?? 255;
      return pictureOf(encode({ ...size, data: rgb, channels: 3 }), "image/png");
    },
  };
}
