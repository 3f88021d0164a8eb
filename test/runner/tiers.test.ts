import assert from "node:assert/strict";
import { test } from "node:test";
import { promises, selectionsByTier, systemTests, testFiles } from "./tiers.ts";

const files = testFiles();
const byTier = selectionsByTier(files);

const runsOf = (file: string) =>
  Object.entries(byTier).flatMap(([tier, selections]) =>
    selections
      .filter((each) => each.files.includes(file))
      .map(({ postgres }) => `${tier} ${postgres} postgres`),
  );

const withLongForms = [
  "src/engines/documents/cutting/scanned-text.test.ts",
  "src/engines/documents/scans/open-pages.test.ts",
  "src/engines/reranker/reranker.test.ts",
  "test/all-slices/anonymous-grading.test.ts",
  "test/all-slices/who-reads-what.test.ts",
];

test("every test file is in exactly one tier, apart from its PostgreSQL half and its long form", () => {
  const { postgres: _halves, ...others } = byTier;
  assert.deepEqual(
    Object.values(others)
      .flat()
      .flatMap((each) => each.files)
      .sort(),
    [...files, ...withLongForms].sort(),
  );
});

test("the fast tier has the store and the kernel on PostgreSQL, a failover and a browser journey", () => {
  for (const file of [
    "src/engines/store/testing/engines.test.ts",
    "src/kernel/imports/importer.test.ts",
    "src/app/cluster/failover.test.ts",
    "web/test/journey.test.ts",
  ])
    assert.deepEqual(runsOf(file), ["fast with postgres"], file);
});

test("the tests of slices and of the main promises are all fast, and run on PostgreSQL in its own tier", () => {
  for (const file of [...testFiles(["src/slices/**/*.test.ts"]), ...promises])
    assert.match(runsOf(file).join(), /fast/, file);
  assert.deepEqual(runsOf("src/slices/courses/outline/outline.test.ts"), [
    "fast without postgres",
    "postgres only postgres",
  ]);
});

test("other tests of all slices are system tests, on both databases", () => {
  assert.deepEqual(runsOf("test/all-slices/person-merge.test.ts"), ["system with postgres"]);
});

test("the list of system tests names files that exist", () => {
  for (const pattern of systemTests)
    assert.equal(testFiles([pattern]).length, pattern.split(",").length, pattern);
});
