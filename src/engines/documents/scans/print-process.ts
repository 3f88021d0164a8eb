/** The process behind `printCopies`. pdfkit draws what we add, and pdf-lib puts the exam's pages under that, each stored once. */
import { buffer } from "node:stream/consumers";
import { degrees, drawPage, PDFDocument, PDFName } from "@cantoo/pdf-lib";
import { encode } from "uqr";
import { present } from "#base/assert.ts";
import { nextInput, serveReader } from "../far-side.ts";
import { newPdf, type Pdf, writeLine } from "../writing/pdf-text.ts";
import { type Box, grow, mapBox } from "./geometry.ts";
import type { PrintOrder } from "./scans.ts";
import {
  type BlankPage,
  band,
  codeBoxes,
  codeText,
  gridCell,
  type NumberGrid,
  onSheet,
  printedNameBox,
} from "./sheet.ts";

const rectangle = ({ left, top, right, bottom }: Box) => [left, top, right - left, bottom - top] as const;

function drawCode(pdf: Pdf, text: string, { left, top, right }: Box): void {
  const { data, size } = encode(text, { ecc: "Q", border: 0 });
  const modules = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `${x} ${y} 1 1 re` : [])));
  pdf
    .save()
    .translate(left, top)
    .scale((right - left) / size);
  pdf.addContent(modules.join(" ")).fill("black").restore();
}

function drawGrid(pdf: Pdf, grid: NumberGrid, page: BlankPage): void {
  const placed = (box: Box) => mapBox(onSheet(page), box);
  pdf
    .lineWidth(0.6)
    .rect(...rectangle(placed(grid.box)))
    .fill("white");
  for (let column = 0; column < grid.digits; column++) {
    pdf.rect(...rectangle(grow(placed(gridCell(grid, column, 0)), -0.5))).stroke("black");
    for (let digit = 0; digit < 10; digit++) {
      const [left, top, side] = rectangle(placed(gridCell(grid, column, digit + 1)));
      const [x, y] = [left + side / 2, top + side / 2];
      pdf.circle(x, y, 0.42 * side).stroke("black");
      writeLine(pdf, {
        text: String(digit),
        x,
        y: y + 0.17 * side,
        size: 0.48 * side,
        color: "#777777",
        align: "center",
      });
    }
  }
}

function drawAdditions({ exam, pages, grid, copies }: PrintOrder): Promise<Buffer> {
  const pdf = newPdf();
  for (const { number: copy, name } of copies)
    for (const [at, page] of pages.entries()) {
      const [{ width, height }, middle] = [page, { x: page.width / 2, align: "center" } as const];
      pdf.addPage({ size: [width, height], margin: 0 });
      for (const [corner, box] of codeBoxes(page).entries())
        drawCode(pdf, codeText({ exam, copy, page: at + 1, corner }), box);
      // Print the copy and page number as text too, so that a person can place a page whose codes can't be read.
      writeLine(pdf, {
        ...middle,
        text: `#${copy}  ·  ${at + 1}/${pages.length}`,
        y: height - band / 2,
        size: 11,
      });
      if (at > 0) continue;
      writeLine(pdf, { ...middle, text: name, y: printedNameBox(page).bottom - 12, size: 14, face: "bold" });
      if (grid !== null) drawGrid(pdf, grid, page);
    }
  pdf.end();
  return buffer(pdf);
}

await serveReader(async function* (bytes): AsyncGenerator<Uint8Array> {
  const order = present(await nextInput<PrintOrder>(), "there is an order");
  const printed = await PDFDocument.load(await drawAdditions(order));
  // A PDF that only forbids changes is encrypted with an empty password.
  const originals = (await PDFDocument.load(bytes, { password: "" })).getPages();
  const underlays = [];
  for (const [at, original] of originals.entries()) {
    const page = present(order.pages[at], "it's the same file");
    const { x: left, y: bottom, width, height } = original.getCropBox();
    // pdf-lib refuses a page without contents.
    original.pushOperators();
    const { ref } = await printed.embedPage(original, {
      left,
      bottom,
      right: left + width,
      top: bottom + height,
    });
    const turns = (((original.getRotation().angle / 90) % 4) + 4) % 4;
    const [x, top] = [page.x + (turns >= 2 ? page.scale * page.width : 0), page.height - page.y];
    const y = turns === 1 || turns === 2 ? top : top - page.scale * page.height;
    const none = degrees(0);
    const options = {
      x,
      y,
      xScale: page.scale,
      yScale: page.scale,
      rotate: degrees(-90 * turns),
      xSkew: none,
      ySkew: none,
    };
    const contents = printed.context.register(printed.context.contentStream(drawPage("Exam", options)));
    underlays.push({ ref, contents });
  }
  for (const [at, sheet] of printed.getPages().entries()) {
    const { ref, contents } = present(underlays[at % underlays.length], "each page has one");
    sheet.node.setXObject(PDFName.of("Exam"), ref);
    sheet.node.normalizedEntries().Contents?.insert(0, contents);
  }
  const [last] = order.pages.slice(-1);
  if (order.isDoubleSided && order.pages.length % 2 === 1 && last !== undefined)
    for (let copy = order.copies.length; copy > 0; copy--)
      printed.insertPage(copy * order.pages.length, [last.width, last.height]);
  yield await printed.save();
});
