import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { markAsDemo } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { backupFigures, noteInDatabase, noteInFolder } from "./last-backup.ts";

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
      "backup_expected_since_timestamp_seconds" in (await backupFigures(store, paths));

    assert.equal(await isExpected(), false);
    await buildSchool(kernel);
    assert.equal(await isExpected(), store.engine === "sqlite");
    if (store.engine === "sqlite") await noteInFolder(paths, "lastBackupFailure", 5_000);
    else await noteInDatabase(store, "lastBackupFailure", 5_000);
    assert.deepEqual(await backupFigures(store, paths), {
      backup_success_timestamp_seconds: 0,
      backup_failure_timestamp_seconds: 5,
      backup_expected_since_timestamp_seconds: kernel.clock.now() / 1_000,
    });
    await store.write(({ database }) => markAsDemo(database, []));
    assert.equal(await isExpected(), false);
  });
});
