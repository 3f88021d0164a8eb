/** This version opens the school of every release, and finishes its waiting work as that release would have. */
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { test } from "node:test";
import type { JsonValue } from "#base/json.ts";
import { openSqliteStore } from "#engines/store/sqlite/open.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { refuseIfUpdating } from "#kernel/run/during-update.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildCourse } from "#slices/courses/fixtures.ts";
import { push } from "#slices/notifications/migrations/0002-push.ts";
import { buildThread } from "#slices/forum/fixtures.ts";
import { forum } from "#slices/forum/migrations/0003-forum.ts";
import { slices } from "../slices.ts";
import { keptFolder, openSchool, storedNames, unpack } from "./kept-school.ts";

for (const file of readdirSync(keptFolder))
  test(`a school of ${basename(file, ".zip")} loses no job, event or setting`, async (t) => {
    const folder = await mkdtemp(join(tmpdir(), "lyceum-upgrade-"));
    t.after(() => rm(folder, { recursive: true, force: true }));
    const { names, answers } = await unpack(join(keptFolder, file), folder);
    const known = storedNames();
    const lost = names.filter((name) => !known.includes(name));
    assert.deepEqual(lost, [], "schools have stored these names: keep them");

    const school = await openSchool(folder);
    try {
      for (const { call, output } of answers)
        await t.test(call[1], async () => {
          await school.finishWork();
          const fields = new Set(fieldsOf(output));
          assert.deepEqual(comparable(await school.call(...call), fields), comparable(output, fields));
        });
      assert.deepEqual(school.errors, []);
    } finally {
      await school.close();
    }
  });

test("until the last node is updated, old features work, new ones say so, and nothing is stored that old nodes can't read", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-upgrade-"));
  const store = await openSqliteStore({ folder });
  const firstNew = slices.findIndex(({ name }) => name === "language-models");
  const old: readonly Slice[] = slices.filter(
    ({ name, migrations }, at) => (at < firstNew && name !== "moderation") || migrations.length === 0,
  );
  await store.migrate(migrationsOf(old).filter(({ name }) => name !== forum.name && name !== push.name));
  t.mock.method(store, "migrate", async () => {});
  const school = await openTestKernel({ slices, store });
  t.after(async () => {
    await school.close();
    await store.close();
    await rm(folder, { recursive: true, force: true });
  });
  const built = await buildCourse(school);
  const { people, course } = built;
  const { token } = people.instructor;
  const { courseId } = course;
  for (const [name, input] of [
    ["tutor.getInsights", { courseId }],
    ["tutor.getConversation", { conversationId: courseId }],
    ["tutor.createCourseAnswer", { courseId, question: "Why?", answer: "Because." }],
    ["language-models.getConsent", {}],
  ] as const)
    await assert.rejects(
      school.must(token, name, input),
      { name: "Refusal", message: /being updated/ },
      name,
    );
  const fromOldLeader = await school.must(token, "talks.unknown", {}).catch((error: unknown) => error);
  await assert.rejects(refuseIfUpdating({ store, slices }, fromOldLeader), /being updated/);
  const now = school.clock.now();
  const inputs = [
    {},
    { courseId },
    { from: now, to: now + 1 },
    { text: "week" },
    { kind: "course", id: courseId },
  ];
  const { threadId } = await buildThread(built);
  await school.must(token, "forum.replyToThread", { threadId, body: "For the angle." });
  for (const { name, kind } of old.flatMap(({ operations }) => operations))
    for (const input of kind === "read" && name !== "forum.getForumHealth" ? inputs : [])
      for (const person of [people.instructor, people.student])
        assert.doesNotMatch(
          JSON.stringify(await school.call(person.token, name, input)),
          /being updated/,
          name,
        );
  const copy = { courseId, code: "COPY", term: "Fall" };
  const { choices } = await school.must<{ choices: string[] }>(token, "courses.copyCourse", copy);
  assert.deepEqual(choices, ["outline", "materials", "assignments"]);
});

/** The paths of all fields, such as `.items.title`. */
function fieldsOf(value: JsonValue | undefined, path = ""): string[] {
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, path));
  return Object.entries(value).flatMap(([key, each]) => [
    `${path}.${key}`,
    ...fieldsOf(each, `${path}.${key}`),
  ]);
}

const anId = /[\da-f]{8}-[\da-f-]{27}/g;

/** Without fields that were added since, and without what differs in each run: new ids, and their order. */
function comparable(value: JsonValue | undefined, fields: ReadonlySet<string>, path = ""): unknown {
  if (typeof value === "string") return value.replaceAll(anId, "id");
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value))
    return value
      .map((item) => comparable(item, fields, path))
      .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => fields.has(`${path}.${key}`))
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([key, each]) => [key, comparable(each, fields, `${path}.${key}`)]),
  );
}
