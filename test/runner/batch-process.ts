/** What runs inside the process of a batch. Each file is a suite, so its hooks only apply to its own tests. */
import { type AsyncHook, createHook, executionAsyncId, type HookCallbacks } from "node:async_hooks";
import { appendFileSync } from "node:fs";
import { after, describe, mock } from "node:test";
import { pathToFileURL } from "node:url";
import { present } from "#base/assert.ts";
import { readEachFileOnce } from "#engines/documents/testing.ts";
import { cpuSeconds } from "./cpu-time.ts";

/** A line of a batch's log, written when a file has finished. The last line has no file, and counts the loading. */
export interface FileCost {
  readonly file: string | null;
  readonly cpuSeconds: number;
}

const lingerMsMax = 300_000;

/** Declares a suite for each file, named after it. They run one after the other. */
export async function describeFiles(files: readonly string[], log: string): Promise<void> {
  await linkTogether(files);
  // Its hook cleans up after the whole process, so it must not become part of the first suite that imports it.
  const trackers = await hooksEnabledBy(() => import("#engines/store/testing/postgres-cluster.ts"));
  for (const tracker of trackers) trackByCreator(tracker);
  readEachFileOnce();
  const note = (cost: FileCost) => appendFileSync(log, `${JSON.stringify(cost)}\n`);
  let loadingSeconds = 0;
  let countedSeconds = 0;
  const loads: Promise<unknown>[] = [];
  const load = async (file: string) => {
    // Files that load at the same time would declare their tests in each other's suites.
    await Promise.allSettled(loads);
    await import(pathToFileURL(file).href);
  };
  for (const file of files)
    describe(file, async () => {
      const loaded = load(file);
      loads.push(loaded);
      await loaded;
      after(() => {
        const earlier = countedSeconds;
        countedSeconds = cpuSeconds();
        note({ file, cpuSeconds: countedSeconds - earlier });
      });
      // Loading blocks the process, which would disturb running tests.
      await Promise.allSettled(loads);
      if (file !== files.at(-1)) return;
      loadingSeconds = cpuSeconds();
      countedSeconds = loadingSeconds;
      if (files.length > 1) stopTracking(trackers);
    });
  after(() => {
    note({ file: null, cpuSeconds: loadingSeconds });
    // A test that has timed out may have left a server or a loop behind, which would keep the run from ever ending.
    setTimeout(() => {
      console.error(
        `The tests are over, but these are still open: ${process.getActiveResourcesInfo().join(", ")}`,
      );
      process.exit(1);
    }, lingerMsMax).unref();
  });
}

/**
 * For each new `import()`, Node walks through every module that it leads to, even those that are loaded. So we link all
 * files in one walk. None of them runs yet, because the first import throws. A broken file fails later, in its own suite.
 */
async function linkTogether(files: readonly string[]): Promise<void> {
  const moduleOf = (source: string) => `data:text/javascript,${encodeURIComponent(source)}`;
  const urls = [moduleOf("throw new Error()"), ...files.map((file) => pathToFileURL(file).href)];
  await import(moduleOf(urls.map((url) => `import ${JSON.stringify(url)};`).join(""))).catch(() => {});
}

/**
 * Node's runner gives a promise the suite of the promise that it waits for. Imports of linked files all wait for the same
 * one, so their tests would all be in the first suite. This gives it the suite of the code that creates it.
 */
function trackByCreator(tracker: AsyncHook): void {
  const key = present(
    Object.getOwnPropertySymbols(tracker).find(({ description }) => description === "init"),
    "an async hook keeps its callbacks under symbols",
  );
  const init: HookCallbacks["init"] = Reflect.get(tracker, key);
  const byCreator: typeof init = (id, type, _trigger, resource) =>
    init?.(id, type, executionAsyncId(), resource);
  if (init !== undefined) Reflect.set(tracker, key, byCreator);
}

/** The async hooks that `work` turns on. Node's runner turns on its own when it's first used. */
async function hooksEnabledBy(work: () => Promise<unknown>): Promise<AsyncHook[]> {
  const prototype = Object.getPrototypeOf(createHook({})) as AsyncHook;
  const enable = mock.method(prototype, "enable");
  await work();
  enable.mock.restore();
  return enable.mock.calls.map((call) => call.this as AsyncHook);
}

/**
 * Node's runner follows every promise, to know which test an uncaught error belongs to. That costs an eighth of the time
 * of tests that call operations. Without it, the test could wait forever, so such an error ends the process. A file that
 * runs alone still names the test.
 */
function stopTracking(trackers: readonly AsyncHook[]): void {
  for (const tracker of trackers) tracker.disable();
  const end = (error: unknown) => {
    console.error(error);
    process.exit(1);
  };
  process.on("uncaughtException", end).on("unhandledRejection", end);
}
