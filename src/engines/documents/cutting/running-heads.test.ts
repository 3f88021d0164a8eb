import assert from "node:assert/strict";
import { test } from "node:test";
import { withRunningHeads } from "./running-heads.ts";
import type { Strip } from "./strips.ts";

type Line = readonly [top: number, text: string, fields?: Partial<Strip>];

/** What remains of pages that are 800 points high. */
function contentOf(...pages: readonly (readonly Line[])[]): string[] {
  const strips = pages.flatMap((lines, at) =>
    lines.map(([top, text, fields]): Strip => {
      const area = { page: at + 1, left: 0, right: 500, top, bottom: top + 14 };
      return {
        text,
        style: "plain",
        indent: 60,
        markdown: "",
        area,
        baseline: top + 10,
        drawing: 0,
        ...fields,
      };
    }),
  );
  const sizes = pages.map(() => ({ imageId: "", width: 500, height: 800, isScan: false }));
  return withRunningHeads({ strips, pages: sizes, figures: [] }).flatMap(({ text, isRunningHead }) =>
    isRunningHead ? [] : text,
  );
}

test("a running head can have several lines and a logo, and ends at the first line that differs", () => {
  const page = (n: number): Line[] => [
    [20, "Institute of Physics"],
    [35, "", { drawing: 400 }],
    [50, "Mechanics, winter term"],
    [70, `Problem ${n}`, { style: "bold" }],
    [90, "Show all your work."],
    [300, "Add."],
  ];
  assert.deepEqual(contentOf(page(1), page(2)), [
    ...["Problem 1", "Show all your work.", "Add."],
    ...["Problem 2", "Show all your work.", "Add."],
  ]);
});

test("a bold page number is no problem's number, and handwriting beside one is kept", () => {
  const page = (n: number, drawing: number): Line[] => [
    [300, "Add."],
    [760, String(n), { style: "bold", drawing }],
  ];
  assert.deepEqual(contentOf(page(1, 0), page(2, 900)), ["Add.", "Add.", ""]);
  assert.deepEqual(contentOf(page(1, 400), page(2, 400)), ["Add.", "Add."]);
});
