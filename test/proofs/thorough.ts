/** Runs the tests of which `npm test` runs only a part, with all their seeds and steps, and on both databases. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { assert } from "#base/assert.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import type { ProofOptions } from "./run.ts";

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
    // Without CI, the runner skips the browser tests if there is no browser, and still passes.
    const env = { ...process.env, CI: "true", THOROUGH: "1", LYCEUM_TEST_DATABASE_URL: postgres.url };
    // The runner lets files share processes, and most of them take less time than loading Lyceum.
    const tests = spawn(process.execPath, ["test/runner/run.ts", ...files], {
      cwd: root,
      env,
      stdio: "inherit",
    });
    const [status] = await once(tests, "exit");
    assert(status === 0, "all tests pass");
    print(`${files.length} files`);
  } finally {
    await postgres.stop();
  }
}
