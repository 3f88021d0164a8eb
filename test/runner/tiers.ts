/** Every test is in one tier. `npm test` runs the fast one, and `npm run test:all` runs them all. */

import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { posix, resolve } from "node:path";
import { reachableFrom, root } from "../architecture/imports.ts";

/** The slowest files come first, so that no process is left working alone at the end. */
export const tiers = ["noninterference", "browser", "system", "fast", "postgres"] as const;
export type Tier = (typeof tiers)[number];

/** Each process loads and warms up the same code again, which only pays off if there is a core for it. */
export const processesPerKind = availableParallelism() > 2 ? 2 : 1;

/** The only browser test in the fast tier. */
const journey = "web/test/journey.test.ts";

/** A tier of its own, because it keeps every core busy. */
const noninterference = "test/noninterference/noninterference.test.ts";

/** Tests of whole programs: they start Lyceum's commands, several nodes, many schools or many processes, or kill one again and again. */
export const systemTests = [
  "src/app/cluster/{cluster,commands,find-cluster,uploads}.test.ts",
  "src/app/commands/{models,restore}.test.ts",
  "src/app/demo/first-start.test.ts",
  "src/app/encryption/encryption.test.ts",
  "src/app/fleet/fleet.test.ts",
  "src/app/heavy-reads/heavy-reader.test.ts",
  "src/app/journeys/{journey-cli,journey-grpc,paper-scans,restored-copy}.test.ts",
  "src/app/lifecycle/{other-releases,read-only-program,serve,stopping}.test.ts",
  "src/app/migrations/generate.test.ts",
  "src/app/move/move.test.ts",
  "src/app/open-embedder.test.ts",
  "src/app/processes/processes.test.ts",
  "src/app/releases/{interrupted,kept-terms,locked-grades,upgrade}.test.ts",
  "src/app/telemetry/tracing.test.ts",
  "src/engines/blobs/local/crash.test.ts",
  "src/engines/documents/{document-reader,documents}.test.ts",
  "src/engines/peer/asking.test.ts",
  "test/noninterference/mirror.test.ts",
  "test/runner/run.test.ts",
];

/** The product's main promises. They're in the fast tier, although they need a school with every slice. */
export const promises = [
  "test/all-slices/anonymous-grading.test.ts",
  "test/all-slices/authorization-matrix.test.ts",
  "test/all-slices/contributions.test.ts",
  "test/all-slices/exams/exam-room.test.ts",
  "test/all-slices/fairness/fairness.test.ts",
  "test/all-slices/grade-simulator/grade-simulator.test.ts",
  "test/all-slices/person-erasure.test.ts",
  "test/all-slices/who-reads-what.test.ts",
  "test/all-slices/work/every-kind.test.ts",
];

/** Elsewhere, the fast tier leaves the PostgreSQL half of `eachEngine` to the tier `postgres`. */
const fastOnBothEngines = "src/{engines/store,kernel}/**";

/** Files, and which of their tests to run. */
export interface Selection {
  readonly files: readonly string[];
  readonly postgres: "with" | "without" | "only";
  /** Set if these files need larger batches than most. */
  readonly filesMin?: number;
}

/** Sorted, relative to the root, and with forward slashes. */
export function testFiles(patterns = ["{src,test,eval,sim,nemesis,web}/**/*.test.ts"]): string[] {
  return globSync(patterns, { cwd: root })
    .map((file) => file.replaceAll("\\", "/"))
    .sort();
}

/** Divides these files' tests among the tiers. A new file is fast unless it uses a browser. */
export function selectionsByTier(files: readonly string[]): Record<Tier, readonly Selection[]> {
  const {
    pairs = [],
    browser = [],
    system = [],
    onDemo = [],
    onBoth = [],
    others = [],
  } = Object.groupBy(files, (file) => {
    if (file === noninterference) return "pairs";
    if (systemTests.some((pattern) => posix.matchesGlob(file, pattern))) return "system";
    if (file.startsWith("test/all-slices/") && !promises.includes(file)) return "system";
    if (usesBrowser(file) && file !== journey) return "browser";
    if (usesDemo(file)) return "onDemo";
    return posix.matchesGlob(file, fastOnBothEngines) ? "onBoth" : "others";
  });
  const withEngines = others.filter((file) => loads(file, "src/engines/store/testing/postgres-cluster.ts"));
  // Slices take long to load and warm up, so few processes do that. Their large heap would also slow down the tests of
  // engines, whose buffers cause many garbage collections.
  const { heavy = [], light = [] } = Object.groupBy(others, (file) =>
    loads(file, "src/slices/identity/api.ts") ? "heavy" : "light",
  );
  return {
    noninterference: [{ files: pairs, postgres: "with" }],
    browser: [{ files: browser, postgres: "with" }],
    system: [{ files: [...system, ...others.filter(hasLongForm)], postgres: "with" }],
    fast: [
      { files: heavy, postgres: "without", filesMin: Math.ceil(heavy.length / processesPerKind) },
      { files: onDemo, postgres: "with" },
      { files: onBoth, postgres: "with", filesMin: onBoth.length },
      { files: light, postgres: "without", filesMin: Math.ceil(light.length / processesPerKind) },
    ],
    postgres: [{ files: withEngines, postgres: "only" }],
  };
}

export const usesBrowser = (file: string) =>
  /\b(launchBrowser|openDemo|openTabs)\b/.test(readFileSync(resolve(root, file), "utf8"));
/** The fast tier leaves out tests whose titles end in "(long)", so the system tier runs their file again. */
const hasLongForm = (file: string) => /\(long\)["`],/.test(readFileSync(resolve(root, file), "utf8"));
export const usesDemo = (file: string) => loads(file, "src/app/testing/demo-school.ts");

function loads(file: string, module: string): boolean {
  return reachableFrom([file]).has(module);
}
