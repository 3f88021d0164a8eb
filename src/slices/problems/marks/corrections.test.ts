/** What stays, and what is listed, after the instructor has moved, added or confirmed bars. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { assertEvery } from "#base/assert-every.ts";
import { warningsOf } from "#shared/sheets/warnings.ts";
import { keepingConfirmed } from "./confirmed.ts";
import { proposeMarks } from "./find-marks.ts";
import { Mark, proposedMark } from "./marks.ts";
import { type Line, outlineText, pdfFiles, teach } from "./testing.ts";

test("a part that the instructor finds inside a solution gets the solution that follows it", () => {
  const files = pdfFiles([
    ...["Problem 1", "(a) Take a cube.", "(i) Find its mass.", "Solution: 3 kg"],
    ...["(ii) Find its volume.", "Solution: 1 liter", "(b) Take a ball.", "Solution: 2 kg"],
    ...["Problem 2", "Find the time.", "Solution: 4 s"],
  ]);
  const marks = teach(files, proposeMarks(files, {}), "(ii)", { kind: "part", label: "ii" });
  assert.equal(outlineText(marks), "1 a =a ii =ii b =b 2 =2");
});

const confirmed = (marks: readonly Mark[]) =>
  marks.map((mark) => ({ ...mark, isProposed: mark.kind !== "problem" && mark.kind !== "part" }));

test("a solution stays with its confirmed part, although the problem above has a part with that label", () => {
  const files = pdfFiles([
    ...["1. (a) Add.", "(b) Halve."],
    ...["2. (a) Double.", "Solution: four", "(b) Square.", "Solution: nine"],
  ]);
  const marks = confirmed(proposeMarks(files, {}));
  assert.deepEqual(proposeMarks(files, { marks }), marks);
});

test("a problem whose bar was moved a little gets no second bar", () => {
  const files = pdfFiles(["Problem 1: Add.", "Problem 2: Halve.", "Problem 3: Double."]);
  const marks = proposeMarks(files, {}).map((mark) =>
    mark.label === "1" ? { ...mark, offset: 4, isProposed: false } : mark,
  );
  assert.deepEqual(proposeMarks(files, { marks }), marks);

  const titled = pdfFiles(["Cubes", "Balls"].flatMap((text): Line[] => [{ text, style: "bold" }, "Weigh."]));
  const moved = Mark.parse({ markId: 1, file: "problems", at: 1, offset: 16, kind: "problem", label: "7" });
  assert.equal(outlineText(teach(titled, [moved], "Cubes", { label: "1" })), "1 7");
});

test("a part that was renamed and moved a little gets no second bar", () => {
  const files = pdfFiles(["Problem 1", "(a) Add.", "Use a pen.", "(b) Halve.", "Problem 2"]);
  const marks = confirmed(proposeMarks(files, {})).map((mark) =>
    mark.label === "b" ? { ...mark, label: "Bonus", at: 2, offset: 16 } : mark,
  );
  assert.deepEqual(proposeMarks(files, { marks }), marks);
});

test("a new bar doesn't get the id of a saved one that was removed", () => {
  const files = pdfFiles(["Problem 1", "(a) Add.", "(b) Halve.", "Problem 2"]);
  const marks = [Mark.parse({ markId: 1, file: "problems", at: 0, kind: "problem", label: "1" })];
  assertEvery(proposeMarks(files, { marks, lastId: 2 }), ({ markId }) => markId !== 2);
});

test("handwriting that is left out is listed, although a figure's frame touches it", () => {
  const files = pdfFiles(["Problem 1", { text: "", drawing: 500 }, { text: "", drawing: 900 }]);
  const area = { page: 1, left: 300, right: 400, top: 20, bottom: 42 };
  const marks = [
    { kind: "problem", at: 0, label: "1" },
    { kind: "figure", at: 1, area, solves: 1 },
    { kind: "skip", at: 2 },
  ].map((mark, at) => Mark.parse({ markId: at + 1, file: "problems", ...mark }));
  assert(warningsOf(marks, files).some(({ kind, at }) => kind === "leftOut" && at === 2));
});

test("a line that begins like the solutions is listed if it has no bar", () => {
  const files = pdfFiles([
    ...["Problem 1", "(i) Find its mass.", "Solution: 3 kg", "Now find its volume.", "Solution: 1 liter"],
    ...["Problem 2", "Find the time.", "Solution: 4 s", "Problem 3", "Find the speed.", "Solution: 2 m/s"],
  ]);
  const listed = (marks: readonly Mark[]) =>
    warningsOf(marks, files).flatMap(({ kind, at }) => (kind === "unmarkedSolution" ? at : []));
  const marks = proposeMarks(files, {});
  assert.deepEqual(listed(marks), [4]);
  assert.deepEqual(listed(marks.filter(({ at }) => at !== 7)), [4, 7]);
});

test("a bar that was moved a little keeps the bars after it, and isn't listed as missing", () => {
  const files = pdfFiles(
    [1, 2].flatMap((number) => [`Problem ${number}`, "(a) Add.", "Solution: 3", "(b) Halve.", "Solution: 1"]),
  );
  const marks = proposeMarks(files, {});
  for (const [from, to, warnings] of [
    [0, { at: 0, offset: 4 }, ["leftOut"]],
    [2, { at: 1, offset: 18 }, []],
  ] as const) {
    const moved = marks.map((mark) => (mark.at === from ? { ...mark, ...to, isProposed: false } : mark));
    assert.equal(outlineText(proposeMarks(files, { marks: moved })), outlineText(marks));
    assert.deepEqual(
      warningsOf(moved, files).map(({ kind }) => kind),
      warnings,
    );
  }
});

test("problems aren't taken for solutions without a bar because an answer key begins its lines like them", () => {
  const files = pdfFiles(["Problem 1: Add.", "Problem 2: Halve.", "Problem 1: 3", "Problem 2: 1"]);
  const marks = [0, 1, 2, 3].map((at) =>
    Mark.parse({
      markId: at + 1,
      file: "problems",
      at,
      ...(at < 2 ? { kind: "problem", label: `${at + 1}` } : { kind: "solution", solves: at - 1 }),
    }),
  );
  assert.deepEqual(warningsOf(marks, files), []);
});

test("a part that the instructor marks outside the numbering is continued, however long the numerals get", () => {
  const files = pdfFiles([
    ...[
      "Problem 1",
      "(a) Take a cube.",
      "(i) Weigh it.",
      "(ii) Measure it.",
      "(iii) Paint it.",
      "(iv) Dry it.",
    ],
    ...["(b) Take a ball.", "Problem 2"],
  ]);
  const marks = teach(files, proposeMarks(files, {}), "(ii)", { kind: "part", label: "ii" });
  assert.equal(outlineText(marks), "1 a ii iii iv b 2");
});

test("a proposal leaves confirmed problems as they are, except the one that the instructor is correcting", () => {
  const files = pdfFiles(
    [1, 2, 3].flatMap((n) => [`Problem ${n}`, "Weigh it.", "Svar: 3 kg", "Svar: Or 3000 g"]),
  );
  const marks = confirmed(proposeMarks(files, {}));
  const proposed = teach(files, marks, "Svar", { kind: "solution" });
  const example = present(
    proposed.find(({ at }) => at === 2),
    "the example",
  );
  const keeping = (confirmedIds: number[]) =>
    outlineText(keepingConfirmed(proposed, { marks: [...marks, example], example, confirmedIds }, files));
  assert.equal(keeping([]), "1 =1 2 =2 3 =3");
  assert.equal(keeping([1, 2]), "1 =1 2 3 =3");
});

test("a proposal neither splits a confirmed problem nor takes its solution away", () => {
  const files = pdfFiles(["Problem 1", "Weigh it.", "Solution: 3 kg", "Or 3000 g", "Problem 2", "Add."]);
  const marks = confirmed(proposeMarks(files, {}));
  const split = [
    { kind: "problem", at: 3, label: "7" },
    { kind: "solution", at: 5, solves: 10 },
  ] as const;
  const proposed = [
    ...marks.filter(({ kind }) => kind !== "solution"),
    ...split.map((mark, at) => proposedMark({ markId: 10 + at, file: "problems", ...mark })),
  ];
  assert.deepEqual(
    keepingConfirmed(proposed, { marks, example: undefined, confirmedIds: [1] }, files),
    marks,
  );
});

test("a missed problem that fills a gap in the numbers leaves the others as they are", () => {
  const files = pdfFiles([
    ...["Problem 1", "1 point for the mass.", "Problem 2", "2 points for the volume."],
    ...["3 Halve it.", "Problem 4", "4 points for the area."],
  ]);
  const marks = teach(files, proposeMarks(files, {}), "3 Halve", { label: "3" });
  assert.deepEqual(
    marks.map(({ at }) => at),
    [0, 2, 4, 5],
  );
});
