/** What the instructor is told before they confirm a sheet. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatOf } from "#shared/sheets/repeats.ts";
import { warningsOf } from "#shared/sheets/warnings.ts";
import { proposeMarks } from "./find-marks.ts";
import type { SheetFiles } from "./marks.ts";
import { type Line, pdfFiles } from "./testing.ts";

const listed = (files: SheetFiles) =>
  warningsOf(proposeMarks(files, {}), files).map(({ kind, at }) => `${kind} ${at}`);

function onPage({ problems, solutions }: SheetFiles, isScan: boolean): SheetFiles {
  return { problems: { ...problems, pages: [{ imageId: "", width: 500, height: 800, isScan }] }, solutions };
}

test("a problem without a solution may have its answer inside if its file has the other solutions", () => {
  const asked = ["Problem 1", "Weigh it.", "Problem 2", "Halve it."];
  assert.deepEqual(listed(pdfFiles([...asked, "Solution: 3 kg"])), ["answerInside 0"]);
  assert.deepEqual(listed(pdfFiles(asked)), ["noSolution 0", "noSolution 2"]);
});

test("a problem that shares a scan with its solution is always to be checked", () => {
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, "Weigh it.", "Solution: 3 kg"]));
  assert.deepEqual(listed(onPage(files, true)), ["sharedScan 0", "sharedScan 3"]);
  assert.deepEqual(listed(onPage(files, false)), []);
});

test("a gap in the problems' numbers is listed", () => {
  const files = pdfFiles([1, 2, 4].flatMap((n) => [`Problem ${n}`, "Weigh it.", "Solution: 3 kg"]));
  assert.deepEqual(listed(files), ["afterGap 6"]);
});

test("a figure under a later part is listed, because earlier parts may need it", () => {
  const { problems, solutions } = pdfFiles(
    ["Problem 1", "(a) Weigh it.", "(b) Halve it.", { text: "", drawing: 900 }],
    ["Problem 1", "(a) 3 kg", "(b) 1.5 kg"],
  );
  const figures = [{ page: 1, left: 100, top: 62, right: 300, bottom: 78 }];
  assert.ok(listed({ problems: { ...problems, figures }, solutions }).includes("figureInPart 2"));
});

test("a question's figure may show the answer if the file has solutions", () => {
  const { problems, solutions } = pdfFiles(["Problem 1", { text: "", drawing: 900 }, "Solution: As drawn."]);
  const figures = [{ page: 1, left: 100, top: 22, right: 300, bottom: 38 }];
  assert.deepEqual(listed({ problems: { ...problems, figures }, solutions }), ["answerInside 0"]);
});

test("a letterhead is listed with the page numbers, but a sentence or ink under it is left out", () => {
  const withFirst = (...lines: Line[]) => {
    const problems = [1, 2].flatMap((n) => [`Problem ${n}`, "Weigh it.", "Solution: 3 kg"]);
    return listed(onPage(pdfFiles(["Hill College", "Physics, sheet 4", ...lines, ...problems]), false));
  };
  assert.deepEqual(withFirst(), ["runningHeads 0"]);
  assert.deepEqual(withFirst("All cubes are iron.", "Good luck"), ["runningHeads 0", "leftOut 2"]);
  assert.deepEqual(withFirst("All cubes", "are iron."), ["runningHeads 0", "leftOut 2"]);
  assert.deepEqual(withFirst({ text: "", drawing: 900 }), ["runningHeads 0", "leftOut 2"]);
});

test("a line of a cover page is no repeat, although a problem has its words", () => {
  const problems = [1, 2].flatMap((n) => [`Problem ${n}`, "Weigh the cubes.", "Solution: 3 kg"]);
  const onSecondPage = problems.map((text, at) => ({
    text,
    area: { page: 2, left: 0, right: 500, top: 20 * at, bottom: 20 * at + 20 },
  }));
  assert.deepEqual(listed(pdfFiles(["You have one hour.", "The cubes", ...onSecondPage])), ["leftOut 0"]);
});

test("a repeat is found wherever its lines are broken, but not with other words or more ink", () => {
  const axes = { text: "x y", drawing: 1_000 };
  const { problems, solutions } = pdfFiles(
    ["1. Take a cube.", "(a) Find its mass", "and its volume.", axes],
    [
      "cube. (a) Find its",
      "(b) mass and its volume.",
      axes,
      "Its mass is 3 kg.",
      { ...axes, drawing: 1_300 },
    ],
  );
  assert.deepEqual(solutions.strips.map(repeatOf(problems.strips)), [true, true, true, false, false]);
});

test("a bar that goes through ink is listed, but not a line without a bar", () => {
  const lines = [
    { text: "Problem 2", cutsInk: true },
    { text: "Halve it.", cutsInk: true },
  ];
  const warnings = listed(pdfFiles(["Problem 1", "Weigh it.", ...lines]));
  assert.deepEqual(warnings, ["noSolution 0", "cutInk 2", "noSolution 2"]);
});

test("a scanned page without any recognized text is listed, because problems may begin on it", () => {
  const { problems, solutions } = pdfFiles([
    "Problem 1",
    "Weigh it.",
    "Solution: 3 kg",
    { text: "", drawing: 900 },
  ]);
  const strips = problems.strips.map((strip, at) =>
    at === 3 && strip.area ? { ...strip, area: { ...strip.area, page: 2 } } : strip,
  );
  const pages = [1, 2].map(() => ({ imageId: "", width: 500, height: 800, isScan: true }));
  assert.deepEqual(listed({ problems: { ...problems, strips, pages }, solutions }), [
    "sharedScan 0",
    "unreadPage 3",
  ]);
});
