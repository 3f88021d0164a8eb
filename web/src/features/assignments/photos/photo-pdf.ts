/** Turns photos into the pages of a PDF, in the browser. */

/** Enough for handwriting on a full page, at about 400 kB. */
const pixelsMax = 2_000;
const jpegQuality = 0.8;
/** The long side of A4, in points. */
const pagePointsMax = 842;

export interface Photo {
  readonly id: string;
  readonly jpeg: Blob;
}

/**
 * Makes an image upright and smaller, and turns it clockwise if asked. That also drops its metadata, such as where it
 * was taken. Rejects if the browser can't read it.
 */
export async function preparePhoto(image: Blob, { isTurned = false } = {}): Promise<Photo> {
  const bitmap = await createImageBitmap(image);
  const scale = Math.min(1, pixelsMax / Math.max(bitmap.width, bitmap.height));
  const [width, height] = [Math.ceil(bitmap.width * scale), Math.ceil(bitmap.height * scale)];
  const canvas = isTurned ? new OffscreenCanvas(height, width) : new OffscreenCanvas(width, height);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("This browser can't draw images.");
  // JPEG has no transparency, and would make it black.
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  if (isTurned) context.setTransform(0, 1, -1, 0, height, 0);
  context.drawImage(bitmap, 0, 0, width, height);
  bitmap.close();
  const jpeg = await canvas.convertToBlob({ type: "image/jpeg", quality: jpegQuality });
  return { id: crypto.randomUUID(), jpeg };
}

/** One page for each photo, in the photo's own shape. */
export async function pdfOfPhotos(photos: readonly Photo[], fileName: string): Promise<File> {
  const { PDFDocument } = await import("@cantoo/pdf-lib");
  const pdf = await PDFDocument.create();
  for (const { jpeg } of photos) {
    const image = await pdf.embedJpg(await jpeg.arrayBuffer());
    const { width, height } = image.scaleToFit(pagePointsMax, pagePointsMax);
    pdf.addPage([width, height]).drawImage(image, { width, height });
  }
  return new File([new Uint8Array(await pdf.save())], fileName, { type: "application/pdf" });
}
