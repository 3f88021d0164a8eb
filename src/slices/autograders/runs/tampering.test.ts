import assert from "node:assert/strict";
import { test } from "node:test";
import { readOutcome } from "./gradescope-results.ts";
import { unlessTampered } from "./tampering.ts";

const script = "JSONTestRunner(stream=open('/autograder/results/results.json', 'w')).run(suite)";
const passed = { tests: ["adds", "divides"].map((name) => ({ name, score: 5, max_score: 5 })) };
const resultsOf = (file: object) =>
  readOutcome({
    build: { isBuilt: true, log: "" },
    execution: { ending: "exited", status: 0, stdout: "", stderr: "" },
    results: JSON.stringify(file),
  });

async function scoreOf(code: string, written: object = passed) {
  const { points, failure } = unlessTampered(await resultsOf(written), {
    files: [{ path: "main.py", content: Buffer.from(code) }],
    source: Buffer.from(script),
    expected: await resultsOf(passed),
  });
  return failure ?? points;
}

test("code that names the autograder's results gets no score", async () => {
  for (const path of [
    '"/autograder/results/results.json"',
    '"../results/results.json"',
    'os.path.join("/autograder", "results", name)',
  ])
    assert.equal(await scoreOf(`open(${path}, "w")`), "tampered", path);
});

test("neither do full points without the solution's tests", async () => {
  assert.equal(await scoreOf("exec(decode(hidden))", { score: 10 }), "tampered");
});

test("honest work keeps its score", async () => {
  assert.equal(await scoreOf('json.dump(results, open("results.json", "w"))'), 10);
  assert.equal(await scoreOf(script), 10);
  assert.equal(await scoreOf("print(", { tests: [{ name: "compiles", score: 0, max_score: 10 }] }), 0);
});
