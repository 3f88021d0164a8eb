/** A later release adds a slice, and its code runs before its migrations. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { slices as released } from "#app/slices.ts";
import { openSqliteStore } from "#engines/store/sqlite/open.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { pendingMigrations, refuseIfUpdating } from "#kernel/run/during-update.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildCourse } from "#slices/courses/fixtures.ts";
import { talksSlice } from "./talks/slice.ts";

const old: readonly Slice[] = released;

test("until the last node is updated, old features work and new ones say so, and then they work without a restart", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-upgrade-"));
  const store = await openSqliteStore({ folder });
  await store.migrate(migrationsOf(old));
  const migrate = t.mock.method(store, "migrate", async () => {});
  const run = t.mock.fn(async () => false);
  const slices = [...old, { ...talksSlice, schedules: [{ name: "talks.remind", everyMs: 1_000, run }] }];
  const school = await openTestKernel({ slices, store });
  t.after(async () => {
    await school.close();
    await store.close();
    await rm(folder, { recursive: true, force: true });
  });
  const { people, course } = await buildCourse(school);
  const { token } = people.instructor;
  const { courseId } = course;
  const now = school.clock.now();
  const talk = { courseId, studentId: people.student.id, title: "Sextants", dueAt: now };

  const refusal = { name: "Refusal", code: "school_updating", message: /being updated/ };
  await assert.rejects(school.must(token, "talks.listTalks", { courseId }), refusal);
  await assert.rejects(school.must(token, "talks.addTalk", talk), refusal);
  const fromOldLeader = await school.must(token, "talks.unknown", {}).catch((error: unknown) => error);
  await assert.rejects(refuseIfUpdating({ store, slices }, fromOldLeader), refusal);

  const inputs = [
    {},
    { courseId },
    { from: now, to: now + 1 },
    { text: "week" },
    { kind: "course", id: courseId },
  ];
  for (const { name, kind } of old.flatMap(({ operations }) => operations))
    for (const input of kind === "read" ? inputs : [])
      for (const person of [people.instructor, people.student])
        assert.doesNotMatch(
          JSON.stringify(await school.call(person.token, name, input)),
          refusal.message,
          name,
        );
  await school.must(people.admin.token, "identity.previewMerge", {
    fromId: people.classmate.id,
    intoId: people.student.id,
  });
  await school.kernel.settle();
  assert.equal(run.mock.callCount(), 0);

  assert.notEqual(await pendingMigrations(store, slices), 0);
  migrate.mock.restore();
  await store.migrate(migrationsOf(slices));
  assert.equal(await pendingMigrations(store, slices), 0);
  await school.must(token, "talks.addTalk", talk);
  await school.kernel.settle();
  assert.notEqual(run.mock.callCount(), 0);
  assert.match(JSON.stringify(await school.must(token, "search.search", { text: "sextants" })), /Sextants/);
});
