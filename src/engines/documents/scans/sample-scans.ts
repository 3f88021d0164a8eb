/** A blank exam and a copier, for tests. */
import { buffer } from "node:stream/consumers";
import { printedPdf } from "../sample-pdfs.ts";
import { newPdf } from "../writing/pdf-text.ts";
import { type Box, mapBox, scaling } from "./geometry.ts";
import { openPages } from "./open-pages.ts";
import { eachPixel, grayOf, imageOf, type Pixels } from "./pixels.ts";

const options = ["Mars", "Venus", "Saturn"].flatMap((planet, at) => [
  `0.7 w 80 ${842 - 332 - 24 * at} 11 11 re S`,
  [102, 330 + 24 * at, planet, 12] as const,
]);

/** Two pages: a name, a choice question with three boxes, and a question to write on. Their print needs no shrinking. */
export const sampleExam = printedPdf([
  [
    [60, 90, "Astronomy, first exam", 18],
    [60, 140, "Name: ______________________", 12],
    [60, 280, "Question 1 (2 points)", 12],
    [60, 302, "Which of these planets has rings that a small telescope shows?", 12],
    ...options,
  ],
  [
    [60, 120, "Question 2 (8 points)", 12],
    [60, 142, "Explain why the Moon always shows us the same side.", 12],
    [60, 164, "Use a sketch, and name the force that is responsible for it.", 12],
  ],
]);

/** The pages of a PDF, to write on. */
export async function sheetsOf(pdf: Buffer): Promise<Pixels[]> {
  const pages = await openPages(pdf, "application/pdf");
  const sheets: Pixels[] = [];
  for (let at = 0; at < pages.count; at++) sheets.push(await grayOf(imageOf((await pages.draw(at)).pixels)));
  return sheets;
}

/** Returns an A4 sheet with these boxes filled in, in points. `shade` goes from 0 for black to 255 for white. */
export function writtenOn(sheet: Pixels, boxes: readonly Box[], shade = 40): Pixels {
  const data = Uint8Array.from(sheet.data);
  for (const box of boxes)
    eachPixel(sheet, mapBox(scaling(sheet.width / 595), box), (_, x, y) => {
      data[y * sheet.width + x] = shade;
    });
  return { ...sheet, data };
}

/** A PDF as a copier makes it. Every sheet is a little skewed, and every other one is upside down. */
export async function scanned(sheets: readonly Pixels[]): Promise<Buffer> {
  const pdf = newPdf();
  for (const [at, sheet] of sheets.entries()) {
    const turned = imageOf(sheet).rotate(180 * (at % 2) + 1.5 - (at % 3), { background: "white" });
    pdf
      .addPage({ size: [595, 842], margin: 0 })
      .image(await turned.jpeg({ quality: 50 }).toBuffer(), 0, 0, { width: 595, height: 842 });
  }
  pdf.end();
  return buffer(pdf);
}
