/** What the runner is asked to do, and how its outputs are scored. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProgramOrder } from "#engines/sandbox/port.ts";
import { scriptedRunner } from "../fixtures.ts";
import { ProgramTests } from "../stored-values.ts";
import { testProgram } from "./program-results.ts";

/** Each test expects one of `expected`, and the program prints `stdout` for all of them. */
async function run(
  settings: object,
  expected: readonly string[],
  stdout: string,
  { status = 0, paths = ["main.py"] } = {},
) {
  const tests = expected.map((each) => ({ name: each, input: "f()", expected: each }));
  const program = ProgramTests.parse({ language: "python", ...settings, tests });
  const orders: ProgramOrder[] = [];
  async function runProgram(order: ProgramOrder) {
    orders.push(order);
    const execution = { ending: "exited", status, stdout, stderr: "" } as const;
    return { compilation: null, executions: order.inputs.map(() => execution) };
  }
  const files = paths.map((path) => ({
    path,
    content: Buffer.from(path.includes("main") ? "int main() {}" : ""),
  }));
  const { points } = await testProgram(
    { runner: { ...scriptedRunner, runProgram }, signal: new AbortController().signal },
    { program, seconds: 1, mebibytes: 256 },
    { files, dataFiles: [], chosen: null },
  );
  return { points, order: orders[0] };
}

test("Python's prompts can be expected or not, but are no second guess", async () => {
  const stdout = "\u001fnot \u001fprime";
  assert.equal((await run({}, ["prime"], stdout)).points, 1);
  assert.equal((await run({}, ["not prime"], stdout)).points, 1);
  assert.equal((await run({}, ["prime", "not prime"], stdout)).points, 1);
  assert.equal((await run({ language: "c" }, ["prime"], stdout, { paths: ["main.c"] })).points, 0);
});

test("a function's value counts whatever is printed around it, and an error only if it's thrown", async () => {
  const settings = { isForFunction: true };
  assert.equal((await run(settings, ["3"], "debug\u001e3\u001efreed")).points, 1);
  const thrown = "\u001eIndexError, LookupError\u001e";
  assert.equal((await run(settings, ["LookupError", "KeyError"], thrown, { status: 1 })).points, 1);
  assert.equal((await run(settings, ["KeyError"], "\u001e'KeyError'\u001e")).points, 0);
});

test("a project's own files and headers are compiled before those of a backup", async () => {
  const paths = ["backup/add.c", "backup/add.h", "include/add.h", "lib/add.c", "main.c"];
  const { order } = await run({ language: "c" }, ["3"], "3", { paths });
  assert.equal(
    order?.compilerArguments[0]?.join(" "),
    "-idirafter ./include -idirafter ./backup ./main.c ./lib/add.c",
  );
});
