/** What is read from a PDF is what its page shows. Most cases are faults that people reported about other products. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readPagePicture, readPlace } from "#shared/place-address.ts";
import type { Printed } from "../sample-pdfs.ts";
import { grid, lines, passagesOf, rule, shown } from "./sample-pages.ts";

const backwards = (text: string) => [...text].reverse().join("");

const peat = [
  "Peat forms where dead moss stays under water",
  "for most of the year and so cannot rot away.",
  "A raised bog gains about one millimetre of",
  "depth each year and is fed by rain alone.",
];
const dunes = [
  "Dunes form where wind carries dry sand inland",
  "from a wide beach and drops it behind plants.",
  "A young dune can move about five metres in",
  "a single winter if no grass holds it down.",
];

test("columns are read one after the other, however they are drawn", async () => {
  const [left, right] = [lines(peat), lines(dunes, 320)];
  const byRow = left.flatMap((line, at) => [line, right[at] ?? ""]);
  const intro = "This line runs across both of the columns, so it comes before either of them.";
  for (const order of [[...left, ...right], [...right, ...left], byRow, byRow.toReversed()])
    assert.equal(
      await shown(...order, [60, 70, intro]),
      `${intro}\n\n${peat.join(" ")}\n\n${dunes.join(" ")}`,
    );
});

test("columns that are drawn one after the other stay apart, even if a line reaches into the gutter", async () => {
  const [left, right] = [
    [...peat, ...peat, ...peat, ...peat],
    [...dunes, ...dunes, ...dunes, ...dunes],
  ];
  const overlong = left.with(5, `${left[5]} Yes.`);
  const text = await shown(...lines(overlong), ...lines(right, 303, 106));
  assert.equal(text.replaceAll("\n\n", " "), [...overlong, ...right].join(" "));
});

test("accents that are drawn apart join their letters, and ligatures become letters", async () => {
  assert.equal(
    await shown(
      [60, 100, "Schr"],
      [80, 100, "¨"],
      [80, 100, "odinger's ﬁrst Ecole, naıve"],
      [155, 98, "´"],
      [200, 100, "¨"],
    ),
    "Schrödinger's first École, naïve",
  );
});

test("Arabic and Hebrew are in reading order, with their numbers, names and brackets", async () => {
  const joinedForms =
    "\ufe8d\ufedf\ufe98\ufeae\ufe91\ufe94 \ufe97\ufea4\ufed4\ufec6 \ufe8d\ufedf\ufee4\ufec4\ufeae";
  const glyphs = [...backwards(joinedForms)].map(
    (glyph, at): Printed => [300 + 5 * at, 100, glyph, 10 + (at % 2) / 10],
  );
  assert.equal(await shown(...glyphs), "التربة تحفظ المطر");
  assert.equal(await shown(...glyphs.toReversed()), "التربة تحفظ المطر");
  assert.equal(await shown([300, 100, backwards("הרוח נושאת אבק דק")]), "הרוח נושאת אבק דק");
  assert.equal(
    await shown([
      100,
      100,
      `.(${backwards("בערך")}) 12.5 ${backwards("גרסה")} Python 3 ${backwards("לומדים")}`,
    ]),
    "לומדים Python 3 גרסה 12.5 (בערך).",
  );
  assert.equal(
    await shown([60, 100, `The word ${backwards("אבק דק")} means fine dust.`]),
    "The word אבק דק means fine dust.",
  );
});

test("Chinese lines are joined without a space", async () => {
  assert.equal(await shown(...lines(["容易被雨", "水冲走。"])), "容易被雨水冲走。");
});

test("a hyphen at the end of a line stays if it belongs to the word", async () => {
  const text = [
    "Leaves make sugar by photo-",
    "synthesis. An x-ray shows veins, and an x-",
    "ray is harmless. We compare pre-",
    "and post-war gardens in 1914-",
    "1918, with Anglo-",
    "Saxon ones and a state-of-",
    "the-art one.",
  ];
  assert.equal(
    await shown(...lines(text)),
    "Leaves make sugar by photosynthesis. An x-ray shows veins, and an x-ray is harmless. We compare pre- and post-war gardens in 1914-1918, with Anglo-Saxon ones and a state-of-the-art one.",
  );
});

test("a table keeps its columns, with empty cells and cells of several lines", async () => {
  const rows = [
    ["Trip", "Deposit", "Refund"],
    ["Coast", "40", ""],
    ["Moor", "", "25"],
    ["Lake", "15", "10"],
  ];
  const [passage] = await passagesOf([grid(rows)]);
  assert.equal(
    passage?.body,
    "Trip: Coast; Deposit: 40\nTrip: Moor; Refund: 25\nTrip: Lake; Deposit: 15; Refund: 10",
  );
  const borders = [
    ...[98, 114, 146, 162].map((y) => rule(55, y, 300)),
    ...[55, 175, 300].map((x) => rule(x, 98, x, 162)),
  ];
  const wrapped = grid([
    ["Week", "Topic"],
    ["One", "Peat and"],
    ["", "Dunes"],
    ["Two", "Loess"],
  ]);
  assert.equal(
    await shown(...wrapped, ...borders),
    "| Week | Topic |\n|---|---|\n| One | Peat and Dunes |\n| Two | Loess |",
  );
});

test("a table of contents has no head", async () => {
  const entries = ["Peat", "Dunes", "Loess"].map((title, at) => [
    `1.${at + 1}`,
    `${title} ..........`,
    `${at + 4}`,
  ]);
  assert.doesNotMatch(await shown(...grid(entries)), /\|/);
});

test("options and numbered lists aren't taken for tables", async () => {
  assert.doesNotMatch(
    await shown(
      ...grid([
        ["A. oak", "B. elm", "C. ash"],
        ["D. fir", "E. yew", "F. box"],
      ]),
    ),
    /\|/,
  );
  const list = [...lines(["1.", "2.", "3."]), ...lines(["Weigh it", "Heat it", "Cool it"], 85)];
  assert.equal(await shown(...list), "1. Weigh it\n\n2. Heat it\n\n3. Cool it");
});

test("exponents, indexes and struck words keep their meaning, and an underline has none", async () => {
  assert.equal(
    await shown(
      [60, 100, "5 x 10"],
      [90, 96, "-6", 7],
      [102, 100, "g of H"],
      [132, 102, "2", 7],
      [135.5, 100, "O"],
    ),
    "5 x 10⁻⁶ g of H₂O",
  );
  assert.equal(
    await shown([60, 100, "on Monday Friday"], rule(75, 97, 105), rule(110, 101.5, 140)),
    "on ~~Monday~~ Friday",
  );
});

test("a fraction is shown as a picture of the page, and found by its text", async () => {
  const [passage] = await passagesOf([
    [[60, 70, "The mean is:"], [200, 100, "m ="], [220, 93, "a+b"], rule(220, 97.5, 235), [225, 107, "2"]],
  ]);
  assert.equal(passage?.body, "The mean is:\n\nm = (a+b)/2");
  const id = /^!\[m = \(a\+b\)\/2\]\(image:(.*)\)$/m.exec(passage?.markdown ?? "")?.[1] ?? "";
  assert.deepEqual(readPagePicture(id), { page: 1, left: 197, top: 82, width: 41, height: 30 });
});

test("text that no one can see is left out, but pale text and the text of a scan stay", async () => {
  const picture = "q 200 0 0 30 50 590 cm BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID 80> EI Q";
  const page: Printed[] = [
    ...["1 g", [60, 100, "white"], "0 g", [700, 120, "outside"], [60, 140, "tiny", 1]],
    ...[
      [60, 160, "covered"],
      "1 g 50 675 100 20 re f 1 1 0 rg",
      [60, 200, "yellow"],
      [60.3, 200.3, "yellow"],
    ],
    ...["3 Tr", [60, 180, "invisible"], picture, [60, 240, "scanned"]],
  ] as Printed[];
  assert.equal(await shown(...page), "yellow\n\nscanned");
});

test("a page is cited by the number that is printed on it", async () => {
  const labelsOf = async (...given: Parameters<typeof passagesOf>) =>
    (await passagesOf(...given))
      .map(({ place }) => readPlace(place))
      .map((place) => [place?.number, place?.label]);
  const [first, second] = [lines(peat), lines(dunes)];
  const expected = [
    [1, "941"],
    [2, "942"],
  ];
  assert.deepEqual(
    await labelsOf([first, second], "/PageLabels << /Nums [0 << /S /D /St 941 >>] >>"),
    expected,
  );
  assert.deepEqual(
    await labelsOf([
      [...first, [290, 800, "941"]],
      [...second, [290, 800, "942"]],
    ]),
    expected,
  );
  assert.deepEqual(
    await labelsOf([
      [[60, 50, "Exercise 4"], ...first],
      [[60, 50, "Exercise 5"], ...second],
    ]),
    [
      [1, undefined],
      [2, undefined],
    ],
  );
});

test("pages with two numbered slides each have their position and the numbers of their slides", async () => {
  const pages = [[1, 2], [3, 4], [5]].map((numbers, page) =>
    numbers.flatMap((number, at): Printed[] => [
      ...lines(page === 1 ? dunes : peat, 60, 100 + 400 * at),
      [500, 400 + 400 * at, String(number)],
    ]),
  );
  const passages = await passagesOf(pages, "/PageLabels << /Nums [0 << /S /D /St 2 >>] >>");
  assert.deepEqual(
    [...new Set(passages.map(({ place }) => place))],
    ["page=1&slides=1-2", "page=2&slides=3-4", "page=3&slides=5-5"],
  );
});

test("a figure's label next to a paragraph doesn't end up in its sentence", async () => {
  const text = await shown(...lines(peat), [420, 101, "water table", 8]);
  assert.match(text, /under water for most.*water table$/s);
});
