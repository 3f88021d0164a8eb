/** Opens a stack of scans or a photo, and draws its pages one at a time. */
import type { Sharp } from "sharp";
import { TooMuchInside } from "../documents/parts.ts";
import { imageOf, openImage, type Pixels, pixelsMax, pixelsOf, reduced } from "./pixels.ts";

/** About 160 dpi on A4: enough for small handwriting and for codes. */
const longSide = 1_850;

export interface Pages {
  readonly count: number;
  /** From 0. The pixels are gray or RGB. The size is in points if the file has one, and otherwise in pixels. */
  draw(index: number): Promise<{ readonly pixels: Pixels; readonly width: number; readonly height: number }>;
  /** The JPEG file that is all that a page shows, as copiers make them. Null for any other page. */
  jpegOn?(index: number): Promise<Uint8Array | null>;
}

/** `type` is the file's media type. Throws if it's damaged. */
export function openPages(bytes: Buffer, type: string): Promise<Pages> {
  if (type === "application/pdf") return openPdf(bytes);
  return type.startsWith("image/hei") ? openHeic(bytes) : openPictures(bytes, type);
}

async function openPdf(bytes: Buffer): Promise<Pages> {
  const { PDFiumLibrary } = await import("@hyzyla/pdfium");
  const document = await (await PDFiumLibrary.init()).loadDocument(bytes);
  return {
    count: document.getPageCount(),
    async jpegOn(index) {
      const page = document.getPage(index);
      const only = page.getObjectCount() === 1 ? page.getObject(0) : null;
      const raw = only?.type === "image" ? await only.getImageDataRaw() : null;
      page.close();
      return raw?.filters.join() === "DCTDecode" && Math.max(raw.width, raw.height) <= 2 * longSide
        ? raw.data
        : null;
    },
    async draw(index) {
      const page = document.getPage(index);
      const { originalWidth: width, originalHeight: height } = page.getOriginalSize();
      const drawn = await page.render({
        scale: longSide / Math.max(width, height),
        colorSpace: "RGBA",
        transparent: false,
      });
      page.close();
      const pixels = reduced({ ...drawn, channels: 4 });
      return {
        pixels: pixels.channels === 1 ? pixels : await pixelsOf(imageOf(pixels).removeAlpha()),
        width,
        height,
      };
    },
  };
}

async function fitted(image: Sharp) {
  const pixels = await pixelsOf(
    image.resize(longSide, longSide, { fit: "inside" }).flatten({ background: "white" }).toColorspace("srgb"),
  );
  return { pixels: reduced(pixels), width: pixels.width, height: pixels.height };
}

/** A3 at 1,200 dpi, which is the most that copiers scan. A TIFF shrinks while it's read, so a page is never all in memory. */
const tiffPixelsMax = 300_000_000;

/** A copier's TIFF has many pages. */
async function openPictures(bytes: Buffer, type: string): Promise<Pages> {
  const isTiff = type === "image/tiff";
  const limit = isTiff ? tiffPixelsMax : pixelsMax;
  // The header says how large a page is, and reading it decodes no pixels.
  const headerOf = (index: number) => openImage(bytes, index, Number.MAX_SAFE_INTEGER).metadata();
  const { pages = 1 } = await headerOf(0);
  return {
    count: isTiff ? pages : 1,
    async draw(index) {
      const { width, height } = await headerOf(index);
      if (width * height > limit) throw new TooMuchInside(`page ${index + 1} is too large`);
      return fitted(openImage(bytes, index, limit));
    },
  };
}

/** The photos of iPhones. sharp's own build can't read them. */
async function openHeic(buffer: Buffer): Promise<Pages> {
  const { default: heic } = await import("heic-decode");

  return {
    count: 1,
    async draw() {
      const { data, width, height } = await heic({ buffer });
      return fitted(imageOf({ data: new Uint8Array(data.buffer), width, height, channels: 4 }));
    },
  };
}
