/**
 * Prints the slides, the problem sheet and the exam of the demo's course in slides. Run
 * `node test/print-lectures.ts [FONT…]` when a source changes, and commit the result. With files of handwriting fonts, it
 * also fills in the exam and makes its scans. We used Caveat, Nanum Pen Script and Gaegu.
 */
import { glob, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import sharp from "sharp";
import { papers } from "#app/demo/lectures/papers.ts";
import { newPdf } from "#engines/documents/writing/pdf-text.ts";
import { launchBrowser } from "../web/test/browser.ts";

const content = resolve(import.meta.dirname, "../src/app/demo/content/motion");
const fonts = process.argv.slice(2);
const browser = await launchBrowser();
// A4 at about 150 dpi.
const page = await browser.newPage({ viewport: { width: 794, height: 1123 }, deviceScaleFactor: 1.6 });

const styleOf = (font: string, at: number) => `
  @font-face { font-family: hand; src: url("${pathToFileURL(font)}") }
  body { rotate: ${0.8 - 0.5 * (at % 4)}deg }
  .ink { position: absolute; overflow: visible; font: 28px/1.5 hand; color: #333; white-space: pre; rotate: ${(at % 3) - 1.4}deg }
  .ink path { fill: none; stroke: #333; stroke-width: 2; stroke-linecap: round }
  sup { font-size: 0.65em; line-height: 0 }`;

const writing = (text: string, left: number, top: number) =>
  `<span class="ink" style="left: ${left}px; top: ${top}px">${text.replaceAll("²", "<sup>2</sup>")}</span>`;
const drawing = (path: string) => `<svg class="ink" width="15" height="15"><path d="${path}" /></svg>`;
const cross = drawing("M0 -1Q7 8 17 16M16 -2Q8 6 -1 17");
const forces = ([right = "", left = ""]: readonly string[]) =>
  drawing(
    "M80 52q33 -4 66 0q3 28 0 55q-30 3 -65 0q-3 -30 1 -58M148 79q50 -4 98 -1l-13 -8m13 8l-12 9M79 92q-24 3 -46 0l11 -8m-11 8l12 8",
  ) +
  writing(right, 165, 32) +
  writing(left, 0, 46);

async function addTo(selector: string, nth: number, html: string): Promise<void> {
  await page
    .locator(selector)
    .nth(nth)
    .evaluate((element, added) => element.insertAdjacentHTML("beforeend", added), html);
}

async function scanPapers(): Promise<Buffer> {
  const pdf = newPdf();
  for (const [at, { student, choice, answers }] of papers.entries()) {
    await page.goto(pathToFileURL(join(content, "midterm.html")).href);
    await page.addStyleTag({ content: styleOf(fonts[at % fonts.length] ?? "", at) });
    await addTo(".name", 0, writing(student.name, 80, -14));
    await addTo(".box", choice, cross);
    for (const [nth, { text, arrows }] of answers.entries())
      await addTo(
        ".room",
        nth,
        arrows ? forces(arrows) + writing(text, 290, 20) : writing(text, 20 + 5 * at, 14),
      );
    const scan = await sharp(await page.screenshot())
      .toColorspace("b-w")
      .jpeg({ quality: 40, mozjpeg: true })
      .toBuffer();
    pdf.addPage({ size: [595, 842], margin: 0 }).image(scan, 0, 0, { width: 595, height: 842 });
  }
  pdf.end();
  return buffer(pdf);
}

for await (const file of glob(join(content, "*.html"))) {
  await page.goto(pathToFileURL(file).href);
  await page.pdf({
    path: file.replace(/html$/, "pdf"),
    preferCSSPageSize: true,
    printBackground: true,
    tagged: true,
    outline: true,
  });
}
if (fonts.length > 0) await writeFile(join(content, "midterm-scans.pdf"), await scanPapers());
await browser.close();
