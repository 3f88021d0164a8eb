import assert from "node:assert/strict";
import { test } from "node:test";
import { type Changes, changedSettings } from "./changes.ts";
import { defaultSettings } from "./settings-schema.ts";

const timed = { timeLimitMinutes: 10 };

const cases: readonly [what: string, changes: readonly Changes[], isExam: boolean][] = [
  ["a script's quiz with a time limit", [timed], true],
  ["a script's quiz that loses its time limit", [timed, { timeLimitMinutes: null }], false],
  ["a timed quiz with isExam: false", [{ ...timed, isExam: false }], false],
  [
    "such a quiz with a new date or more time",
    [{ ...timed, isExam: false }, { closesAt: 1 }, { timeLimitMinutes: 20 }],
    false,
  ],
  ["an exam without any limit, after a new date", [{ isExam: true }, { closesAt: 1 }], true],
  ["an exam that becomes practice", [{ isExam: true }, { isGraded: false }], false],
];

for (const [what, changes, isExam] of cases)
  test(`${what} ${isExam ? "is" : "isn't"} an exam`, () => {
    assert.equal(changes.reduce(changedSettings, { ...defaultSettings, title: "Tides" }).isExam, isExam);
  });
