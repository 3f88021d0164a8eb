/**
 * Tests promises about numbers and files with thousands of generated cases: dropped grades give the best total, every
 * page agrees on whose work something is, and each export can be imported unchanged. `npm test` tries a few hundred of
 * each.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { ProofOptions } from "./run.ts";

const casesMin = 10_000;

const files = [
  "src/slices/grades/best-drops.test.ts",
  "src/slices/grades/grades-round-trip.test.ts",
  "src/slices/progress/whose-work.test.ts",
  "src/kernel/csv/csv-text.test.ts",
];

export async function prove({ count, print }: ProofOptions): Promise<void> {
  // A sample tries a few of each.
  const cases = count < 100 ? count * 50 : Math.max(casesMin, count);
  for (const file of files) {
    const begun = performance.now();
    const tests = spawn(process.execPath, ["--test", "--test-name-pattern=/^(?!.*postgres)/", file], {
      env: { ...process.env, PROPERTY_CASES: String(cases) },
      stdio: ["ignore", "pipe", "inherit"],
    });
    let output = "";
    tests.stdout.on("data", (text: Buffer) => {
      output += text.toString();
    });
    const [status] = (await once(tests, "exit")) as [number | null];
    if (status !== 0) throw new Error(`${file} fails:\n${output}`);
    print(`${file}: ${cases} cases, ${((performance.now() - begun) / 1_000).toFixed(1)} s`);
  }
}
