import assert from "node:assert/strict";
import { test } from "node:test";
import { nextStepOf, type Steps } from "./next-step.ts";

const questions = { label: "Add questions", address: "questions" };
const scans = { label: "Upload scans", address: "scans" };
const instructor = { mayPublish: false, mayRelease: true };
const withDraft = { ...instructor, mayPublish: true };

const cases: readonly [
  situation: string,
  counts: [submitted: number, toGrade: number, toRelease: number],
  steps: Steps,
  rights: typeof instructor,
  step: string | undefined,
][] = [
  ["a draft without questions", [0, 0, 0], { prepare: questions }, withDraft, "section"],
  ["a draft that is ready", [0, 0, 0], { collect: scans }, withDraft, "publish"],
  ["a draft exam that was already scanned", [4, 4, 0], { grade: "grading" }, withDraft, "grade"],
  ["published work without submissions", [0, 0, 0], { grade: "grading" }, instructor, undefined],
  ["papers without names", [4, 4, 0], { collect: scans, grade: "grading" }, instructor, "section"],
  ["partly graded work", [4, 1, 3], { grade: "grading" }, instructor, "grade"],
  ["graded work", [4, 0, 4], { grade: "grading" }, instructor, "release"],
  ["released work with hidden answers", [4, 0, 0], { finish: questions }, instructor, "section"],
  ["graded work, for an assistant", [4, 0, 4], {}, { ...instructor, mayRelease: false }, undefined],
];

for (const [situation, [submitted, toGrade, toRelease], steps, rights, step] of cases)
  test(`the next step for ${situation} is ${step ?? "none"}`, () => {
    const counts = { expected: 4, submitted, toGrade, toRelease, late: 0, missing: 0 };
    assert.equal(nextStepOf({ counts }, steps, rights)?.name, step);
  });
