/** The script behind the package's timer deletes backups, so it must only ever delete the right ones. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const script = join(import.meta.dirname, "../../../deploy/systemd/nightly-backup.sh");

test("the oldest nightly backups go, and only after a good one", {
  skip: process.platform === "win32",
}, (t) => {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-nightly-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const before = ["before-update.backup", "nightly-2001.backup", "nightly-2002.backup", "program"];
  for (const name of before) writeFileSync(join(folder, name), '#!/bin/sh\ntouch "$2"\n', { mode: 0o755 });
  const run = (program: string, kept: string) =>
    spawnSync("sh", [script, folder, program], { env: { ...process.env, BACKUPS_KEPT: kept } }).status;

  assert.deepEqual([run("false", "1"), run("./program", "0"), run("./program", "all")], [1, 78, 78]);
  assert.deepEqual(readdirSync(folder).sort(), before);

  assert.equal(run("./program", "2"), 0);
  const newest = readlinkSync(join(folder, "latest.backup"));
  const after = ["before-update.backup", "latest.backup", "nightly-2002.backup", newest, "program"];
  assert.deepEqual(readdirSync(folder).sort(), after);
});
