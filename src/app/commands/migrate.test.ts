import assert from "node:assert/strict";
import { test } from "node:test";
import { systemClock as clock } from "#base/clock.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { readConfig } from "../settings/config.ts";
import { slices } from "../slices.ts";
import { migrate } from "./migrate.ts";

test("an older database is only changed if going back isn't required, and only once", async (t) => {
  const { url, drop } = await createTestDatabase();
  t.after(drop);
  const older = await openPostgresStore({ url, clock, log: { error: () => {} } });
  await older.migrate(migrationsOf(slices).slice(0, -1)).finally(() => older.close());
  const { config } = readConfig({ flags: { "database-url": url }, environment: {}, file: null });
  const said: string[] = [];
  const run = (isReversibleOnly: boolean) => migrate(config, { isReversibleOnly }, (text) => said.push(text));

  await assert.rejects(run(true), /This version changes the database.*Nothing was changed/);
  await run(false);
  await run(true);
  assert.deepEqual(said, ["Applied 1 migration.\n", "The database is up to date.\n"]);
});
