/** Images in memory, and what sharp does with them. Only processes of the reader load this. */
import sharp, { type Sharp } from "sharp";
import { type Affine, type Box, mapBox } from "./geometry.ts";

// Files come from strangers, so only these formats are ever parsed.
sharp.block({ operation: ["VipsForeignLoad"] });
sharp.unblock({
  operation: ["Jpeg", "Png", "Tiff", "Webp"].map((format) => `VipsForeignLoad${format}Buffer`),
});
sharp.cache(false);
sharp.concurrency(1);

/** Row by row: gray, RGB or RGBA. */
export interface Pixels {
  readonly data: Uint8Array;
  readonly width: number;
  readonly height: number;
  readonly channels: 1 | 2 | 3 | 4;
}

/** sharp would turn gray into RGB, which takes three times as long. */
export function imageOf({ data, width, height, channels }: Pixels): Sharp {
  const image = sharp(data, { raw: { width, height, channels } });
  return channels === 1 ? image.toColorspace("b-w") : image;
}

/** More than any phone's camera has. */
export const pixelsMax = 60_000_000;

/** Opens a JPEG, PNG, TIFF or WebP file. `page` counts from 0. */
export const openImage = (bytes: Uint8Array, page = 0, limitInputPixels = pixelsMax): Sharp =>
  sharp(bytes, { page, limitInputPixels, autoOrient: true, failOn: "truncated" });

export async function pixelsOf(image: Sharp): Promise<Pixels> {
  const { data, info } = await image.raw().toBuffer({ resolveWithObject: true });
  return { data, width: info.width, height: info.height, channels: info.channels };
}

export const grayOf = (image: Sharp): Promise<Pixels> => pixelsOf(image.removeAlpha().toColorspace("b-w"));

/** Gray if the file is. */
export async function decodeJpeg(bytes: Uint8Array): Promise<Pixels> {
  const { channels } = await openImage(bytes).metadata();
  return pixelsOf(openImage(bytes).toColorspace(channels === 1 ? "b-w" : "srgb"));
}

/** Drops the channels of RGB or RGBA pixels that say nothing. With `evenIfColored`, the result is always gray. */
export function reduced(pixels: Pixels, evenIfColored = false): Pixels {
  const { data, width, height, channels } = pixels;
  if (channels === 1) return pixels;
  const gray = new Uint8Array(width * height);
  let isColored = false;
  for (let at = 0, from = 0; at < gray.length; at++, from += channels) {
    const red = data[from] ?? 0;
    const green = data[from + 1] ?? 0;
    const blue = data[from + 2] ?? 0;
    gray[at] = (77 * red + 150 * green + 29 * blue) >> 8;
    isColored ||= Math.abs(red - green) + Math.abs(green - blue) > 12;
  }
  return isColored && !evenIfColored ? pixels : { data: gray, width, height, channels: 1 };
}

/** Without any metadata, such as where a photo was taken. */
export const jpegOf = (pixels: Pixels): Promise<Buffer> =>
  imageOf(pixels).jpeg({ quality: 78, optimizeCoding: false }).toBuffer();

export const sizeOf = ({ width, height }: Pixels): Box => ({ left: 0, top: 0, right: width, bottom: height });

const rounded = ({ left, top, right, bottom }: Box) =>
  [Math.round(left), Math.round(top), Math.round(right), Math.round(bottom)] as const;

/** Copies a part. What is outside the image is white. */
export function crop(from: Pixels, box: Box): Pixels {
  const [left, top, right, bottom] = rounded(box);
  const { channels } = from;
  const [width, height] = [Math.max(1, right - left), Math.max(1, bottom - top)];
  const data = new Uint8Array(width * height * channels).fill(255);
  const [start, end] = [Math.max(0, left), Math.min(from.width, right)];
  for (let y = Math.max(0, top); y < Math.min(from.height, bottom) && start < end; y++)
    data.set(
      from.data.subarray((y * from.width + start) * channels, (y * from.width + end) * channels),
      ((y - top) * width + start - left) * channels,
    );
  return { data, width, height, channels };
}

/** Paints a part light gray, in place. */
export function cover({ data, width, height, channels }: Pixels, box: Box): void {
  const [left, top, right, bottom] = rounded(box);
  const column = (x: number) => Math.min(width, Math.max(0, x));
  for (let y = Math.max(0, top); y < Math.min(height, bottom); y++)
    data.fill(236, (y * width + column(left)) * channels, (y * width + column(right)) * channels);
}

/** Moves every pixel by `map`, and returns the part in `box`. */
export async function warp(from: Pixels, map: Affine, box: Box): Promise<Pixels> {
  const { a, b, c, d } = map;
  // libvips starts its result at the top left of where the linear part takes the image.
  const [left, top] = rounded(mapBox({ ...map, x: 0, y: 0 }, sizeOf(from)));
  const moved = await pixelsOf(
    imageOf(from).affine([a, b, c, d], { background: "white", interpolator: "bilinear" }),
  );
  const [x, y] = [Math.round(map.x + left), Math.round(map.y + top)];
  return crop(moved, { left: box.left - x, top: box.top - y, right: box.right - x, bottom: box.bottom - y });
}

/** Visits the pixels of a gray image that are in `box`. */
export function eachPixel(
  gray: Pixels,
  box: Box,
  visit: (value: number, x: number, y: number) => void,
): void {
  const [left, top, right, bottom] = rounded(box);
  for (let y = Math.max(0, top); y < Math.min(gray.height, bottom); y++)
    for (let x = Math.max(0, left); x < Math.min(gray.width, right); x++)
      visit(gray.data[y * gray.width + x] ?? 255, x, y);
}

/** How light the paper is in a part of a gray image. Recycled paper and photos are far from white. */
export function paperLevel(gray: Pixels, box: Box): number {
  const counts = new Uint32Array(256);
  let left = 0;
  eachPixel(gray, box, (value) => {
    counts[value] = (counts[value] ?? 0) + 1;
    left += 0.3;
  });
  return counts.findLastIndex((count) => {
    left -= count;
    return left <= 0;
  });
}
