/**
 * Runs tests. The tiers are in `tiers.ts`.
 *
 *   npm test                             the fast tier
 *   npm test FILE…                       all tests in these files or folders, whatever their tier
 *   npm run test:all                     every tier
 *   npm run test:all -- --tier browser   only this tier; can be repeated. With files, only their tests in it
 *
 * `--verbose` lists each test and what each file costs.
 */
import { parseArgs } from "node:util";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { findBrowser, noBrowser } from "../../web/test/browser.ts";
import { root } from "../architecture/imports.ts";
import { repeatLabel } from "../ci/steps.ts";
import { inBatches, runBatch } from "./batches.ts";
import { keepTemporaryFilesInMemory } from "./memory-folder.ts";
import { Report, say } from "./report.ts";
import {
  processesPerKind,
  type Selection,
  selectionsByTier,
  testFiles,
  tiers,
  usesBrowser,
  usesDemo,
} from "./tiers.ts";

/** If more files than this fail, it isn't bad luck. */
const retriedFilesMax = 3;

const { values: flags, positionals: named } = readArguments();
const chosenTiers = flags.tier ?? (flags.all ? tiers : ["fast"]);
const isFastTier = named.length === 0 && chosenTiers.join() === "fast";
/** The fast tests of slices take longest, and one more process runs the others. Browsers and clusters need more room. */
const processCount = isFastTier ? processesPerKind + 1 : 2;

process.chdir(root);
const isByTier = named.length === 0 || flags.tier !== undefined;
const selections = isByTier ? tierSelections() : [{ files: namedFiles(), postgres: "with" } as const];
const skipped = await withoutTheirBrowser(selections.flatMap(({ files }) => files));
const batches = selections.flatMap((each) =>
  inBatches(
    { ...each, files: each.files.filter((file) => !skipped.includes(file)) },
    isByTier && !isFastTier ? processCount : 1,
  ),
);
const fileCount = batches.flatMap(({ files }) => files).length;
const report = new Report({ fileCount, listsTests: flags.verbose ?? !isByTier });

if (isFastTier) say("Running the fast tests. For all of them, use: npm run test:all");
// A few named files start what they need themselves.
const postgres = isByTier ? await serverForTests() : null;
if (postgres !== null) process.env.LYCEUM_TEST_DATABASE_URL = postgres.url;
if (isFastTier) keepTemporaryFilesInMemory();
// The fast tests do without the demo's courses.
let demo = isByTier && !isFastTier ? null : Promise.resolve();
const failed = await runBatches(batches);
const isFlaky = mayRetry(failed) && (await runBatches([{ files: failed, postgres: "with" }])).length === 0;
await postgres?.stop();

report.end();
if (failed.length > 0 && !isFlaky) {
  for (const files of failed) say(`${repeatLabel}npm test ${files}`);
  process.exitCode = 1;
}
if (isFlaky)
  for (const file of failed) say(`⚠ ${file} is flaky: it failed, and passed the second time. Please fix it.`);
// A newcomer without a browser can still run the rest, but CI must not pass that way.
if (report.passed === 0 || (skipped.length > 0 && process.env.CI)) process.exitCode = 1;
if (skipped.length > 0)
  say(
    `The browser tests were skipped (${skipped.length} of ${fileCount + skipped.length} files). ${noBrowser}`,
  );

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        all: { type: "boolean" },
        tier: { type: "string", multiple: true },
        verbose: { type: "boolean" },
      },
    });
  } catch {
    return refuse("Usage: npm test -- [--tier NAME]… [--verbose] [FILE…]");
  }
}

function namedFiles(): string[] {
  const files = named.flatMap((name) => {
    const found = testFiles([name, `${name}/**/*.test.ts`]).filter((file) => file.endsWith(".test.ts"));
    return found.length > 0 ? found : refuse(`There are no tests in ${name}.`);
  });
  return [...new Set(files)].sort();
}

function tierSelections(): Selection[] {
  const byTier = selectionsByTier(named.length > 0 ? namedFiles() : testFiles());
  return [...new Set(chosenTiers)].flatMap((name) => {
    const tier = tiers.find((each) => each === name);
    return tier === undefined
      ? refuse(`There is no tier named ${name}. Choose from: ${tiers.join(", ")}`)
      : byTier[tier];
  });
}

function refuse(message: string): never {
  console.error(message);
  process.exit(64);
}

/** Returns the files that failed. If a process failed and none of its files did, they are one entry, with spaces between them. */
async function runBatches(waiting: readonly Selection[]): Promise<string[]> {
  const queue = waiting.values();
  const files: string[] = [];
  const work = async () => {
    for (const batch of queue) {
      if (batch.files.some(usesDemo)) {
        // Loads most of the program, so the other batches don't wait for it.
        demo ??= import("#app/testing/demo-school.ts").then(({ demoSchoolForRun }) => demoSchoolForRun());
        await demo;
      }
      const result = await runBatch(batch, report.listenTo(batch));
      report.add(batch, result);
      const own = [...result.failed, ...result.unfinished].filter((file) => batch.files.includes(file));
      files.push(...(own.length === 0 && result.failed.length > 0 ? [batch.files.join(" ")] : own));
    }
  };
  await Promise.all(Array.from({ length: processCount }, work));
  return [...new Set(files)];
}

/**
 * We can't control a browser's timing, so a few of its files may run a second time, and are then reported as flaky. No
 * other test may: there, a rare failure can be a race in the product.
 */
function mayRetry(files: readonly string[]): boolean {
  return (
    files.length > 0 &&
    files.length <= retriedFilesMax &&
    files.every((file) => !file.includes(" ") && usesBrowser(file))
  );
}

/** Files whose tests can't run here because they need a browser and there is none. */
async function withoutTheirBrowser(files: readonly string[]): Promise<readonly string[]> {
  const inBrowser = files.filter(usesBrowser);
  if (inBrowser.length === 0) return [];
  const browser = await findBrowser();
  await browser?.close();
  return browser === null ? inBrowser : [];
}
