/** The process behind `writePapers`. */
import { buffer } from "node:stream/consumers";
import { nextInput, serveChunks } from "../far-side.ts";
import { widthOf } from "../writing/fonts.ts";
import { newPdf, type Pdf, writeLine } from "../writing/pdf-text.ts";
import type { MarkedPaper } from "./scans.ts";

const [width, height, margin, size] = [595, 842, 56, 11];
const noteColor = "#b3261e";

function wrapped(text: string): string[] {
  const lines = [""];
  for (const { segment } of new Intl.Segmenter(undefined, { granularity: "word" }).segment(text)) {
    const line = `${lines.at(-1)}${segment}`;
    if (size * widthOf(line, "regular") > width - 3 * margin) lines.push(segment.trimStart());
    else lines[lines.length - 1] = line;
  }
  return lines;
}

function writeGrades(pdf: Pdf, lines: MarkedPaper["lines"]): void {
  let y = Infinity;
  for (const { text, isBold } of lines)
    for (const line of wrapped(text)) {
      y += (isBold ? 2 : 1.4) * size;
      if (y > height - margin) {
        pdf.addPage({ size: [width, height], margin: 0 });
        y = margin;
      }
      writeLine(pdf, {
        text: line,
        x: margin + (isBold ? 0 : 16),
        y,
        size,
        face: isBold ? "bold" : "regular",
      });
    }
}

await serveChunks(async function* (): AsyncGenerator<Uint8Array> {
  for (let paper = await nextInput<MarkedPaper>(); paper !== null; paper = await nextInput<MarkedPaper>()) {
    // Without the time, the same paper always gives the same file, which is stored once.
    const pdf = newPdf({ info: { Creator: "Lyceum", CreationDate: new Date(0) } });
    writeGrades(pdf, paper.lines);
    for (const { jpeg, box, name, notes } of paper.pages) {
      const page = { width: box.right - box.left, height: box.bottom - box.top };
      pdf.addPage({ size: [page.width, page.height], margin: 0 }).image(Buffer.from(jpeg), 0, 0, page);
      if (name !== null) {
        const { left, top, right, bottom } = name.box;
        pdf.image(Buffer.from(name.jpeg), left - box.left, top - box.top, {
          width: right - left,
          height: bottom - top,
        });
      }
      for (const { x, y, label } of notes) {
        pdf.circle(x - box.left, y - box.top, 3).fill(noteColor);
        writeLine(pdf, {
          text: label,
          x: x - box.left + 6,
          y: y - box.top + 4,
          size,
          face: "bold",
          color: noteColor,
        });
      }
    }
    pdf.end();
    yield await buffer(pdf);
  }
});
