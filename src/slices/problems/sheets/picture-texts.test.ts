/** The text that students get in place of a picture, and what a model's reply can put with a problem. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { contentOf } from "#shared/sheets/spans.ts";
import { warningsOf } from "#shared/sheets/warnings.ts";
import { Mark, proposedMark, type SheetText, spansIn } from "../marks/marks.ts";
import { type Line, pdfFiles } from "../marks/testing.ts";
import { findStructure } from "../model/find-structure.ts";
import { cutProblems } from "./cut-problems.ts";
import { createTexts } from "./picture-texts.ts";

const file = "problems";
const handwriting = { text: "", drawing: 200 };
const paragraph = (at: number, end: number, markdown: string, isFigure = false): SheetText => ({
  file,
  at,
  end,
  markdown,
  isFigure,
});

/** A sheet with one problem, whose solution begins at the line with the index `solutionAt`. */
function sheetOf(lines: Line[], written: SheetText[] = [], solutionAt = lines.length) {
  const files = pdfFiles(lines);
  const problem = proposedMark({ markId: 1, file, at: 0, kind: "problem" });
  const solution = proposedMark({ markId: 2, file, at: solutionAt, kind: "solution", solves: 1 });
  const texts = createTexts(written, { spans: spansIn([problem, solution], files), figures: [], files });
  const pieces = contentOf(files.problems.strips, { at: 0, offset: 0, end: solutionAt, endOffset: 0 });
  return { texts, problemText: texts.ofPieces(file, pieces)?.markdown };
}

test("without a model, a list keeps its numbers, and code or a formula gets no text", () => {
  const list = ["Name the planets that fit each of these.", "3. Red", "4. Ringed"];
  assert.match(sheetOf(list).problemText ?? "", /3\\\. Red\n\n4\\\. Ringed$/);
  const code = ["while x:", "if y:", "stop"].map((text, at) => ({ text, indent: 60 + 20 * at }));
  assert.equal(sheetOf(code).problemText, undefined);
  assert.equal(sheetOf([{ text: "Find x 2", prose: "Find […]" }]).problemText, undefined);
});

test("a model's paragraph is withheld if it may have run on into the solution", () => {
  const textOf = (solution: Line, ...written: SheetText[]) =>
    sheetOf(["Find the area.", solution], written, 1).problemText;
  const [asked, runOn] = [paragraph(0, 1, "Find the area."), paragraph(0, 1, "Find the area. It equals pi.")];
  assert.equal(textOf("It equals pi.", asked), asked.markdown);
  assert.equal(textOf("It equals pi.", runOn), undefined);
  assert.equal(textOf(handwriting, asked, paragraph(1, 2, "It equals pi.")), asked.markdown);
  assert.equal(textOf(handwriting, runOn), undefined);
  assert.equal(textOf(handwriting, runOn, paragraph(1, 2, "It equals pi.")), undefined);
});

test("a figure only gets a description that is about nothing else", () => {
  const area = { page: 1, left: 0, right: 500, top: 20, bottom: 40 };
  const figure = proposedMark({ markId: 3, file, at: 1, kind: "figure", area, solves: 1 });
  const descriptionOf = (written: SheetText) =>
    sheetOf(["Find the area.", handwriting, handwriting], [written], 2).texts.ofFigure(figure)?.markdown;
  assert.equal(descriptionOf(paragraph(1, 2, "A circle", true)), "A circle");
  assert.equal(descriptionOf(paragraph(1, 3, "A circle, and below it its area", true)), undefined);
});

test("a model can't put a figure of the solution with the problem, or bring back one that was removed", async (t) => {
  const problem = {
    label: "1",
    begins: "P1",
    steps: ["P3"],
    hint: "",
    answer: "",
    parts: [],
    figures: ["P2", "P4"],
  };
  const server = await startModelServer(() => ({ json: { problems: [problem], leftOut: [] } }));
  t.after(server.close);
  const files = pdfFiles(["Find the area.", handwriting, "It equals pi.", handwriting]);
  const texts = [paragraph(1, 2, "A circle", true), paragraph(3, 4, "The shaded area", true)];
  const marks = await findStructure(server.model(), { files, texts, marks: [], removed: [] }, t.signal);
  assert.deepEqual(
    marks?.flatMap(({ kind, at }) => (kind === "figure" ? at : [])),
    [1],
  );
  const removed = [{ file, at: 1, kind: "figure" } as const];
  const again = await findStructure(server.model(), { files, texts, marks: [], removed }, t.signal);
  assert.deepEqual(
    again?.map(({ kind }) => kind),
    ["problem", "solution"],
  );
  assert.ok(
    warningsOf(again ?? [], files).some(({ kind }) => kind === "lacksFigure"),
    "the instructor is told",
  );
});

/** Each mark gets its place in the list, from 1, as its id. */
const marksOf = (...all: Partial<Mark>[]) =>
  all.map((fields, at) => Mark.parse({ markId: at + 1, file, kind: "problem", label: "1", ...fields }));

/** All that students and the tutor get of the last problem before a try. */
function askedIn(lines: Line[], marks: Mark[], ...texts: SheetText[]): string {
  const { parts = [], ...problem } = cutProblems({ marks, texts }, pdfFiles(lines), () => "").at(-1) ?? {};
  return JSON.stringify([problem, parts.map(({ statement, text }) => [statement, text])]);
}

test("a model's paragraph is withheld if it runs on into what is left out", () => {
  const marks = marksOf({ at: 0 }, { at: 1, kind: "skip" });
  const lines = ["Find the area.", "Graders: accept pi."];
  assert.doesNotMatch(askedIn(lines, marks, paragraph(0, 1, lines.join(" "))), /accept/);
  assert.match(askedIn(lines, marks, paragraph(0, 1, "Find the $A$.")), /\$A\$/);
});

test("a model's paragraph is withheld if it begins with the solution above it", () => {
  const marks = marksOf({ at: 0 }, { at: 1, kind: "solution", solves: 1 }, { at: 2 });
  const lines = ["Find the area.", "It equals pi.", "Now find", "the volume."];
  assert.doesNotMatch(askedIn(lines, marks, paragraph(2, 4, lines.slice(1).join(" "))), /equals/);
});

test("a figure gets no description if a bar cuts its lines, and the rest is a solution", () => {
  const area = { page: 1, left: 0, right: 500, top: 20, bottom: 30 };
  const marks = marksOf(
    { at: 0 },
    { at: 1, kind: "figure", area, solves: 1 },
    { at: 1, offset: 10, kind: "solution", solves: 1 },
  );
  const described = paragraph(1, 2, "A circle, and under it A = pi", true);
  assert.doesNotMatch(askedIn(["Find the area.", handwriting], marks, described), /pi"/);
});

test("a figure gets no description if its frame leaves out a drawing beside it", () => {
  const axes = { page: 1, left: 0, right: 200, top: 20, bottom: 40 };
  const { problems, solutions } = pdfFiles(["Sketch it.", handwriting]);
  const marks = marksOf({ at: 0 }, { at: 1, kind: "skip" }, { at: 1, kind: "figure", area: axes, solves: 1 });
  const texts = [paragraph(1, 2, "Axes, and beside them a parabola", true)];
  const statementWith = (...figures: (typeof axes)[]) =>
    cutProblems({ marks, texts }, { problems: { ...problems, figures }, solutions }, () => "")[0]?.statement;
  assert.doesNotMatch(statementWith(axes, { ...axes, left: 300, right: 500 }) ?? "", /parabola/);
  assert.match(statementWith(axes) ?? "", /Axes/);
});
