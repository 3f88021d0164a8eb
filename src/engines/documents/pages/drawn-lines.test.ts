/** What a PDF only says by the position of its lines and glyphs: signs, syllables and the cells of tables. */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { passagesOfFile } from "../passages/read-file.ts";
import { type Printed, printedPdf } from "../sample-pdfs.ts";
import { charactersOf } from "./glyphs.ts";
import { grid, lines, passagesOf, rule, shown } from "./sample-pages.ts";

test("signs that are put together or drawn as lines keep their meaning", async () => {
  assert.equal(await shown([60, 100, "if x"], [85, 100, "/"], [85, 100, "= y holds"]), "if x ≠ y holds");
  assert.equal(await shown([60, 100, "my"], rule(70.5, 100, 73.5), [74, 100, "frame"]), "my_frame");
  assert.equal(
    await shown([60, 100, "the mean x is known"], rule(105, 93, 110)),
    "the mean x\u0305 is known",
  );
  const root = [rule(101, 96, 103, 101), rule(103, 101, 106, 91), rule(106, 91, 117)];
  const [passage] = await passagesOf([
    [[60, 100, "side of"], ...root, [106.5, 100, "20"], [120, 100, "metres"]],
  ]);
  assert.equal(passage?.body, "side of √20 metres");
});

test("a vowel sign that is drawn before its consonants comes after them", async () => {
  assert.equal(await shown([60, 100, "िदन की िस्थित"]), "दिन की स्थिति");
  assert.equal(await shown([60, 100, "दिन की स्थिति"]), "दिन की स्थिति");
});

test("a merged cell counts for all that it covers", async () => {
  const borders = [
    ...[98, 130, 146, 162].map((y) => rule(55, y, 415)),
    ...[55, 175, 415].map((x) => rule(x, 98, x, 162)),
    ...[rule(175, 114, 415), rule(295, 114, 295, 146)],
  ];
  const cells = grid([
    ["Bog", "Depth"],
    ["", "1990", "2020"],
    ["Moor", "4", "3"],
    ["Fen", "unknown"],
  ]);
  assert.equal(
    await shown(...cells, ...borders, [60, 70, "Before."], [60, 190, "After."]),
    "Before.\n\n| Bog | Depth | Depth |\n|---|---|---|\n| Bog | 1990 | 2020 |\n| Moor | 4 | 3 |\n| Fen | unknown | unknown |\n\nAfter.",
  );
});

test("rows without lines between them stay rows", async () => {
  const borders = [
    ...[98, 114, 146].map((y) => rule(55, y, 300)),
    ...[55, 175, 300].map((x) => rule(x, 98, x, 146)),
  ];
  const cells = grid([
    ["Year", "Depth"],
    ["1990", "4"],
    ["2020", "3"],
  ]);
  assert.equal(await shown(...cells, ...borders), "| Year | Depth |\n|---|---|\n| 1990 | 4 |\n| 2020 | 3 |");
});

test("columns without lines between them stay columns", async () => {
  const borders = [
    ...[98, 114, 130, 146].map((y) => rule(55, y, 415)),
    ...[55, 175, 415].map((x) => rule(x, 98, x, 146)),
  ];
  const cells = grid([
    ["Year", "Depth", "Area"],
    ["1990", "4", "9"],
    ["2020", "3", "7"],
  ]);
  assert.match(await shown(...cells, ...borders), /\| 1990 \| 4 \| 9 \|/);
});

test("invisible text is read if the shapes of its letters are drawn in its place", async () => {
  const outlines = "60 742 m 70 750 l 80 742 l f";
  assert.equal(await shown(outlines, "3 Tr", [60, 100, "Bold"], [60, 140, "secret"]), "Bold");
});

test("a syllable is read as the text that the file gives for it, but readable words aren't replaced", async (t) => {
  const span = (text: string, glyphs: Printed): Printed[] => {
    const hex = Buffer.from(`\ufeff${text}`, "utf16le").swap16().toString("hex");
    return [`/Span << /ActualText <${hex}> >> BDC`, glyphs, "EMC"];
  };
  const page = [
    [60, 100, "ध"] as const,
    ...span("र्म", [65, 100, "म\ue001"]),
    ...span("secret", [80, 100, "duty"]),
  ];
  const folder = await mkdtemp(join(tmpdir(), "lyceum-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "hindi.pdf"), printedPdf([page]));
  // Only the document reader's own process changes pdf.js.
  assert.equal((await passagesOfFile(join(folder, "hindi.pdf")))[0]?.body, "धर्म duty");
});

test("a table comes after the short last line of the paragraph above it", async () => {
  const borders = [
    ...[98, 114, 130].map((y) => rule(55, y, 300)),
    ...[55, 175, 300].map((x) => rule(x, 98, x, 130)),
  ];
  const text = lines(["The depths are in this", "list:"], 10, 75);
  assert.match(
    await shown(
      ...text,
      ...grid([
        ["Year", "Depth"],
        ["1990", "4"],
      ]),
      ...borders,
    ),
    /this list:\n\n\| Year/,
  );
});

test("the relations of TeX's extra symbol font aren't read as the characters in their places", () => {
  const font = { name: "MSAM10", isMonospace: false, isType3: false };
  const glyph = { left: 0, right: 8, baseline: 9, size: 10, angle: 0, font, order: 0, isAfterSpace: false };
  const read = ["6", ">", "4"].map((text) => charactersOf([{ ...glyph, text }], [])[0]?.text);
  assert.deepEqual(read, ["≤", "≥", "\ufffd"]);
});

test("a root doesn't take the bar of the fraction under it", async () => {
  const page = [
    [60, 100, "error is"],
    [105, 100, "√"],
    rule(110, 88, 125.5),
    rule(110, 97.5, 125),
  ] as Printed[];
  const [passage] = await passagesOf([[...page, [110, 95, "a+b"], [115, 106, "n"]]]);
  assert.match(passage?.body ?? "", /√.*a\+b\)\/n/);
});

test("the bullet of LaTeX's slides, a star and a transpose sign aren't read as the characters in their places", () => {
  const glyph = { left: 0, right: 8, baseline: 9, size: 10, angle: 0, order: 0, isAfterSpace: false };
  const read = (name: string, text: string) =>
    charactersOf([{ ...glyph, text, font: { name, isMonospace: false, isType3: false } }], [])[0]?.text;
  assert.deepEqual(
    [read("MSAM10", "I"), read("CMMI10", "?"), read("LMMathSymbols8-Regular", ">"), read("CMMI10", ">")],
    ["▶", "⋆", "⊤", ">"],
  );
});
