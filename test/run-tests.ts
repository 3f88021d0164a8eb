/**
 * `npm test` runs all tests, or the given files. Node's runner counts a file as passed if its process ends with status
 * 0, even if tests never ran. Here, each file must run tests and finish.
 */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type EventData, run } from "node:test";
import { spec } from "node:test/reporters";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { findBrowser, noBrowser } from "../web/test/browser.ts";
import { inBatches, programOf } from "./batches.ts";

const root = join(import.meta.dirname, "..");
const all = ["src", "test", "eval", "sim", "nemesis", "web"].map((folder) => `${folder}/**/*.test.ts`);
/** The slowest files are listed at the end, so that we notice when the tests get slow. */
const slowestListed = 10;
/** V8 then collects garbage less often, which saves a quarter of the time to load Lyceum. */
const roomForGarbage = "--min-semi-space-size=32";

/** If more files than this fail, it isn't bad luck. */
const retriedFilesMax = 3;

/** Runs these files, prints the results, and returns those that failed. */
async function runTests(files: readonly string[]): Promise<readonly string[]> {
  if (files.length === 0) return [];
  const folder = mkdtempSync(join(tmpdir(), "lyceum-batches-"));
  const programs = inBatches(files).map((batch, at) => {
    const program = join(folder, `${at}.mjs`);
    writeFileSync(program, programOf(batch));
    return program;
  });
  const unfinished = new Set(files);
  const durationsMs = new Map<string, number>();
  const failed = new Set<string>();
  let testsInFile = 0;
  // Results come in order: the tests of a file, then its suite.
  const count = ({ name, nesting, skip, details }: EventData.TestPass | EventData.TestFail) => {
    if (nesting > 0) {
      if (details.type !== "suite" && !skip) testsInFile++;
      return;
    }
    if (testsInFile > 0 && unfinished.delete(name)) durationsMs.set(name, details.duration_ms);
    testsInFile = 0;
  };
  const events = run({ files: programs, concurrency: 2, execArgv: [roomForGarbage] });
  events.on("test:pass", count);
  events.on("test:fail", (result) => {
    // A failed test fails its file's suite. A batch that fails outside of its suites counts under its own name.
    if (result.nesting === 0) failed.add(result.name);
    count(result);
  });
  for await (const text of events.compose(spec)) process.stdout.write(text);
  rmSync(folder, { recursive: true });
  for (const [file, ms] of [...durationsMs].sort(([, a], [, b]) => b - a).slice(0, slowestListed))
    say(`ℹ ${file} took ${Math.round(ms / 1_000)} s`);
  for (const file of unfinished) say(`✖ ${file} ran no test, or its process ended before its tests did`);
  return [...failed.union(unfinished)];
}

/**
 * Whether the files pass. We can't control a browser's timing, so a few of its files may run a second time, and are then
 * reported as flaky. No other test may: there, a rare failure can be a race in the product.
 */
async function passes(files: readonly string[]): Promise<boolean> {
  const failed = await runTests(files);
  if (failed.length === 0) return true;
  const mayRetry =
    failed.length <= retriedFilesMax && failed.every((file) => files.includes(file) && usesBrowser(file));
  if (!mayRetry || (await runTests(failed)).length > 0) return false;
  for (const file of failed) say(`⚠ ${file} is flaky: it failed, and passed the second time. Please fix it.`);
  return true;
}

function usesBrowser(file: string): boolean {
  return /\b(launchBrowser|openDemo)\b/.test(readFileSync(file, "utf8"));
}

/** Files whose tests can't run here because they need a browser and there is none. */
async function withoutTheirBrowser(files: readonly string[]): Promise<readonly string[]> {
  const inBrowser = files.filter(usesBrowser);
  if (inBrowser.length === 0) return [];
  const browser = await findBrowser();
  await browser?.close();
  return browser === null ? inBrowser : [];
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

if (import.meta.main) {
  const named = process.argv.slice(2);
  process.chdir(root);
  const files = globSync(named.length === 0 ? all : named).sort();
  if (files.length === 0) throw new Error(`No file is named ${named.join(" ")}.`);
  if (named.length === 0) {
    // Loads most of the program, which a run of a few files does not need.
    const { demoSchoolForRun } = await import("../src/app/testing/demo-school.ts");
    await demoSchoolForRun();
  }
  const postgres = named.length === 0 ? await serverForTests() : null;
  if (postgres !== null) process.env.LYCEUM_TEST_DATABASE_URL = postgres.url;
  const skipped = await withoutTheirBrowser(files);
  process.exitCode = (await passes(files.filter((file) => !skipped.includes(file)))) ? 0 : 1;
  await postgres?.stop();
  // Last, so that people see it.
  if (skipped.length > 0)
    say(`The browser tests were skipped (${skipped.length} of ${files.length} files). ${noBrowser}`);
}
