import assert from "node:assert/strict";
import { test } from "node:test";
import { selectionsByTier, systemTests, testFiles } from "./tiers.ts";

const files = testFiles();
const byTier = selectionsByTier(files);

const runsOf = (file: string) =>
  Object.entries(byTier).flatMap(([tier, selections]) =>
    selections
      .filter((each) => each.files.includes(file))
      .map(({ postgres }) => `${tier} ${postgres} postgres`),
  );

test("every test file is in exactly one tier, apart from its PostgreSQL half", () => {
  const { postgres: _halves, ...others } = byTier;
  assert.deepEqual(
    Object.values(others)
      .flat()
      .flatMap((each) => each.files)
      .sort(),
    files,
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

test("the tests of slices are all fast, and run on PostgreSQL in its own tier", () => {
  for (const file of testFiles(["src/slices/**/*.test.ts", "test/all-slices/authorization-matrix.test.ts"]))
    assert.match(runsOf(file)[0] ?? "", /^fast/, file);
  assert.deepEqual(runsOf("src/slices/courses/outline/outline.test.ts"), [
    "fast without postgres",
    "postgres only postgres",
  ]);
});

test("sweeps over all slices are system tests, on both databases", () => {
  assert.deepEqual(runsOf("test/all-slices/person-erasure.test.ts"), ["system with postgres"]);
});

test("the list of system tests names files that exist", () => {
  for (const pattern of systemTests)
    assert.equal(testFiles([pattern]).length, pattern.split(",").length, pattern);
});
