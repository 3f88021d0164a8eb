/** The browser copies the figures of materials into a deck. `SCREENSHOTS=FOLDER` keeps pictures. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { lines, rule } from "#engines/documents/pages/sample-pages.ts";
import { printedPdf } from "#engines/documents/sample-pdfs.ts";
import { sampleImage } from "#slices/slides/fixtures.ts";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

const pdf = printedPdf([
  [
    [60, 50, "Bogs", 20],
    [60, 80, "A bog is a wetland that builds up peat from dead plants over many years."],
    ...[rule(100, 100, 100, 200), rule(100, 200, 300), "100 642 m 200 642 250 680 300 742 c S"],
    ...[
      lines(["2"], 90, 110),
      lines(["1"], 90, 150),
      lines(["500"], 190, 212),
      lines(["Years"], 185, 228),
    ].flat(),
    [60, 250, "A bog grows slowly at first, and then faster. A bog stores more carbon than a forest does."],
  ],
]);
const html = `<!doctype html><html><body><h1>Constellations</h1>
<p>A <b>constellation</b> is a group of stars that seems to form a pattern in the sky. The stars of a constellation are far
apart in space. Sailors find their way at night by the constellations.</p>
<p><img alt="Orion" src="data:image/png;base64,${readFileSync(sampleImage, "base64")}"></p></body></html>`;

test("a deck shows the graph of a PDF and the picture of a document", async () => {
  const course = { code: "GEO-101", title: "Earth and sky", term: "Spring" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  const page = await demo.openAs("ines", `/courses/${courseId}`);
  const press = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
  async function look(name: string) {
    const folder = process.env.SCREENSHOTS;
    if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
  }
  await page.locator(".folder-drop input[multiple]").setInputFiles([
    { name: "Bogs.pdf", mimeType: "application/pdf", buffer: pdf },
    { name: "Constellations.html", mimeType: "text/html", buffer: Buffer.from(html) },
  ]);
  await press(say("folder.accept", { count: 2 }));
  const titles = ["Bogs", "Constellations"];
  for (const name of titles) await page.getByRole("link", { name }).waitFor();
  const { items } = await demo.call<{ items: { materialId: string }[] }>(
    "ines",
    "materials.getCourseContents",
    { courseId },
  );
  const deck = {
    courseId,
    title: "Outside",
    slideCount: 5,
    materialIds: items.map(({ materialId }) => materialId),
  };
  const { deckId } = await demo.call<{ deckId: string }>("ines", "slides.createDeck", deck);

  await page.goto(`/courses/${courseId}/slides/${deckId}`);
  for (const name of ["Years", "Orion"]) await page.getByRole("img", { name }).waitFor({ timeout: 60_000 });
  await look("outline");
  await press(/^Write 5 slides/);
  await page.locator(".filmstrip-slide image[href]").nth(1).waitFor();
  await page.getByRole("option", { name: /Bogs/ }).last().click();
  await look("slides");
  assert.equal(await page.locator(".filmstrip-slide").count(), 5);
});
