/** Checks every page with axe in both looks, and types into every form. Run it when you add a page or a form. */
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

/** `npm run test:all` is the sample. */
export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  for (const file of ["web/test/pages.test.ts", "web/test/typed-text.test.ts"])
    print(`${file}: ${await runTestFile(file, { ALL_PAGES: "1" })}`);
}
