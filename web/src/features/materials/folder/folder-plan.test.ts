/** What a folder adds to a course that already has something. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CourseSoFar, destinationsOf, exceededLimit, firstPlan } from "./folder-plan.ts";

const picked = ["week_01/data.csv", "week_02/data.csv", "Syllables.pdf", "BIO_Syllabus.pdf"].map((name) => {
  const path = name.split("/");
  return { path, file: new File(["abc"], path.at(-1) ?? "") };
});
const course: CourseSoFar = {
  modules: [{ moduleId: "first", title: "Week 1", items: 1 }],
  files: [{ name: "data.csv", size: 3, moduleId: "first" }],
  materials: 1,
  hasSyllabus: false,
  bytesLeft: 9,
};

test("a folder that is added again only adds what is missing, and finds the syllabus", () => {
  const { files, syllabusId } = firstPlan(picked, course);
  assert.deepEqual(
    files.flatMap(({ isChosen, path }) => (isChosen ? [] : path.join("/"))),
    ["week_01/data.csv"],
  );
  assert.equal(files.find(({ id }) => id === syllabusId)?.file.name, "BIO_Syllabus.pdf");
  assert.equal(firstPlan(picked, { ...course, hasSyllabus: true }).syllabusId, null);
});

test("of two files with the same name and size, the course has the one of its module", () => {
  const { files } = firstPlan(picked, {
    ...course,
    modules: [{ moduleId: "first", title: "Week 2", items: 1 }],
  });
  assert.deepEqual(
    files.flatMap(({ knownIn, path }) => (knownIn === null ? [] : `${path.join("/")} in ${knownIn}`)),
    ["week_02/data.csv in Week 2"],
  );
});

test("a module's title has no control characters, which the server would refuse", () => {
  const file = new File(["x"], "a.md");
  assert.deepEqual(firstPlan([{ path: ["Cells\u0007and\ttissue", "a.md"], file }], course).titles, [
    "",
    "Cells and tissue",
  ]);
});

test("modules of the same name are one, also with the course's own", () => {
  const plan = firstPlan(picked, { ...course, files: [] });
  const targets = (titles: readonly string[]) =>
    destinationsOf({ ...plan, titles }, course).map((each) => [
      each.existing?.moduleId,
      each.isNew,
      each.files.length,
    ]);
  assert.deepEqual(targets(plan.titles), [
    [undefined, false, 2],
    ["first", false, 1],
    [undefined, true, 1],
  ]);
  assert.deepEqual(targets([" ", "Cells", "cells "]), [
    [undefined, false, 2],
    [undefined, true, 2],
  ]);
});

test("the course's limits count for all files together", () => {
  const destinations = destinationsOf(firstPlan(picked, course), course);
  assert.equal(exceededLimit(destinations, course), null);
  assert.equal(exceededLimit(destinations, { ...course, bytesLeft: 8 }), "storage");
  assert.equal(exceededLimit(destinations, { ...course, materials: 1_998 }), "materials");
});

test("the syllabus is the file at the top with the shortest such name", () => {
  const paths = ["Week 1/Syllabus.pdf", "Syllabus quiz answers.pdf", "Syllabus.docx"].map((path) =>
    path.split("/"),
  );
  const files = paths.map((path) => ({ path: ["Term", ...path], file: new File(["x"], path.at(-1) ?? "") }));
  const plan = firstPlan(files, { ...course, hasSyllabus: false });
  assert.equal(plan.files.find(({ id }) => id === plan.syllabusId)?.file.name, "Syllabus.docx");
});
