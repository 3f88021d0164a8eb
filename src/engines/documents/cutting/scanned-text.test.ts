/** What a sheet's pages go through before their lines are found or shown to a model. */
import assert from "node:assert/strict";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createDocumentReader } from "../document-reader.ts";
import { printedPdf } from "../sample-pdfs.ts";
import { withLineNumbers } from "./line-numbers.ts";
import { withLines, withScannedText } from "./scanned-text.ts";

test("a scanned band of ink is split into its printed lines (long)", async (t) => {
  const lines = ["Problem 1", "Find the area of the round mirror."];
  await using folder = await mkdtempDisposable(join(tmpdir(), "scanned-"));
  const path = join(folder.path, "sheet.pdf");
  await writeFile(path, printedPdf([lines.map((line, at) => [60, 100 + 18 * at, line])]));
  const area = { page: 1, left: 0, right: 595, top: 80, bottom: 130 };
  const band = { text: "", markdown: "", area, style: "plain", indent: 60, drawing: 300 } as const;
  const { strips } = await withScannedText(
    { documents: createDocumentReader(), path, signal: t.signal },
    { strips: [band], pages: [{ imageId: "", width: 595, height: 842, isScan: true }], figures: [] },
  );
  assert.match(strips.map(({ text }) => text).join("\n"), /^Prob.*1\nFind the area.*$/);
  assert.equal(strips[0]?.area?.bottom, strips[1]?.area?.top);
});

test("the numbers of lines in small print don't reach into the next line", () => {
  const picture = { width: 1, height: 60, data: new Uint8Array(180).fill(255) };
  const { data, width } = withLineNumbers(picture, [0, 0.25]);
  const hasDigit = (y: number) => data.subarray(3 * width * y, 3 * width * (y + 1)).includes(0);
  assert.deepEqual([5, 16, 20].map(hasDigit), [true, false, true]);
});

test("handwriting that touches a printed line of a scan gets strips of its own, but blank paper doesn't", () => {
  const area = { page: 1, left: 0, right: 500, top: 100, bottom: 300 };
  const line = {
    page: 1,
    text: "Find the mass.",
    prose: "Find the mass.",
    indent: 60,
    baseline: 200,
    size: 10,
  };
  const stripsWith = (drawing: number) =>
    withLines({ text: "", style: "plain", indent: 0, markdown: "", area, drawing }, [line]).map(
      (strip) => `${strip.area?.top}-${strip.area?.bottom} ${strip.text}`,
    );
  assert.deepEqual(stripsWith(2_000), ["100-188 ", "188-203 Find the mass.", "203-300 "]);
  assert.deepEqual(stripsWith(560), ["100-300 Find the mass."]);
});
