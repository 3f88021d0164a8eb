/** The committed contract matches the code. `npm run check` has buf check that it's valid and compatible. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { staleFiles } from "./write.ts";

test("the generated files are up to date (if not, run npm run write)", async () => {
  assert.deepEqual(await staleFiles(), []);
});
