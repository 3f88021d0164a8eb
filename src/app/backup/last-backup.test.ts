import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { markAsDemo } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { type BackupNote, backupFigures, noteInDatabase, noteInFolder } from "./last-backup.ts";

const slices = [identitySlice({ coursesTaughtBy: async () => [] })];

eachEngine("the metrics of backups", (engine) => {
  test("backups are expected from the setup on, on PostgreSQL once one was tried, and never in a demo", async (t) => {
    const data = await mkdtemp(join(tmpdir(), "lyceum-last-backup-"));
    t.after(() => rm(data, { recursive: true }));
    const paths = dataPathsOf(readConfig({ flags: { data }, environment: {}, file: null }).config);
    const store = await engine.open(t, { migrations: migrationsOf(slices) });
    const kernel = await openTestKernel({ slices, store });
    t.after(() => kernel.close());
    const isExpected = async () =>
      "backup_expected_since_timestamp_seconds" in (await backupFigures(store, paths, kernel.clock.now()));

    assert.equal(await isExpected(), false);
    await buildSchool(kernel);
    assert.equal(await isExpected(), store.engine === "sqlite");
    const save = (note: BackupNote, at: number) =>
      store.engine === "sqlite" ? noteInFolder(paths, note, at) : noteInDatabase(store, note, at);
    await save("lastBackupFailure", 5_000);
    // A success from a machine with a wrong clock doesn't hide the failure.
    await save("lastBackup", kernel.clock.now() + dayMs);
    assert.deepEqual(await backupFigures(store, paths, kernel.clock.now()), {
      backup_success_timestamp_seconds: 0,
      backup_failure_timestamp_seconds: 5,
      backup_expected_since_timestamp_seconds: kernel.clock.now() / 1_000,
    });
    await store.write(({ database }) => markAsDemo(database, []));
    assert.equal(await isExpected(), false);
  });
});
