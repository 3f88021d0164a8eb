import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { copyAssets } from "../../release/sources.ts";
import { root } from "./imports.ts";

test("a release gets the files next to the code, and no source, even from a folder with a dot in its name", async (t) => {
  const out = temporaryFolder(t);
  await copyAssets(root, out);
  assert.ok(existsSync(join(out, "src/slices/tutor/prompts/teach.md")));
  assert.ok(!existsSync(join(out, "src/app/migrations/grades-of-0.4")));
});
