/** CI doesn't run the proof, so without this no one would notice that a planted bug no longer fits the code. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { mutants } from "../mutants.ts";

const root = join(import.meta.dirname, "../../..");

test("each planted bug replaces code that is in its file exactly once", () => {
  const stale = mutants.filter(
    ({ file, right }) => readFileSync(join(root, file), "utf8").split(right).length !== 2,
  );
  assert.deepEqual(
    stale.map(({ name }) => name),
    [],
  );
});
