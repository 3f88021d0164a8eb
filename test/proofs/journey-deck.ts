/** Makes, edits, presents and shares a deck in a browser. Screenshots stay in `tmp/journey-deck`. */
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  print(await runTestFile("web/test/deck-journey.ts", {}));
}
