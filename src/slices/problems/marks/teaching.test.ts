/** What the instructor's one example does, on sheets that no rule knows. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { warningsOf } from "#shared/sheets/warnings.ts";
import { cutProblems } from "../sheets/cut-problems.ts";
import { conventionsOf } from "./conventions.ts";
import { proposeMarks } from "./find-marks.ts";
import { Mark, type SheetText } from "./marks.ts";
import { type Line, outlineText, pdfFiles, teach } from "./testing.ts";

const idOf = (marks: readonly Mark[], label: string) =>
  marks.find((mark) => mark.label === label)?.markId ?? 0;

test("one marked problem finds the others, however they are numbered", () => {
  const numberings = [
    (n: number) => `${n}-`,
    (n: number) => `${n}.-`,
    (n: number) => `Oppgave ${n}`,
    (n: number) => `[${n}]`,
    (n: number) => `${n}°)`,
  ];
  for (const numbered of numberings) {
    const files = pdfFiles(
      [1, 2, 3].flatMap((n) => [`${numbered(n)} Find the mass of a cube.`, "1-x is its side."]),
    );
    assert.equal(outlineText(teach(files, [], numbered(1), { label: "1" })), "1 2 3", numbered(1));
  }
});

test("problems without numbers are found by their look, and handwriting by its margin", () => {
  const body = ["Find the mass.", "Then find the volume.", "Compare the two."];
  const titled = pdfFiles(["Cubes", "Spheres"].flatMap((text): Line[] => [{ text, style: "bold" }, ...body]));
  assert.equal(outlineText(teach(titled, [], "Cubes", { label: "1" })), "1 2");
  const scan = pdfFiles(
    [40, 70, 72, 68, 43, 71, 69, 70].map((indent) => ({ text: "", indent, drawing: 90 })),
  );
  assert.equal(outlineText(teach(scan, [], "", { label: "1" })), "1 2");
});

test("one marked solution finds the others: by a word, by a color, or by their numbers in another file", () => {
  const problem = (n: number) => `Problem ${n}: Find the mass.`;
  for (const solution of ["Svar: 12 kg", { text: "Svar is its weight", hue: 5 }]) {
    const files = pdfFiles([1, 2, 3].flatMap((n) => [problem(n), solution]));
    const found = proposeMarks(files, {});
    assert.equal(
      outlineText(teach(files, found, "Svar", { kind: "solution", solves: idOf(found, "1") })),
      "1 =1 2 =2 3 =3",
    );
  }
  const files = pdfFiles(
    [1, 2, 3].map(problem),
    [1, 3].flatMap((n) => [`Zu ${n}`, "Weigh it."]),
  );
  const found = proposeMarks(files, {});
  const marks = teach(files, found, "Zu 1", {
    file: "solutions",
    kind: "solution",
    solves: idOf(found, "1"),
  });
  assert.equal(outlineText(marks), "1 2 3 =1 =3");
});

test("answers in indented boxes are found even if they fill the sheet, but ordinary text teaches nothing", () => {
  const answer = Array.from({ length: 4 }, () => ({ text: "Because it floats", indent: 92 }));
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}: Say why.`, "Use your own words", ...answer]));
  const found = proposeMarks(files, {});
  assert.equal(
    outlineText(teach(files, found, "Because", { kind: "solution", solves: idOf(found, "1") })),
    "1 =1 2 =2",
  );
  const plain = pdfFiles(["Bring a pen", "Then find the mass", "and the volume", "Problem 1", "Problem 2"]);
  assert.equal(outlineText(teach(plain, proposeMarks(plain, {}), "Then", { label: "0" })), "0 1 2");
});

test("a marked solution changes no problem or part, even if it's misplaced, and keeps what it solves", () => {
  const files = pdfFiles([1, 2, 3].flatMap((n) => [`Problem ${n}`, "(a) Add.", "Two", "(b) Halve.", "One"]));
  const found = proposeMarks(files, {});
  const marks = teach(files, found, "Two", { kind: "solution", solves: idOf(found, "3") });
  assert.deepEqual(
    marks.filter(({ kind }) => kind === "problem" || kind === "part"),
    found,
  );
  const other = pdfFiles(["Problem 1", "1- Add.", "Two", "Problem 2", "2- Halve."]);
  const first = proposeMarks(other, {});
  const solved = teach(other, first, "Two", { kind: "solution", solves: idOf(first, "1") });
  assert(teach(other, solved, "1-", { label: "1" }).some(({ markId }) => markId === idOf(first, "1")));
});

test("a file that repeats each problem before its answer is paired the same way a second time", () => {
  const problem = (n: number) => [`Exercise ${n}`, `Find the mass of cube number ${n}.`];
  const files = pdfFiles(
    [1, 2, 3].flatMap(problem),
    [1, 2, 3].flatMap((n) => [...problem(n), `Answer of exercise ${n}`, "Weigh it."]),
  );
  const marks = proposeMarks(files, {});
  assert.deepEqual(proposeMarks(files, { marks }), marks);
});

test("a marked part replaces the captions that were taken for parts", () => {
  const lines = ["Figure 1: A cube", "Figure 2: A ball", "a- Weigh them.", "b- Roll them."];
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, ...lines]));
  assert.equal(
    outlineText(teach(files, proposeMarks(files, {}), "a-", { kind: "part", label: "a" })),
    "1 a b 2 a b",
  );
});

test("the course's next sheet is cut the same way, with final answers to confirm", () => {
  const sheet = (count: number) =>
    pdfFiles(
      Array.from({ length: count }, (_, at) => [
        `${at + 1}- Find the mass.`,
        `Svar: m = ${at + 2} kg`,
      ]).flat(),
    );
  const problems = teach(sheet(2), [], "1-", { label: "1" });
  const taught = teach(sheet(2), problems, "Svar", { kind: "solution", solves: idOf(problems, "1") });
  const marks = proposeMarks(sheet(3), { conventions: conventionsOf(taught, sheet(2)) });
  assert.equal(outlineText(marks), "1 =1 2 =2 3 =3");
  assert.deepEqual(
    marks.flatMap(({ answer, proposedAnswer }) => answer + proposedAnswer || []),
    ["2 kg", "3 kg", "4 kg"],
  );
  assertEvery(marks, ({ answer }) => answer === "");

  const dismissed = marks.map((mark) =>
    mark.label === "1" ? { ...mark, proposedAnswer: "", isAnswerDismissed: true, isProposed: false } : mark,
  );
  assert.deepEqual(
    proposeMarks(sheet(3), { marks: dismissed, conventions: conventionsOf(taught, sheet(2)) }).flatMap(
      ({ proposedAnswer }) => proposedAnswer || [],
    ),
    ["3 kg", "4 kg"],
    "an answer that was dismissed isn't proposed again",
  );
});

test("a proposal keeps the instructor's marks, the ids of others, and the start of a solution with steps", () => {
  const files = pdfFiles([1, 2].flatMap((n) => [`Problem ${n}`, "Solution:", "Weigh it.", "Then divide."]));
  const found = proposeMarks(files, {}).map((mark) =>
    mark.label === "2" ? { ...mark, hint: "Weigh", isProposed: false } : mark,
  );
  const marks = teach(files, found, "Then", { kind: "solution", solves: idOf(found, "1") });
  assert.deepEqual(
    marks.filter(({ markId }) => markId < 100),
    found,
  );
  assert.equal(cutProblems({ marks, texts: [] }, files, () => "")[0]?.parts[0]?.steps.length, 2);
});

test("axes that were filled in are a solution, and all that is left out or unsolved is listed", () => {
  const axes = (drawing: number) => ({ text: "time", drawing });
  const statement = [
    "Problem 1: Sketch the height of a ball.",
    "(a) Draw it on the axes below.",
    axes(100),
    "(b) Say where it turns around.",
  ];
  const files = pdfFiles(
    ["Use a pencil.", ...statement, "Problem 2: Name a planet."],
    [...statement.with(2, axes(180)), "Problem 2: Name a planet.", "Mars."],
  );
  const marks = proposeMarks(files, {});
  assert.equal(outlineText(marks), "1 a b 2 =a =2");
  assert.deepEqual(
    warningsOf(marks, files).map(({ kind, file, at }) => `${kind} ${file} ${at}`),
    ["leftOut problems 0", "noSolution problems 4", "repeats solutions 0"],
  );
});

test("a figure beside the parts goes to the whole problem, and out of their pictures", () => {
  const figure = { page: 1, left: 300, top: 22, right: 480, bottom: 78 };
  const { problems, solutions } = pdfFiles([
    "Problem 1",
    "(a) Add.",
    "(b) Halve.",
    "(c) Double.",
    "Problem 2",
  ]);
  const files = { problems: { ...problems, figures: [figure] }, solutions };
  const marks = proposeMarks(files, {});
  const [problem] = cutProblems(
    { marks, texts: [] },
    files,
    (_, cut) => `${cut.top}-${cut.bottom}-from-${cut.left}-without-${cut.blanks?.[0]?.right}`,
  );
  assert.match(problem?.statement ?? "", /image:22-78-from-300/);
  assert.match(problem?.parts[1]?.statement ?? "", /image:40-60-from-\d+-without-480/);
  assertEvery(warningsOf(marks, files), ({ kind }) => kind !== "cutFigure");
});

test("a figure that reaches into a solution is never proposed, and one that is marked gets a warning", () => {
  const area = { page: 1, left: 300, top: 22, right: 480, bottom: 78 };
  const { problems, solutions } = pdfFiles(["Problem 1", "Sketch it.", "Solution:", "A line.", "Problem 2"]);
  const files = { problems: { ...problems, figures: [area] }, solutions };
  const marks = proposeMarks(files, {});
  assert.equal(outlineText(marks), "1 =1 2");
  const figure = Mark.parse({ markId: 9, file: "problems", at: 1, kind: "figure", area, solves: 1 });
  assert(warningsOf([...marks, figure], files).some(({ kind }) => kind === "figureInSolution"));
});

test("a bar that was moved a little, a key from a script, and a problem that became a part all survive a proposal", () => {
  const files = pdfFiles([
    "Problem 1",
    "Weigh it.",
    "Answer: 3 kg",
    "Problem 2",
    "Halve it.",
    "Problem 3",
    "Add.",
  ]);
  const after = (changes: Partial<Mark>) =>
    proposeMarks(files, {
      marks: proposeMarks(files, {}).map((mark) => (mark.label === "2" ? { ...mark, ...changes } : mark)),
    });
  assert.equal(outlineText(after({ at: 2, offset: 16, isProposed: false })), "1 =1 2 3");
  assert.equal(outlineText(after({ kind: "part", label: "b", isProposed: false })), "1 =1 b 3");
  assert(after({ answer: "7" }).some(({ answer }) => answer === "7"));
});

test("a cut can be at any height, and no text is shown that reaches beyond its picture", () => {
  const files = pdfFiles(["Problem 1: Weigh it.", "Use the scale.", "m = 12"]);
  function cut(
    solution: Partial<Mark>,
    ...paragraphs: (readonly [at: number, end: number, markdown: string])[]
  ) {
    const marks = [
      { kind: "problem", label: "1", at: 0 },
      { kind: "solution", solves: 1, ...solution },
    ].map((mark, at) => Mark.parse({ markId: at + 1, file: "problems", ...mark }));
    const texts = paragraphs.map(
      ([at, end, markdown]): SheetText => ({ file: "problems", at, end, isFigure: false, markdown }),
    );
    const [problem] = cutProblems({ marks, texts }, files, (_, { top, bottom }) => `${top}-${bottom}`);
    return [problem?.statement, problem?.picture_texts?.[0]?.imageId.startsWith("0-")];
  }
  assert.deepEqual(cut({ at: 2, offset: 3 }), [
    "![Problem 1: Weigh it. Use the scale.](image:0-43)",
    undefined,
  ]);
  assert.deepEqual(cut({ at: 2 }, [0, 2, "Weigh $m$."]), ["![Weigh \\$m\\$.](image:0-40)", true]);
  for (const end of [2, 3])
    assert.doesNotMatch(String(cut({ at: 2 }, [0, end, "Weigh $m$. $m = 12$"])), /12|true/);
});
