/**
 * Plants known bugs in a copy of the code, one at a time, and runs the test that must fail for each, because a test
 * that never fails proves nothing. Prints which test catches which bug.
 */
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { assert } from "#base/assert.ts";
import { fairnessMutants } from "./mutants/fairness.ts";
import { featureMutants } from "./mutants/features.ts";
import { type Mutant, storeMutants } from "./mutants/mutants.ts";
import { pageMutants } from "./mutants/pages.ts";
import { postgresMutants } from "./mutants/postgres.ts";
import type { ProofOptions } from "./run.ts";

const root = join(import.meta.dirname, "../..");
export const mutants = [
  ...storeMutants,
  ...featureMutants,
  ...fairnessMutants,
  ...postgresMutants,
  ...pageMutants,
];
const run = promisify(execFile);
const testMsMax = 60_000;

/** A few bugs say little about the tests, and take a minute. */
export const hasSample = false;

export async function prove({ count, seed, print }: ProofOptions): Promise<void> {
  const copy = mkdtempSync(join(tmpdir(), "lyceum-mutants-"));
  try {
    // A test may read any part of the project, such as the README.
    const { stdout: parts } = await run("git", ["ls-tree", "--name-only", "HEAD"], { cwd: root });
    for (const each of parts.trim().split("\n"))
      cpSync(join(root, each), join(copy, each), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");
    const chosen = some(count, seed);
    const tests = new Set(chosen.flatMap(({ outcome }) => ("caughtBy" in outcome ? [outcome.caughtBy] : [])));
    for (const test of tests) {
      const failure = await failureOf(copy, test);
      assert(failure === null, `${test} passes with no bug planted, but this fails: ${failure}`);
    }
    print("| bug | caught by |");
    print("|---|---|");
    const missed: string[] = [];
    for (const mutant of chosen) {
      const found = await tryOut(copy, mutant);
      print(`| ${mutant.name} | ${found ?? "NOTHING"} |`);
      if (found === null) missed.push(mutant.name);
    }
    assert(missed.length === 0, `a test fails for each bug, but none does for ${missed.join(", ")}`);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** All of them, or a few for a sample, which change with the seed. */
function some(count: number, seed: number): readonly Mutant[] {
  if (count >= mutants.length) return mutants;
  const first = seed % mutants.length;
  return [...mutants.slice(first), ...mutants.slice(0, first)].slice(0, Math.ceil(count / 2));
}

/** What catches the bug, or why it is harmless. Null if nothing fails. */
async function tryOut(copy: string, { name, file, right, wrong, outcome }: Mutant): Promise<string | null> {
  const path = join(copy, file);
  const code = readFileSync(path, "utf8");
  assert(code.split(right).length === 2, `the code that ${name} changes stands once in ${file}`);
  if ("harmless" in outcome) return `nothing, for it is harmless: ${outcome.harmless}`;
  writeFileSync(
    path,
    code.replace(right, () => wrong),
  );
  try {
    const failure = await failureOf(copy, outcome.caughtBy);
    return failure === null ? null : `\`${outcome.caughtBy}\`: ${failure}`;
  } finally {
    writeFileSync(path, code);
  }
}

/** The name of the first test that fails in this file. Null if all pass. */
async function failureOf(copy: string, test: string): Promise<string | null> {
  const options = ["--test", "--test-force-exit", `--test-timeout=${testMsMax}`, "--test-reporter=tap", test];
  try {
    await run(process.execPath, options, { cwd: copy, maxBuffer: 1 << 26 });
    return null;
  } catch (error) {
    const { stdout = "" } = error as { readonly stdout?: string };
    const name = /^\s*not ok \d+ - (.+)$/m.exec(stdout)?.[1];
    // Node reports a file that doesn't load under the file's name.
    assert(name !== undefined && !name.endsWith(test), `${test} loads and runs:\n${stdout}`);
    return name;
  }
}
