/**
 * Test files share processes. Loading Lyceum and warming up V8 takes seconds, which is more than most files need for
 * their tests.
 */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "node:test";
import type { TestEvent } from "node:test/reporters";
import type { FileCost } from "./batch-process.ts";
import { type Selection, usesBrowser } from "./tiers.ts";

/** Smaller batches spend too much of their time on loading. */
const usualFilesMin = 24;
/** Browser tests take seconds each, so they come in smaller batches. */
const browserFilesMax = 14;
/** V8 then collects garbage less often, which saves a quarter of the time to load Lyceum. */
const roomForGarbage = [
  "--min-semi-space-size=32",
  "--no-memory-reducer",
  // Otherwise every 64 MB of buffers start a collection of the whole heap.
  "--external-memory-accounted-in-global-limit",
  "--initial-old-space-size=768",
];
/** A test that waits for something that never comes must fail, and not stop the run. A test can set its own limit. */
const testMsMax = 180_000;
/** For batches that can have browser tests, system tests or long forms. */
const longTestMsMax = 900_000;
/** How `eachEngine` ends the names of its suites. */
const onPostgres = /\(postgres\)$/;
/** How the long form of a test ends its title. `tiers.ts` also lists its file among the system tests. */
const longForm = /\(long\)$/;

/**
 * Splits sorted files into batches of neighbors, which load the same code. They get smaller toward the end, so that all
 * processes finish at about the same time. A few files still make `countMin` batches, so that no core is idle.
 */
export function inBatches(
  { files, postgres, filesMin = usualFilesMin }: Selection,
  countMin: number,
): Selection[] {
  const left = [...files];
  const isBrowser = files.every(usesBrowser);
  const batches: Selection[] = [];
  while (left.length > 0) {
    const size = isBrowser ? browserFilesMax : Math.max(filesMin, Math.ceil(left.length / 3));
    batches.push({ files: left.splice(0, Math.min(size, Math.ceil(files.length / countMin))), postgres });
  }
  return batches;
}

export interface BatchResult {
  readonly costs: readonly FileCost[];
  /** Files with a failed test or hook. If the process itself failed, it's listed under the name of its program. */
  readonly failed: readonly string[];
  /** Files that ran no test or didn't finish. Node's runner lets these pass if their process ends with status 0. */
  readonly unfinished: readonly string[];
}

/** Runs the batch in a new process. */
export async function runBatch(
  { files, postgres }: Selection,
  onEvent: (event: TestEvent) => void,
): Promise<BatchResult> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "lyceum-batch-"));
  const [program, log] = [join(folder.path, "batch.mjs"), join(folder.path, "costs")];
  writeFileSync(log, "");
  writeFileSync(
    program,
    `import { describeFiles } from ${JSON.stringify(import.meta.resolve("./batch-process.ts"))};
await describeFiles(...${JSON.stringify([files, log])});`,
  );
  const events: AsyncIterable<TestEvent> = run({
    files: [program],
    execArgv: [...roomForGarbage, `--test-timeout=${postgres === "with" ? longTestMsMax : testMsMax}`],
    // A file without such tests runs no hooks, so a server that it opened while loading stays open.
    ...(postgres === "only" && { testNamePatterns: onPostgres, forceExit: true }),
    ...(postgres === "without" && { testSkipPatterns: [onPostgres, longForm] }),
  });
  const unfinished = new Set(files);
  const failed: string[] = [];
  let testsInFile = 0;
  for await (const event of events) {
    onEvent(event);
    if (event.type !== "test:pass" && event.type !== "test:fail") continue;
    // Results come in order: the tests of a file, then its suite.
    const { name, nesting, skip, details } = event.data;
    if (nesting > 0) {
      if (details.type !== "suite" && !skip) testsInFile++;
      continue;
    }
    if (event.type === "test:fail") failed.push(name);
    if (testsInFile > 0) unfinished.delete(name);
    testsInFile = 0;
  }
  const lines = readFileSync(log, "utf8").split("\n").filter(Boolean);
  const costs = lines.map((line) => JSON.parse(line) as FileCost);
  // Not every file that could use PostgreSQL has a test for it.
  if (postgres === "only" && costs.at(-1)?.file === null) unfinished.clear();
  return { costs, failed, unfinished: [...unfinished] };
}
