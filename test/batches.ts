/**
 * Test files share processes. Loading Lyceum and warming up V8 takes seconds, which is more than most files need for
 * their tests. Each file is a suite, so its hooks only apply to its own tests.
 */
import { type AsyncHook, createHook } from "node:async_hooks";
import { dirname } from "node:path";
import { describe, mock } from "node:test";
import { pathToFileURL } from "node:url";

/** Smaller batches spend too much of their time on loading. */
const filesMin = 24;
/** Browser tests take seconds each, so they come in smaller batches. */
const browserFilesMax = 12;

/**
 * Splits sorted files into batches of neighbors, which load the same code. The slowest kind comes first. The others get
 * smaller toward the end, so that all processes finish at about the same time.
 */
export function inBatches(files: readonly string[]): string[][] {
  const inBrowser = (file: string) => /^web.test$/.test(dirname(file));
  const others = files.filter((file) => !inBrowser(file));
  return [
    ...split(files.filter(inBrowser), () => browserFilesMax),
    ...split(others, (left) => Math.max(filesMin, Math.ceil(left / 4))),
  ];
}

function split(files: string[], sizeOf: (filesLeft: number) => number): string[][] {
  const batches: string[][] = [];
  while (files.length > 0) batches.push(files.splice(0, sizeOf(files.length)));
  return batches;
}

/** The text of a test file that runs a batch. */
export function programOf(batch: readonly string[]): string {
  return `import { describeFiles } from ${JSON.stringify(import.meta.url)};
await describeFiles(${JSON.stringify(batch)});`;
}

/** Declares a suite for each file, named after it. They run one after the other. */
export async function describeFiles(files: readonly string[]): Promise<void> {
  // Its hook cleans up after the whole process, so it must not become part of the first suite that imports it.
  const trackers = await hooksEnabledBy(() => import("#engines/store/testing/postgres-cluster.ts"));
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
      // Loading blocks the process, which would disturb running tests.
      await Promise.allSettled(loads);
      if (files.length > 1 && file === files.at(-1)) stopTracking(trackers);
    });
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
