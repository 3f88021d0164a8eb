/** Takes the pictures out of a page of a PDF, so that scans can be read without drawing the page. */
import { ImageKind, OPS, type PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";

interface Picture {
  readonly width: number;
  readonly height: number;
  /** A mask has no kind, and one bit per pixel. */
  readonly kind?: number;
  readonly data: Uint8Array;
}

/** Smaller pictures are logos and icons. */
const longSideMin = 400;
/** About a page at 350 dpi. More only costs time and memory. */
const pixelsMax = 12_000_000;

/** The ids of the page's pictures that are large enough to be a scan. */
export async function scanIdsOf(page: PDFPageProxy): Promise<string[]> {
  const { fnArray, argsArray } = await page.getOperatorList();
  const ids = fnArray.flatMap((operator, at): unknown[] => {
    if (operator === OPS.paintImageXObject && Math.max(argsArray[at][1], argsArray[at][2]) >= longSideMin)
      return [argsArray[at][0]];
    const mask = operator === OPS.paintImageMaskXObject ? argsArray[at][0] : null;
    return mask && Math.max(mask.width, mask.height) >= longSideMin ? [mask.data] : [];
  });
  return [...new Set(ids)].filter((id) => typeof id === "string");
}

/** The scans of a page as PGM files. Some scanners store a page in strips, so pictures of one width are joined. */
export async function scansOf(page: PDFPageProxy): Promise<Buffer[]> {
  const pictures: Picture[] = [];
  for (const id of await scanIdsOf(page)) {
    const objects = id.startsWith("g_") ? page.commonObjs : page.objs;
    const picture = await new Promise<Picture | null>((resolve) => objects.get(id, resolve));
    if (picture?.data) pictures.push(picture);
  }
  return [...Map.groupBy(pictures, ({ width }) => width)].map(([width, strips]) => {
    const step = Math.ceil(
      Math.sqrt(strips.reduce((sum, { height }) => sum + width * height, 0) / pixelsMax),
    );
    const pixels = Buffer.concat(strips.map((strip) => grayOf(strip, step)));
    const columns = Math.floor(width / step);
    return Buffer.concat([Buffer.from(`P5\n${columns} ${pixels.length / columns}\n255\n`), pixels]);
  });
}

/** Every `step`th pixel, as one byte. Green is close enough to brightness. */
function grayOf({ width, height, kind, data }: Picture, step: number): Uint8Array {
  const [columns, rows] = [Math.floor(width / step), Math.floor(height / step)];
  const brightness = (x: number, y: number) => {
    const at = y * width + x;
    if (kind === ImageKind.RGB_24BPP) return data[at * 3 + 1] ?? 255;
    if (kind === ImageKind.RGBA_32BPP) return data[at * 4 + 3] === 0 ? 255 : (data[at * 4 + 1] ?? 255);
    return (data[y * ((width + 7) >> 3) + (x >> 3)] ?? 255) & (128 >> (x & 7)) ? 255 : 0;
  };
  const gray = new Uint8Array(columns * rows);
  for (let y = 0; y < rows; y++)
    for (let x = 0; x < columns; x++) gray[y * columns + x] = brightness(x * step, y * step);
  return gray;
}
