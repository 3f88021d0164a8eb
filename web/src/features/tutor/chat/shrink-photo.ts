/** A phone's photos are often too large for a hosted model. */
import { hostedPhotoBytesMax } from "../../../../../src/shared/tutor-lesson.ts";

/** Enough for a page of handwriting. */
const pixelsMax = 2_400;

/** A smaller JPEG in place of a large photo. Any other file stays as it is. */
export async function shrinkPhoto(file: File): Promise<File> {
  const { type, size, name } = file;
  const picture =
    type === "image/jpeg" && size > hostedPhotoBytesMax && (await createImageBitmap(file).catch(() => null));
  if (!picture) return file;
  const scale = Math.min(1, pixelsMax / Math.max(picture.width, picture.height));
  const canvas = new OffscreenCanvas(Math.ceil(picture.width * scale), Math.ceil(picture.height * scale));
  canvas.getContext("2d")?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return new File([await canvas.convertToBlob({ type, quality: 0.8 })], name, { type });
}
