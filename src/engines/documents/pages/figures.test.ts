/** What can't be read as lines of text is shown as a picture, and stays out of the prose. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Printed } from "../sample-pdfs.ts";
import { grid, lines, passagesOf, rule, shown } from "./sample-pages.ts";

const above = "A bog grows slowly at first, and then faster and faster.";
const below = "After a thousand years, it is about one metre deep.";
const graph: Printed[] = [
  [60, 80, above],
  ...[rule(100, 100, 100, 200), rule(100, 200, 300)],
  ...lines(["2"], 90, 110),
  ...lines(["1"], 90, 150),
  ...lines(["500"], 190, 212),
  ...lines(["Years"], 185, 228),
  "BT /F 10 Tf 0 1 -1 0 80 680 Tm (Metres) Tj ET",
  [60, 250, below],
];

test("a graph is one picture between its paragraphs, and is found by its labels", async () => {
  const curve = "100 642 m 200 642 250 680 300 742 c S";
  const bars = [20, 70, 90, 40].map((height, at) => `${110 + 40 * at} 642 30 ${height} re f`);
  for (const drawing of [[curve], bars])
    assert.equal(
      await shown(...graph, ...drawing),
      `${above}\n\n![2; 1; 500; Years; Metres](image:page-1-70-98-302-233)\n\n${below}`,
    );
});

test("on a slide, a graph is found by the labels of its curves, but not by its axes", async () => {
  const slide: Printed[] = [...graph, [240, 170, "Fen"], "100 642 m 200 642 250 680 300 742 c S"];
  const [passage] = await passagesOf([slide], "", { width: 900, height: 842 });
  assert.equal(passage?.body, `${above}\n\nFen\n\n${below}`);
});

test("text in a rounded frame, or in a table with a slanted line, is no figure", async () => {
  const frame = "55 752 m 300 752 l 305 752 305 752 305 747 c 305 650 l 55 650 l h S";
  assert.doesNotMatch(await shown(...lines(["Peat", "Sand", "Clay"], 60, 110), frame), /image:/);
  const borders = [
    ...[98, 114, 130, 146].map((y) => rule(55, y, 300)),
    ...[55, 175, 300].map((x) => rule(x, 98, x, 146)),
  ];
  const cells = grid([
    ["Year", "Depth"],
    ["1990", ""],
    ["2020", "3"],
  ]);
  assert.match(await shown(...cells, ...borders, rule(175, 114, 300, 130)), /\| 2020 \| 3 \|/);
});

test("a table across two columns doesn't come between them", async () => {
  const column = (text: string, x: number) => lines(Array(16).fill(text), x);
  const page = [
    ...column("peat forms where the moss stays wet", 60),
    ...lines(["Printed in the north"], 60, 400),
    ...column("dunes form where the wind drops sand", 320),
    ...lines(["Dry land"], 320, 308),
    ...[...lines(["Year", "1990"], 60, 365), ...lines(["Depth", "4"], 320, 365)],
    ...[...[355, 368, 382].map((y) => rule(55, y, 500)), ...[55, 300, 500].map((x) => rule(x, 355, x, 382))],
  ];
  assert.match(await shown(...page), /Dry land\n\n\| Year/);
});

test("a flow chart is a figure, even if a few of its boxes look like a table", async () => {
  const boxes = [
    ...[98, 114, 130].map((y) => rule(55, y, 300)),
    ...[55, 175, 300].map((x) => rule(x, 98, x, 130)),
  ];
  const cells = grid([
    ["Rain", "Moss"],
    ["Wind", "Sand"],
  ]);
  const steps = [...lines(["Waterlogged"], 80, 170), ...lines(["Compressed"], 200, 220)];
  assert.match(
    await shown(...cells, ...boxes, ...steps, rule(60, 130, 290, 240)),
    /^!\[[^\]]*\]\(image:[^)]*\)$/,
  );
});
