/** Measures the images in imported files. */
import { imageSize } from "image-size";

/** The library knows many more formats, and a damaged file in some of them sends it into an endless loop. */
const signature = /^(?:\x89PNG\r\n.\n|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBPVP8)/s;

/** The size of a PNG, JPEG, GIF or WebP image in pixels. Null for a damaged one, and for any other file. */
export function sizeOfImage(bytes: Buffer): { width: number; height: number } | null {
  if (!signature.test(bytes.toString("latin1", 0, 16))) return null;
  try {
    const { width, height } = imageSize(bytes);
    return width && height ? { width, height } : null;
  } catch {
    return null;
  }
}
