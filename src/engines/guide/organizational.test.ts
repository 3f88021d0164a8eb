import assert from "node:assert/strict";
import { test } from "node:test";
import { isOrganizational } from "./organizational.ts";

const under = (...headings: string[]) => headings.map((heading) => ({ heading }));

test("a syllabus is organizational by its title or its headings, in any of our languages", () => {
  for (const title of ["Syllabus", "CS101_syllabus-2026", "Organisatorisches"])
    assert(isOrganizational(title, []), title);
  assert(isOrganizational("Read me first", under("Welcome", "Office hours", "Grading", "Textbook")));
});

test("a lecture isn't, even with a slide about grading or that word in its title", () => {
  assert(!isOrganizational("Grading of brain tumors in young children", []));
  assert(!isOrganizational("Lecture 1", under("Cells", "Grading", "Membranes", "The nucleus", "Division")));
});
