/** Checks an image when it's added, so that it can't break an export later. */
import { promisify } from "node:util";
import { inflate } from "node:zlib";
import { imageSize } from "image-size";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Size } from "../layout/page.ts";

const sideMax = 3_000;
const refusal = (message: string) => invalidField("uploadId", message);

/** The size of a PNG or JPEG image in pixels. */
export async function measureImage(bytes: Buffer): Promise<Size> {
  const {
    width = 0,
    height = 0,
    orientation = 1,
  } = await read(bytes).catch(() => {
    throw refusal("This image is damaged or too large. Save it again at a smaller size.");
  });
  if (Math.min(width, height) < 1 || Math.max(width, height) > sideMax)
    throw refusal(`An image can have up to ${sideMax} pixels on each side.`);
  // Browsers would rotate the image by its orientation tag, and PowerPoint wouldn't.
  if (orientation > 1)
    throw refusal("This photo is stored rotated. Save it upright, or add it in the browser.");
  return { width, height };
}

async function read(bytes: Buffer) {
  // This library also reads the orientation of a photo.
  const size = imageSize(bytes);
  if (size.type !== "png") return size;
  const pixels: Buffer[] = [];
  for (let at = 8; ; at += 12 + bytes.readUInt32BE(at)) {
    const chunk = bytes.toString("latin1", at + 4, at + 8);
    if (chunk === "IEND") break;
    // We measure by the first header, but pdfkit would reserve memory by the last.
    if ((chunk === "IHDR") !== (at === 8) || chunk === "") throw new Error("not a well-formed PNG");
    if (chunk === "IDAT") pixels.push(bytes.subarray(at + 8, at + 8 + bytes.readUInt32BE(at)));
  }
  // Unpack the pixels here with a size limit, because pdfkit later unpacks them without one.
  await promisify(inflate)(Buffer.concat(pixels), { maxOutputLength: 5 * sideMax ** 2 });
  return size;
}
