/**
 * `npm test` runs all tests, or the given files. Node's runner counts a file as passed if its process ends with status
 * 0, even if tests never ran. Here, each file must run tests and finish.
 */
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { run } from "node:test";
import { spec } from "node:test/reporters";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { findBrowser, noBrowser } from "../web/test/browser.ts";

const root = join(import.meta.dirname, "..");
const all = ["src", "test", "sim", "nemesis", "web"].map((folder) => `${folder}/**/*.test.ts`);
/** The slowest files are listed at the end, so that we notice when the tests get slow. */
const slowestListed = 10;

/** Runs these files, prints the results, and returns the exit status. */
export async function runTests(files: readonly string[]): Promise<number> {
  if (files.length === 0) return 0;
  const unfinished = new Set(files.map((file) => resolve(file)));
  const durationsMs = new Map<string, number>();
  let hasFailed = false;
  const events = run({ files: [...unfinished], concurrency: 2 });
  events.on("test:fail", () => {
    hasFailed = true;
  });
  events.on("test:summary", ({ file, counts, duration_ms }) => {
    if (file !== undefined) durationsMs.set(relative(root, file), duration_ms);
    // Without a file, it is the summary of the whole run.
    if (file !== undefined && counts.tests > counts.skipped) unfinished.delete(resolve(file));
  });
  for await (const text of events.compose(spec)) process.stdout.write(text);
  for (const [file, ms] of [...durationsMs].sort(([, a], [, b]) => b - a).slice(0, slowestListed))
    say(`ℹ ${file} took ${Math.round(ms / 1_000)} s`);
  for (const file of unfinished)
    say(`✖ ${relative(root, file)} ran no test, or its process ended before its tests did`);
  return hasFailed || unfinished.size > 0 ? 1 : 0;
}

/** Files whose tests can't run here because they need a browser and there is none. */
async function withoutTheirBrowser(files: readonly string[]): Promise<readonly string[]> {
  const inBrowser = files.filter((file) => /\blaunchBrowser\b/.test(readFileSync(file, "utf8")));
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
  // Most files load most of the program, so they can share what V8 has compiled.
  process.env.NODE_COMPILE_CACHE ??= join(root, "node_modules/.cache/lyceum-compiled");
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
  process.exitCode = await runTests(files.filter((file) => !skipped.includes(file)));
  await postgres?.stop();
  // Last, so that people see it.
  if (skipped.length > 0)
    say(`The browser tests were skipped (${skipped.length} of ${files.length} files). ${noBrowser}`);
}
