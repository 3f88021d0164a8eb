/** For proofs that are tests at a size that takes too long for `npm test`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { CannotRun } from "../needs.ts";

/** Runs a file of tests. Returns how long it took, in words. Throws if a test fails, or none runs. */
export async function runTestFile(file: string, environment: Record<string, string> = {}): Promise<string> {
  const begun = performance.now();
  const tests = spawn(process.execPath, ["--test", "--test-reporter=spec", file], {
    env: { ...process.env, ...environment },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [output, [status]] = await Promise.all([text(tests.stdout), once(tests, "exit")]);
  if (status !== 0) throw new Error(`${file} fails:\n${output}`);
  if (!/ℹ pass [1-9]/.test(output)) throw new CannotRun(`Every test of ${file} was skipped:\n${output}`);
  return `${((performance.now() - begun) / 1_000).toFixed(1)} s`;
}
