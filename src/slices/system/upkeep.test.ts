import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { hourMs } from "#base/time-units.ts";
import { noUpkeep, type Upkeep } from "#kernel/cluster/upkeep.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { clusterSlice } from "#slices/cluster/slice.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { systemSlice } from "./slice.ts";

async function setUp(t: TestContext, clock: ManualClock, upkeep: Partial<Upkeep>) {
  const school = await openTestKernel({
    slices: [identitySlice({ coursesTaughtBy: async () => [] }), clusterSlice, systemSlice],
    clock,
    authenticator: createAuthenticator,
    upkeep: { ...noUpkeep, ...upkeep },
  });
  t.after(() => school.close());
  const { admin } = await buildSchool(school);
  async function afterHours(hours: number) {
    clock.skipTo(clock.now() + hours * hourMs);
    // The second time is for the jobs that the schedules have added.
    await school.kernel.settle();
    await school.kernel.settle();
  }
  return { ...school, admin, afterHours };
}

test("admins get an email each day once a renewal has failed for an hour", async (t) => {
  const clock = new ManualClock();
  const failure = { problem: "Port 80 is closed.", since: clock.now() };
  const { admin, mailer, afterHours } = await setUp(t, clock, { renewalFailure: async () => failure });
  const counts: number[] = [];
  for (const hours of [0, 1, 1, 24]) {
    await afterHours(hours);
    counts.push(mailer.sent.length);
  }
  assert.deepEqual(counts, [0, 1, 1, 2]);
  assert.match(JSON.stringify(mailer.sent[0]), new RegExp(`${admin.email}.*Port 80 is closed`));
});

test("backups are on from the first night, with a new day at four in the morning, and on request", async (t) => {
  const days = new Set<string>();
  let triedAt = 0;
  const { admin, must, afterHours } = await setUp(t, new ManualClock(Date.UTC(2026, 0, 10, 1)), {
    nightlyBackups: {
      ...{ folder: "/backups", kept: 7, masterKeyFile: "/master.key" },
      problem: async () => null,
      ensure: async (day) => void days.add(day),
      async ensureSince(at) {
        triedAt = at;
      },
      lastTriedAt: async () => triedAt,
      list: async () => [],
    },
  });
  const state = async () => (await must<{ nightly: object }>(admin.token, "system.getBackup", {})).nightly;
  await afterHours(1);
  assert.equal(days.size, 0);
  await afterHours(2.5);
  assert.deepEqual([...days], ["2026-01-10"]);
  await must(admin.token, "system.setNightlyBackups", { isOn: false });
  await must(admin.token, "system.backUpNow", {});
  assert.partialDeepStrictEqual(await state(), { isOn: false, isRunning: true });
  await afterHours(1);
  assert.partialDeepStrictEqual(await state(), { isRunning: false });
  await afterHours(24);
  assert.deepEqual([...days], ["2026-01-10"]);
});
