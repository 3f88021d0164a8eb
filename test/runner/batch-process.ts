/** What runs inside the process of a batch. Each file is a suite, so its hooks only apply to its own tests. */
import { appendFileSync } from "node:fs";
import { after, describe } from "node:test";
import { pathToFileURL } from "node:url";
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
  // Its hook cleans up after the whole process, so it must not become part of the first suite that imports it.
  await import("#engines/store/testing/postgres-cluster.ts");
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
      if (files.length > 1) endOnUncaughtErrors();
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
 * Such an error can come from what an earlier file has left behind, and a test could then wait until its time is over. A
 * file that runs alone still names the test.
 */
function endOnUncaughtErrors(): void {
  const end = (error: unknown) => {
    console.error(error);
    process.exit(1);
  };
  process.on("uncaughtException", end).on("unhandledRejection", end);
}
