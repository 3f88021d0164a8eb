import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import test from "node:test";
import type { SampleFunctions } from "./testing/sample-worker.ts";
import { createThread, ThreadEnded } from "./thread.ts";

const program = new URL("./testing/sample-worker.ts", import.meta.url);

test("a call returns its result after its progress, and an error keeps its code", async () => {
  const progress: number[] = [];
  await using thread = createThread<SampleFunctions>(program, { onProgress: (done) => progress.push(done) });
  assert.equal(thread.isRunning(), false);
  assert.equal(await thread.call("double", 21), 42);
  assert.deepEqual(progress, [1]);
  await assert.rejects(thread.call("fail"), { message: "The disk is full.", code: "ENOSPC" });
});

test("a thread also answers in Node's watch mode, as under `npm run dev`", () => {
  const script = `import { createThread } from "${import.meta.resolve("./thread.ts")}";
    console.log(await createThread(new URL("${program}")).call("double", 21));`;
  const setup = import.meta.resolve("../../../bin/setup.js");
  const printed = execFileSync(process.execPath, [`--import=${setup}`], {
    input: script,
    encoding: "utf8",
    env: { ...process.env, FORCE_COLOR: "0", WATCH_REPORT_DEPENDENCIES: "1" },
  });
  assert.equal(printed, "42\n");
});

test("calls fail when their thread is stopped or crashes, and the next call starts a new one", async () => {
  await using thread = createThread<SampleFunctions>(program);
  await Promise.all([assert.rejects(thread.call("spin"), ThreadEnded), thread.end()]);
  await assert.rejects(thread.call("crash"), /out of nowhere/);
  assert.equal(thread.hasAnswered(), false);
  assert.equal(await thread.call("double", 1), 2);
});

test("a released thread serves one later caller, and tells the earlier one nothing", async () => {
  const progress: string[] = [];
  const threadOf = (name: string) =>
    createThread<SampleFunctions>(program, { onProgress: () => progress.push(name) });
  await using first = threadOf("first");
  await using second = threadOf("second");
  const id = await first.call("id");
  await first.release();
  assert.equal(first.isRunning(), false);
  assert.equal(await second.call("id"), id);
  assert.notEqual(await first.call("id"), id);
  await first.end();
  assert.equal(await second.call("double", 2), 4);
  assert.deepEqual(progress, ["second"]);
});

test("a thread that is released in the middle of a call is stopped", async () => {
  await using thread = createThread<SampleFunctions>(program);
  const id = await thread.call("id");
  await Promise.all([assert.rejects(thread.call("spin"), ThreadEnded), thread.release()]);
  assert.notEqual(await thread.call("id"), id);
});
