import assert from "node:assert/strict";
import { test } from "node:test";
import { countsOf, failuresOf, repeatLabel, runSteps, tableOfTimes } from "./steps.ts";

const steps = [
  { name: "format", command: "echo a comma is missing >&2; exit 1" },
  { name: "types", command: "echo fine" },
  {
    name: "tests",
    command: `echo '${repeatLabel}npm test a.ts'; echo '${repeatLabel}npm test b.ts'; exit 1`,
  },
  { name: "killed", command: "kill -9 $$" },
];

test("a failure stops no later step, and each is listed with the command that repeats it", async () => {
  const printed: string[] = [];
  const outcomes = await runSteps(steps, { print: (line) => printed.push(line) });
  assert.deepEqual(printed.slice(0, 1), ["format: a comma is missing"]);
  assert.deepEqual(failuresOf(outcomes), [
    `\n✖ format failed\n    a comma is missing\n${repeatLabel}${steps[0]?.command}`,
    `\n✖ tests failed\n${repeatLabel}npm test a.ts\n${repeatLabel}npm test b.ts`,
    `\n✖ killed failed\n${repeatLabel}kill -9 $$`,
  ]);
});

test("the table has each step's time, and the whole run fails if one step does", () => {
  const outcomes = [
    { name: "types", hasPassed: true, seconds: 59.6 },
    { name: "tests", hasPassed: false, seconds: 125 },
  ];
  assert.deepEqual(tableOfTimes(outcomes, 150).replaceAll(/ +/g, " ").split("\n").slice(2), [
    "| types | passed | 1:00 |",
    "| tests | FAILED | 2:05 |",
    "| the whole run | FAILED | 2:30 |",
  ]);
});

test("once the time is over, no step starts, and those that have started end", async () => {
  let startsLeft = 2;
  const outcomes = await runSteps(steps, { concurrency: 2, mayStart: () => startsLeft-- > 0, print() {} });
  assert.deepEqual(
    outcomes.map(({ name }) => name),
    ["format", "types"],
  );
});

test("the closing line adds up the tests of all steps, and any failed step counts", async () => {
  const commands = [
    "echo '5 passed, 0 failed, 1 skipped'",
    "echo '7 passed, 2 failed'; exit 1",
    "true",
    "false",
  ];
  const outcomes = await runSteps(
    commands.map((command) => ({ name: "step", command })),
    { print() {} },
  );
  assert.equal(countsOf(outcomes), "13 passed, 3 failed");
});
