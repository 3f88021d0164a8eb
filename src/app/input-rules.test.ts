import assert from "node:assert/strict";
import test from "node:test";
import { filledCalls } from "./input-rules.ts";

const filled = (code: string) => filledCalls(code).map(([, replacement]) => replacement);
const rulesIn = (code: string): unknown =>
  JSON.parse(
    filled(code)
      .join()
      .replace(/^[^[]*/, ""),
  );

test("a form gets the limits and choices of the fields that it names", () => {
  assert.partialDeepStrictEqual(
    rulesIn('formFor("courses.createCourseLink", ["label", "role", "usesMax"])'),
    [
      { kind: "text", limits: { maxLength: 80, isRequired: true } },
      { isOptional: true, choices: ["student", "teaching_assistant", "observer"] },
      { kind: "number", isNullable: true, limits: { min: 1, max: 5_000, step: 1, isRequired: false } },
    ],
  );
});

test("a limit becomes a number, also in a list and in a room's message", () => {
  const code = `limitOf("forum.updateForumSettings", "categories.name") + limitOf(
    "forum.updateForumSettings",
    "categories.length",
  ) + limitOf("games.game.join", "name")`;
  assert.deepEqual(filled(code), ["40", "20", "24"]);
});

test("the build stops at a call that it can't fill in", () => {
  assert.throws(() => filled('formFor("courses.createCourse", ["titel"])'), /has no field titel/);
  assert.throws(() => filled('limitOf("courses.createCourse", "published")'), /has no limit/);
  assert.throws(() => filled('formFor("courses.createCourse", fields)'), /plain strings/);
});
