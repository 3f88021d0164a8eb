/** One example shows what solutions look like, and with that where each begins and ends. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { conventionsOf } from "./conventions.ts";
import { proposeMarks } from "./find-marks.ts";
import type { Mark, SheetFiles } from "./marks.ts";
import { type Line, outlineText, pdfFiles, teach } from "./testing.ts";

const ink = { text: "", drawing: 2_000 };
const blue = (text: string) => ({ text, hue: 5 });
const question = "Find the mass of the cube.";

const solve = (files: SheetFiles, at: number) =>
  teach(files, proposeMarks(files, {}), at, { kind: "solution" });

const placesOf = (marks: readonly Mark[], kind: Mark["kind"]) =>
  marks.flatMap((mark) => (mark.kind === kind ? mark.at : []));

test("handwriting between printed questions is their solution, but a figure before the parts isn't", () => {
  const files = pdfFiles([
    ...["Problem 1", question, ink, { ...ink, indent: 200 }],
    ...["Problem 2", question, ink, `(a) ${question}`, { ...ink, indent: 140 }, `(b) ${question}`, ink],
  ]);
  const marks = solve(files, 2);
  assert.equal(outlineText(marks), "1 =1 2 a =a b =b");
  assert.deepEqual(placesOf(marks, "solution"), [2, 8, 10]);
});

test("where the look of a question returns, a part without a label begins", () => {
  const italic = (text: string) => ({ text, font: "Italic" });
  for (const answer of [blue, italic, () => ink]) {
    const lines = [answer("Weigh it on the scale."), answer("Then read the display.")];
    const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, question, ...lines, question, ...lines]));
    const marks = solve(files, 2);
    assert.equal(outlineText(marks), "1 1 =1 2 =2 2 1 =1 2 =2");
    assert.deepEqual(placesOf(marks, "part"), [0, 4, 7, 11]);
  }
});

test("text after a solution introduces the next part, or is left out with its list", () => {
  const files = pdfFiles([
    ...[
      "Problem 1",
      `(a) ${question}`,
      blue("Two"),
      "Now the cube is wet.",
      `(b) ${question}`,
      blue("Three"),
    ],
    ...["Problem 2", question, blue("Four"), "How to submit your work:", "a) Scan it.", "b) Send it."],
  ]);
  const marks = solve(files, 2);
  assert.equal(outlineText(marks), "1 a =a b =b 2 =2");
  assert.deepEqual([placesOf(marks, "part"), placesOf(marks, "skip")], [[1, 3], [9]]);
  assert.deepEqual(proposeMarks(files, { marks }), marks);
});

test("a list inside a colored solution has no parts", () => {
  const list = ["Do this:", "(a) Weigh it.", "(b) Divide."].map(blue);
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, question, ...list]));
  assert.equal(outlineText(solve(files, 2)), "1 =1 2 =2");
});

test("a solution in ordinary print that begins with a figure doesn't end at its first sentence", () => {
  const solution = ["Solution:", ink, "The sketch shows the cube.", ink, "So its mass is large."];
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, question, ...solution]));
  const marks = solve(files, 2);
  assert.deepEqual([outlineText(marks), placesOf(marks, "skip")], ["1 =1 2 =2", []]);
});

test("the course's next sheet needs no example, and one without solutions keeps its figure", () => {
  const sheet = (...ends: Line[]) =>
    pdfFiles(ends.flatMap((end, at) => [`Problem ${at + 1}`, question, end]));
  const conventions = conventionsOf(solve(sheet(ink, ink), 2), sheet(ink, ink));
  assert.equal(outlineText(proposeMarks(sheet(ink, ink, ink), { conventions })), "1 =1 2 =2 3 =3");
  assert.equal(outlineText(proposeMarks(sheet(ink, question, question), { conventions })), "1 2 3");
});

test("a figure that is mostly beside its question stays whole, unless it could be handwriting", () => {
  const figure = { page: 1, left: 300, top: 22, right: 480, bottom: 95 };
  const typed = (text: string) => ({ text, font: "Roman" });
  function figuresWith(solution: Line): number[] {
    const asked = ["Problem 1", question, question, question].map(typed);
    const { problems, solutions } = pdfFiles([...asked, solution, "Problem 2"]);
    return placesOf(proposeMarks({ problems: { ...problems, figures: [figure] }, solutions }, {}), "figure");
  }
  assert.deepEqual(figuresWith(typed("Solution: Weigh it.")), [2]);
  assert.deepEqual(figuresWith({ text: "Solution:", drawing: 900 }), []);
});

test("headings in the color of the word that announces a solution stay problems", () => {
  const title = (text: string) => ({ ...blue(text), style: "bold" as const });
  const lines = [`(a) ${question}`, title("Svar"), "Two", `(b) ${question}`, title("Svar"), "Three"];
  const files = pdfFiles([1, 2].flatMap((n) => [title(`Problem ${n}`), ...lines]));
  assert.equal(outlineText(solve(files, 2)), "1 a =a b =b 2 a =a b =b");
});
