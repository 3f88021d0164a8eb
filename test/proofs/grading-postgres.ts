/** Runs the tests of grading with AI on PostgreSQL too. */
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

/** `npm test` is the sample. */
export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  print(await runTestFile("src/slices/proposals/proposals.test.ts", { ALL_ENGINES: "1" }));
}
