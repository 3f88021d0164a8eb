import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { stripsOfMarkdown } from "#engines/documents/cutting/text-strips.ts";
import { findMarks, proposeMarks } from "./find-marks.ts";
import type { Mark } from "./marks.ts";
import { filesOf, outlineText, pdfFiles } from "./testing.ts";

const strips = (...paragraphs: string[]) => stripsOfMarkdown(paragraphs.join("\n\n"));

test("problems and their parts are found in several languages, with the solutions that follow them", () => {
  for (const [problem, solution] of [
    ["Problem", "Solution"],
    ["Aufgabe", "Lösung"],
    ["Exercice", "Corrigé"],
  ]) {
    const sheet = strips(
      ...["# Week 3", `## ${problem} 1`, "A train leaves at noon.", `**${solution}:** It arrives at two.`],
      ...[`## ${problem} 2`, "A ball falls.", "(a) How long does it take?", "(b) How fast is it?"],
    );
    assert.equal(outlineText(findMarks(sheet)), "1 =1 2 a b", problem);
  }
});

test("a numbered list inside a problem starts no new problem", () => {
  const sheet = strips(
    "## Problem 1",
    "Follow these rules:",
    "1. Add.",
    "2. Double.",
    "## Problem 2",
    "Halve it.",
  );
  assert.equal(findMarks(sheet).filter(({ kind }) => kind === "problem").length, 2);
});

test("the labels of a figure are no parts", () => {
  const sheet = strips("## Problem 1", "a: 1, 2", "b: 3", "## Problem 2", "Part a: Add.", "Part b: Halve.");
  assert.equal(outlineText(findMarks(sheet)), "1 2 a b");
});

test("solutions in another file are paired by their numbers, also if one is missing", () => {
  const sheet = strips(
    "## Problem 1",
    "Add 1 and 1.",
    "## Problem 2",
    "Add 2 and 2.",
    "## Problem 3",
    "Add 3 and 3.",
  );
  const solutions = strips("## Problem 1", "That makes two.", "## Problem 3", "That makes six.");
  const marks = proposeMarks(filesOf(sheet, solutions), {});
  assert.equal(outlineText(marks), "1 2 3 =1 =3");
});

test("numbers can have different depths, and a longer series wins over a few examples", () => {
  const examples = ["## Example 1", "Two and two.", "## Example 2", "Three and three."];
  const questions = ["1", "2.1", "2.2", "3", "3.1", "4"].flatMap((label) => [`**Q-${label}.** Think.`]);
  assert.equal(outlineText(findMarks(strips(...examples, ...questions))), "1 2.1 2.2 3 4");
});

test("in a file with the solutions to several sheets, repeated words find the right ones", () => {
  const own = ["**Exercise 1:** Find the rank of the first matrix.", "**Exercise 2:** Find its kernel."];
  const other = ["**Exercise 1:** Add the vectors.", "**Exercise 2:** Subtract them."];
  const solutions = strips(...[...other, ...own].flatMap((each) => [each, "Like this."]));
  const marks = proposeMarks(filesOf(strips(...own), solutions), {});
  assert.deepEqual(
    marks.filter(({ kind }) => kind === "solution").map(({ at }) => at),
    [5, 7],
  );
});

test("a bar that the instructor has removed isn't proposed again", () => {
  const files = pdfFiles([1, 2, 3].flatMap((n) => [`Problem ${n}`, "(a) Add.", "(b) Halve.", "Answer: 3"]));
  const found = proposeMarks(files, {});
  const removed = found.filter(({ at }) => at === 3 || at === 6);
  const marks = found.filter((mark) => !removed.includes(mark));
  assert.deepEqual(proposeMarks(files, { marks, removed }), marks);
  const [example] = marks;
  const third = found.filter(({ at }) => at === 8);
  const again = proposeMarks(files, { marks: found.filter(({ at }) => at < 8), removed: third, example });
  assertEvery(again, ({ at, kind }) => at !== 8 || kind !== "problem");
});

test("the work for a sheet grows with its marks, not with their square", () => {
  function readsOf(count: number): number {
    const numbers = Array.from({ length: count }, (_, at) => at + 1);
    const files = pdfFiles(numbers.flatMap((n) => [`Problem ${n}`, "Add.", "Solution:", "Two"]));
    let reads = 0;
    const counted = (mark: Mark): Mark => ({
      ...mark,
      isProposed: false,
      get markId() {
        reads++;
        return mark.markId;
      },
    });
    proposeMarks(files, { marks: proposeMarks(files, {}).map(counted) });
    return reads;
  }
  assert(readsOf(80) < 5 * readsOf(20));
});

test("a file that repeats all parts before it solves them gives each part its own solution", () => {
  const asked = (n: number) => [`Problem ${n}`, "(a) Find the mass.", "(b) Find the volume."];
  const files = pdfFiles(
    [1, 2].flatMap(asked),
    [1, 2].flatMap((n) => [...asked(n), "(a) Weigh it.", "(b) Sink it."]),
  );
  const solutions = proposeMarks(files, {}).filter(({ kind }) => kind === "solution");
  assert.deepEqual(
    solutions.map(({ at }) => at),
    [3, 4, 8, 9],
  );
});
