import assert from "node:assert/strict";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createDocumentReader } from "../document-reader.ts";
import { type Printed, printedPdf } from "../sample-pdfs.ts";
import { readStrips } from "./cut.ts";

async function stripsOf(pages: readonly (readonly Printed[])[]) {
  await using folder = await mkdtempDisposable(join(tmpdir(), "strips-"));
  const path = join(folder.path, "sheet.pdf");
  await writeFile(path, printedPdf(pages));
  const cutting = {
    documents: createDocumentReader(),
    path,
    signal: new AbortController().signal,
    async onPicture() {},
  };
  return await readStrips(cutting, "application/pdf");
}

test("all ink is in a strip, a figure is found beside text, and no formula passes for plain words", async () => {
  const zigzag = (x: number, y: number) => `${x} ${y} m ${x + 60} ${y + 50} l ${x + 120} ${y} l S`;
  const { strips, figures } = await stripsOf([
    [
      [60, 100, "Find the area"],
      [60, 120, "if it is 3 x"],
      [120, 116, "2", 7],
      [130, 120, "wide"],
      zigzag(400, 700),
      [60, 300, "Ionic"],
      [200, 300, "Covalent"],
      "55 538 36 15 re S",
      [295, 800, "1"],
    ],
    // A scanned solution under one typed line.
    [[60, 60, "Problema 2"], zigzag(100, 600), zigzag(100, 400)],
    // Handwriting that begins right under its question.
    [[60, 200, "Cubes", 18], [60, 240, "Sketch the cube here"], "3 w 200 604 m 260 500 l S"],
  ]);
  assert.deepEqual(
    strips.map(({ prose, isRunningHead, drawing }) => (isRunningHead ? "head" : (prose ?? Boolean(drawing)))),
    [
      "Find the area",
      "if it is […] wide",
      true,
      "Ionic Covalent",
      "head",
      "Problema 2",
      true,
      true,
      "Cubes",
      "Sketch the cube here",
      true,
    ],
  );
  assert.equal(strips[8]?.style, "heading", "large print is a heading");
  assert(strips[0]?.font);
  assert(strips[3]?.drawing, "a circled word is more than its text");
  assert.deepEqual(
    figures.map(({ page, left }) => `${page} ${Math.round(left / 100)}`),
    ["1 4", "2 1", "2 1", "3 2"],
  );
});

test("two columns are read one after the other, even if a line seems to begin in the left one", async () => {
  const words = (side: string) => `${side} ${"wide words ".repeat(4)}`.trim();
  const lines = Array.from({ length: 8 }, (_, at) => 200 + 20 * at);
  const { strips } = await stripsOf([
    [
      [272, 100, words("Stray"), 9],
      ...lines.flatMap((y): Printed[] => [
        [50, y, words("Left"), 9],
        [310, y, words("Right"), 9],
      ]),
    ],
  ]);
  const firstWords = strips.flatMap(({ text }) => /^(?:Left|Right)/.exec(text) ?? []);
  assert.deepEqual(firstWords, [...lines.map(() => "Left"), ...lines.map(() => "Right")]);
});

test("the upper rows of a matrix stay with its line, and a cut through other ink is noted", async () => {
  const rule = (x: number, top: number, bottom: number) => `${x} ${842 - top} m ${x} ${842 - bottom} l S`;
  const { strips } = await stripsOf([
    [
      [60, 100, "Problem 4. Find the kernel of each of these matrices"],
      [100, 120, "1 0"],
      [100, 134, "2 1"],
      [60, 148, "(a)"],
      [100, 148, "3 5"],
      [100, 162, "4 7"],
      rule(96, 110, 166),
      // The rows of a table all begin at its margin.
      [60, 200, "5. B"],
      [60, 214, "6. C"],
      rule(90, 188, 220),
    ],
  ]);
  assert.deepEqual(
    strips.map(({ text, cutsInk = false }) => [text.slice(0, 4), cutsInk]),
    [
      ["Prob", false],
      ["(a) ", false],
      ["4 7", false],
      ["5. B", false],
      ["6. C", true],
    ],
  );
});
