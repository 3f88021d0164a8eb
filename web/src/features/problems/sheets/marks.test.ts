import assert from "node:assert/strict";
import { test } from "node:test";
import { asKind, changesBy, type Mark, newMark, removedIn, withoutMark } from "./marks.ts";

test("a mark counts as removed if the instructor took it out, and not if a proposal did", () => {
  const file = { strips: [], pages: [], figures: [] };
  const marks: Mark[] = [];
  for (const at of [0, 5, 9]) marks.push(newMark(marks, "problems", { at, offset: 0 }, file, 0));
  const fewer = marks.toSpliced(1, 1);
  assert.deepEqual(removedIn(marks, fewer), [{ file: "problems", at: 5, kind: "problem" }]);
  assert.deepEqual(removedIn(marks, structuredClone(fewer)), []);
});

test("a new mark doesn't get the id of a saved one that was removed", () => {
  const file = { strips: [], pages: [], figures: [] };
  assert.equal(newMark([], "problems", { at: 0, offset: 0 }, file, 3).markId, 4);
});

test("a new mark is of the kind that lines like its own have, and a removed part leaves its solution to the one before", () => {
  const lines = ["1. Cubes", "(a) Weigh.", "Svar: 3 kg", "(ii) Measure.", "Svar: 1 m", "Balls"];
  const strips = lines.map((text) => ({
    text,
    style: "plain" as const,
    indent: 0,
    markdown: "",
    area: null,
  }));
  const file = { strips, pages: [], figures: [] };
  const marks: Mark[] = [];
  for (const [at, kind] of (["problem", "part", "solution"] as const).entries())
    marks.push(asKind(marks, newMark(marks, "problems", { at, offset: 0 }, file, 0), kind, file));
  for (const at of [3, 4, 5]) marks.push(newMark(marks, "problems", { at, offset: 0 }, file, 0));
  assert.deepEqual(
    marks.slice(3).map(({ kind }) => kind),
    ["part", "solution", "problem"],
  );

  const joined = withoutMark(marks, marks[3] as Mark);
  assert.deepEqual(
    joined.flatMap(({ solves }) => solves || []),
    [2, 2],
  );
  assert.deepEqual(removedIn(marks, joined), [{ file: "problems", at: 3, kind: "part" }]);
});

test("an offer names the problems that it changes, also by a label or by leaving lines out", () => {
  const file = { strips: [], pages: [], figures: [] };
  const marks: Mark[] = [];
  for (const at of [0, 5, 9]) marks.push(newMark(marks, "problems", { at, offset: 0 }, file, 0));
  const skip = asKind(marks, newMark(marks, "problems", { at: 3, offset: 0 }, file, 0), "skip", file);
  const renamed = marks.map((mark) => (mark.label === "3" ? { ...mark, label: "7" } : mark));
  const { added, removed, problems } = changesBy(renamed.toSpliced(1, 0, skip), marks);
  assert.deepEqual([added.length, removed.length, problems.map(({ label }) => label)], [2, 1, ["1", "3"]]);
});

test("an offer with the same bars changes nothing, although they have other ids", () => {
  const file = { strips: [], pages: [], figures: [] };
  const sheetAfter = (lastId: number) => {
    const marks = [newMark([], "problems", { at: 0, offset: 0 }, file, lastId)];
    return [...marks, newMark(marks, "solutions", { at: 0, offset: 0 }, file, lastId)];
  };
  assert.deepEqual(changesBy(sheetAfter(10), sheetAfter(0)), { added: [], removed: [], problems: [] });
});
