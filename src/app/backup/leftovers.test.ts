import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempDisposableSync, readdirSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openNode } from "../compose.ts";
import { readConfig } from "../settings/config.ts";
import { withoutModel } from "../testing/environment.ts";
import { restoreDraftIn, scratchFolderIn } from "./leftovers.ts";

function open(data: string) {
  const { config } = readConfig({ flags: { data }, environment: withoutModel, file: null });
  return openNode({ config, log: () => {}, webRoot: null });
}

test("no new school is created where a restore was interrupted", async () => {
  using data = mkdtempDisposableSync(join(tmpdir(), "lyceum-leftovers-"));
  mkdirSync(restoreDraftIn(data.path));
  await assert.rejects(open(data.path), /A restore hasn't finished/);
  assert.equal(readdirSync(data.path).length, 1);
});

test("a node removes the copy that a killed backup left, but not an admin's own folder", async () => {
  using data = mkdtempDisposableSync(join(tmpdir(), "lyceum-leftovers-"));
  const [left, own] = [await scratchFolderIn(data.path), join(data.path, "backup-202612")];
  mkdirSync(own);
  await (await open(data.path)).close();
  assert.deepEqual([left, own].map(existsSync), [false, true]);
});

test("a backup removes the copy that one left long ago, but not that of one that is running", async () => {
  using data = mkdtempDisposableSync(join(tmpdir(), "lyceum-leftovers-"));
  const [left, running] = [await scratchFolderIn(data.path), await scratchFolderIn(data.path)];
  utimesSync(left, 0, 0);
  await scratchFolderIn(data.path);
  assert.deepEqual([left, running].map(existsSync), [false, true]);
});
