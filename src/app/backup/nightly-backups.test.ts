import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { present } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { masterKeyAt, masterKeysAt } from "../master-key.ts";
import { readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { openNightlyBackups } from "./nightly-backups.ts";
import { checkBackup } from "./restore.ts";

test("each day gets one checked backup, and only a good one replaces the oldest", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "lyceum-nightly-"));
  const { config } = readConfig({ flags: { data, "backups-kept": "2" }, environment: {}, file: null });
  const paths = dataPathsOf(config);
  const masterKey = await masterKeyAt({ file: paths.masterKey, random: systemRandom, isSchoolNew: true });
  const clock = new ManualClock();
  const { kernel, close } = await openTestKernel({ slices: [], clock, masterKey });
  t.after(() => close().then(() => rm(data, { recursive: true })));
  const { store, services } = kernel;
  const backups = openNightlyBackups({ config, store, blobs: services.blobs, clock, log: () => {} });
  const filesAfter = async (day: string) => {
    await backups.ensure(day, t.signal);
    return (await readdir(paths.backups)).sort();
  };
  await mkdir(paths.backups);
  const before = ["auto-2026-01-01.backup", "auto-2026-01-02.backup", "mine.backup"];
  for (const name of [...before, "auto-2026-01-03.backup.part"])
    await writeFile(join(paths.backups, name), "");

  await rename(paths.masterKey, `${paths.masterKey}.away`);
  assert.deepEqual(await filesAfter("2026-01-04"), before);
  assert.match(present(await backups.problem(), "a problem"), /master\.key/);
  await rename(`${paths.masterKey}.away`, paths.masterKey);
  assert.deepEqual(await filesAfter("2026-01-04"), before, "it pauses after a failure");

  clock.skipTo(clock.now() + hourMs);
  const after = ["auto-2026-01-02.backup", "auto-2026-01-04.backup", "mine.backup"];
  assert.deepEqual(await filesAfter("2026-01-04"), after);
  assert.equal(await backups.problem(), null);
  const path = join(paths.backups, "auto-2026-01-04.backup");
  const { createdAt } = await checkBackup({ path, keys: masterKeysAt(paths.masterKey).files });
  clock.skipTo(clock.now() + hourMs);
  assert.deepEqual(await filesAfter("2026-01-04"), after);
  assert.equal(Date.parse(await readFile(paths.lastBackup, "utf8")), createdAt);

  const askNow = async () => {
    clock.skipTo(clock.now() + 1_000);
    for (const _ of [1, 2]) await backups.ensureSince(clock.now(), t.signal);
    return (await backups.list()).map(({ name }) => name.split("-")[0]).sort();
  };
  await rename(paths.masterKey, `${paths.masterKey}.away`);
  assert.deepEqual(await askNow(), ["auto", "auto"]);
  await rename(`${paths.masterKey}.away`, paths.masterKey);
  assert.deepEqual(await askNow(), ["auto", "auto", "manual"], "a retry doesn't wait for the pause");
  assert.equal(await backups.problem(), null);
  await askNow();
  assert.deepEqual(await askNow(), ["auto", "auto", "manual", "manual"], "the nights' backups stay");
});
