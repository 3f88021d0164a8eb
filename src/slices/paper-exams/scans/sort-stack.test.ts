import assert from "node:assert/strict";
import { test } from "node:test";
import { proposeStudents } from "../papers/match-papers.ts";
import { sortStack } from "./sort-stack.ts";

/** Sorts pages such as "A1 A2 B1", and returns the papers as they would be filled. */
function papersOf(stack: string, pageCount: number): string[] {
  const names = stack.split(" ");
  const sorted = sortStack(
    names.map((name) => ({ paper_number: null, candidates: [...name.slice(1)].map(Number) })),
    pageCount,
  );
  const groups = Map.groupBy(names, (_, at) => JSON.stringify(sorted[at]?.isCertain && sorted[at].paper));
  return [...groups.values()].map((group) => group.join(" "));
}

test("without codes, no paper gets another student's page if up to three pages in a row are lost", () => {
  const pages = ["A", "B", "C"].flatMap((student) => [1, 2, 3, 4].map((number) => `${student}${number}`));
  for (const order of [pages, pages.toReversed()])
    for (let lost = 0; lost <= 3; lost++)
      for (let from = 0; from < pages.length; from++)
        for (const paper of papersOf(order.toSpliced(from, lost).join(" "), 4))
          assert.equal(new Set(paper.match(/[A-C]/g)).size, 1, `${lost} lost from ${from}: ${paper}`);
});

test("pages that could be in either order are only suggestions", () => {
  assert.deepEqual(papersOf("C1 B2 B1 A2 A1", 2), ["C1", "B2 A2", "B1", "A1"]);
  assert.deepEqual(papersOf("B2 B1 A2 A1", 2), ["B2 B1", "A2 A1"]);
});

test("a sheet that was scanned twice stays with its paper, and pages that look alike go by their order", () => {
  assert.deepEqual(papersOf("A1 A2 A1 A2 A3 A4 A5 A6 B1 B23 B23", 6), [
    "A1 A2 A1 A2 A3 A4 A5 A6",
    "B1 B23 B23",
  ]);
});

test("a student is only proposed if nothing speaks against it", () => {
  const students = ["s0012", "s0013", "s0014", "s0015"].map((studentNumber) => ({
    personId: studentNumber,
    name: "",
    studentNumber,
  }));
  const papers = [
    { id: "number", printedFor: null, digits: "000012" },
    { id: "disagrees", printedFor: "s0013", digits: "14" },
    { id: "also claimed", printedFor: "s0014", digits: "" },
    { id: "name", printedFor: "s0015", digits: "99" },
    { id: "nothing", printedFor: null, digits: "" },
  ];
  assert.deepEqual(
    [...proposeStudents(papers, students)],
    [
      ["number", "s0012"],
      ["name", "s0015"],
    ],
  );
});
