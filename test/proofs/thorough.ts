/** Runs the tests of which `npm test` runs only a part, with all their seeds and steps, and on both databases. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { assert } from "#base/assert.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

/** `npm test` is the sample. */
export const hasSample = false;

const root = join(import.meta.dirname, "../..");
const isSampled = /\b(isThorough|onSqlite|isLong: true|turnedAway)\b/;

export async function prove({ print }: ProofOptions): Promise<void> {
  const files = globSync("{src,sim,test,web}/**/*.test.ts", { cwd: root })
    .filter((file) => isSampled.test(readFileSync(join(root, file), "utf8")))
    .sort();
  assert(files.length > 0, "some tests are sampled");
  const postgres = await serverForTests();
  try {
    const environment = { THOROUGH: "1", LYCEUM_TEST_DATABASE_URL: postgres.url };
    for (const file of files) print(`${file}: ${await runTestFile(join(root, file), environment)}`);
  } finally {
    await postgres.stop();
  }
}
