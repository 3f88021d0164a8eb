/**
 * Tests promises about numbers and files with thousands of generated cases: dropped grades give the best total, every
 * page agrees on whose work something is, and each export can be imported unchanged. `npm test` tries a fixed sample of
 * each.
 */
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

/** `npm test` is the sample. */
export const hasSample = false;

const casesMin = 10_000;

const files = [
  "src/shared/grade-totals/best-drops.test.ts",
  "src/slices/grades/grades-round-trip.test.ts",
  "src/slices/progress/whose-work.test.ts",
  "src/kernel/csv/csv-text.test.ts",
];

export async function prove({ count, print }: ProofOptions): Promise<void> {
  // A sample tries a few of each.
  const cases = count < 100 ? count * 50 : Math.max(casesMin, count);
  for (const file of files)
    print(`${file}: ${cases} cases, ${await runTestFile(file, { PROPERTY_CASES: String(cases) })}`);
}
