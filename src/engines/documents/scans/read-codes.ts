/** Reads the QR codes on a scanned page, with ZXing. */
import { readFileSync } from "node:fs";
import type { Sharp } from "sharp";
import { prepareZXingModule, readBarcodes } from "zxing-wasm/reader";
import {
  type Affine,
  centerOf,
  compose,
  cornersOf,
  fitAffine,
  fitSimilarity,
  type Point,
} from "./geometry.ts";
import { imageOf, type Pixels, pixelsOf } from "./pixels.ts";
import { type BlankPage, codeBoxes, onSheet, type PageCode, parseCode } from "./sheet.ts";

// Without this, it would download its program.
const program = readFileSync(new URL(import.meta.resolve("zxing-wasm/reader/zxing_reader.wasm")));
prepareZXingModule({ overrides: { wasmBinary: new Uint8Array(program).buffer } });

/** `corners` are in pixels, clockwise from the code's own top left. */
export type FoundCode = PageCode & { readonly corners: readonly Point[] };

/** As it is, then for specks, then for faded or dithered print. */
const cleanUps: readonly ((image: Sharp) => Sharp)[] = [
  (image) => image,
  (image) => image.median(3),
  (image) => image.blur(1.1).normalize(),
];

/** Our codes on the page. It stops looking once it has two, which are enough to straighten it. */
export async function readCodes(gray: Pixels): Promise<FoundCode[]> {
  const found = new Map<string, FoundCode>();
  for (const cleanUp of cleanUps) {
    const { data, width, height } = await pixelsOf(cleanUp(imageOf(gray)).toColorspace("srgb").ensureAlpha());
    const image = {
      data: new Uint8ClampedArray(data),
      width,
      height,
      colorSpace: "srgb",
    } as const;
    for (const { text, position } of await readBarcodes(image, {
      formats: ["QRCode"],
      tryInvert: false,
      tryDownscale: false,
    })) {
      const code = parseCode(text);
      const { topLeft, topRight, bottomRight, bottomLeft } = position;
      const corners = [topLeft, topRight, bottomRight, bottomLeft].map(({ x, y }): Point => [x, y]);
      if (code !== null) found.set(text, { ...code, corners });
    }
    if (found.size >= 2) break;
  }
  return [...found.values()];
}

/** From the blank exam's page to the pixels of the scan. It takes three codes to see that a feeder has stretched a page. */
export function mapFromCodes(codes: readonly FoundCode[], page: BlankPage): Affine {
  const printed = codeBoxes(page).map(cornersOf);
  const [from, to] = [codes.map(({ corner }) => printed[corner] ?? []), codes.map(({ corners }) => corners)];
  const fromSheet =
    codes.length === 3
      ? fitAffine(from.map(centerOf), to.map(centerOf))
      : fitSimilarity(from.flat(), to.flat());
  return compose(fromSheet, onSheet(page));
}
