/** What a student can send to the server's own process, outside any container. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { unzip } from "#engines/sandbox/pack-files.ts";
import { zipOf } from "../fixtures.ts";
import { readOutcome } from "./gradescope-results.ts";

/** Fails if it takes seconds of CPU time. */
async function outputsOf(format: string, outputs: readonly string[]) {
  const before = process.cpuUsage();
  const { points, tests } = await readOutcome({
    build: { isBuilt: true, log: "" },
    execution: { ending: "exited", status: 0, stdout: "", stderr: "" },
    results: JSON.stringify({
      test_output_format: format,
      tests: outputs.map((output) => ({ score: 1, output })),
    }),
  });
  assert.ok(process.cpuUsage(before).user < 3e6);
  assert.equal(points, outputs.length);
  return tests.map(({ output }) => output);
}

test("only the colors of terminal codes stay, and unfinished ones don't block the server", async () => {
  const [colored] = await outputsOf("ansi", [
    "\u001b[1;31m\u001b]8;;file:///a.py\u001b\\Wrong\u001b]8;;\u0007\u001b[0m [1]",
    "\u001b]".repeat(100_000),
  ]);
  assert.equal(colored?.text, "\u001b[1;31mWrong\u001b[0m [1]");
});

test("HTML that would block the server becomes plain text", async () => {
  const nested = `<p>${"<b><i>".repeat(150)}${"<p>x".repeat(2_000)}`;
  const outputs = await outputsOf("html", ["<b>Wrong</b>", ...Array(20).fill(nested)]);
  for (const { text } of outputs) assert.match(text, /^[^<]*(Wrong|x)[^<]*$/);
  assert.equal(outputs.at(-1)?.isMarkdown, false);
});

test("the limit on files is for all archives of a submission together", async () => {
  const archive = await zipOf({ "a.py": "1", "b.py": "2" });
  assert.equal((await unzip(archive, 1_000, { filesBefore: 4_998 })).length, 2);
  await assert.rejects(unzip(archive, 1_000, { filesBefore: 4_999 }), /more than 5000 files/);
});

test("embedded images are kept up to a limit, and those from other sites never are", async () => {
  const url = (length: number) => `data:image/png;base64,${"A".repeat(length)}`;
  const [html] = await outputsOf("html", [
    `<img alt="Plot" src="${url(50_000)}"><img src="https://x.example/a.png"><img src="${url(2e6)}">`,
  ]);
  assert.deepEqual([html?.text, html?.images], ["![Plot](image:0)(image)(image)", [url(50_000)]]);
  const [markdown] = await outputsOf("md", [
    `![](${url(4)})`,
    "![](data:".repeat(200_000),
    "<img ".repeat(200_000),
  ]);
  assert.deepEqual(markdown?.images, [url(4)]);
});
