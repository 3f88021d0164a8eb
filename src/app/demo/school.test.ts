import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { courses, people } from "./school.ts";

test("each submitted file in the demo is signed by the student who submits it", () => {
  const submissions = courses.flatMap(({ assignments }) => assignments.flatMap((each) => each.submissions));
  assert(submissions.length > 0);
  for (const { by, file } of submissions) {
    const text = readFileSync(new URL(`content/${file.replace(/\.pdf$/, ".md")}`, import.meta.url), "utf8");
    assert(text.includes(`\n${people[by].name},`), file);
  }
});
