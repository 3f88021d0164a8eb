/** A slice that no other one knows takes part in everything, only by what it declares. */

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { deriveContract } from "#api/grpc/schema-to-proto.ts";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { hourMs } from "#base/time-units.ts";
import { copyChoice, groupSetUses, partsCopiedBy } from "#contributions/course-setup.ts";
import { news } from "#contributions/news.ts";
import { notification } from "#contributions/notifications.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { plansOf } from "#kernel/person/plans.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { activityKind } from "#slices/activities/api.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { kindNames as searchKinds } from "#slices/search/kinds.ts";
import { talk, talksWith } from "./talks/contributions.ts";
import { talksSlice } from "./talks/slice.ts";
import type { TalksTables } from "./talks/tables.ts";

const product: readonly Slice[] = slices;

/** The example, with the contributions that it leaves out to stay short. */
const talks: Slice = {
  ...talksSlice,
  contributes: [
    ...talksSlice.contributes,
    notification({
      kind: "talk_due_soon",
      about: talk,
      when: {
        dates: ({ database }, { from, to }) =>
          tablesOf<TalksTables>(database)
            .selectFrom("talks")
            .select(["id", "course_id as courseId", "due_at as dueAt"])
            .where("due_at", ">", from)
            .where("due_at", "<=", to)
            .execute(),
        owing: async ({ database }, { id }) =>
          (await talksWith(database, "id", [id])).map((row) => row.studentId),
      },
      mail: "digest",
      line: (title) => `Your talk is soon: ${title}`,
      because: "you give a talk",
    }),

    copyChoice({ name: "talks", isDefault: true }),
  ],
};

const others = product.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("a new slice", [...others, talks], (built) => {
  const call = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[who].token, name, input as never);

  test("is notified of, found, dated and copied", async () => {
    const {
      test: school,
      people,
      course: { courseId },
    } = built();
    const now = school.clock.now();
    const input = {
      courseId,
      studentId: people.student.id,
      title: "Comets",
      dueAt: now + 30 * hourMs,
    };
    const { talkId: id } = await school.must<{ talkId: string }>(
      people.instructor.token,
      "talks.addTalk",
      input,
    );
    const path = `/courses/${courseId}/talks/${id}`;
    const isTheTalk = (items: readonly { title: string | null; path: string | null }[]) =>
      assert.deepEqual(
        items.map((item) => [item.title, item.path]),
        [["Comets", path]],
      );
    // Past any quiet hours, and into the day before the talk.
    for (let round = 0; round < 4; round++) {
      await school.kernel.settle();
      await school.kernel.settle();
      school.clock.advance(5 * hourMs);
    }

    const notifications = async (who: Persona) =>
      (await call(who, "notifications.listNotifications", {})).items.filter(
        ({ subjectId }) => subjectId === id,
      );
    isTheTalk(await notifications("classmate"));
    assert.deepEqual(
      (await notifications("student")).map(({ kind }) => kind),
      ["talk_due_soon", "talk_added"],
    );
    assert(school.mailer.sent.some(({ text }) => text.includes("New talk: Comets") && text.includes(path)));

    isTheTalk((await call("student", "search.search", { text: "comets", kinds: ["talk"] })).items);
    assert.deepEqual((await call("outsider", "search.search", { text: "comets" })).items, []);
    isTheTalk((await call("student", "calendar.getCalendar", { from: now, to: input.dueAt + 1 })).items);
    assert.deepEqual(
      (await call("student", "calendar.getCalendar", { from: now, to: input.dueAt })).items,
      [],
    );

    const { counts } = await call("instructor", "courses.previewCourseCopy", { courseId });
    assert.equal(counts.at(-1)?.choice, "talks");

    const trail = await call("admin", "system.listAuditEntries", {});
    const named = trail.items.flatMap(({ about }) => about).find((each) => each.id === id);
    assert.equal(named?.name, "Comets");
  });
});

test("the API has exactly the kinds that slices declare, each once", () => {
  const [without, withTalks] = [createRegistry(product), createRegistry([...product, talks])];
  const accepted = [without, withTalks].map(
    (registry) =>
      registry.byName("notifications.markNotificationsRead")?.input.safeParse({ kinds: ["talk_added"] })
        .success,
  );
  assert.deepEqual(accepted, [false, true]);
  const kinds = deriveContract(withTalks).nounEnums.find(({ name }) => name === "ResultKind");
  assert.equal(kinds?.values.at(-1)?.name, "RESULT_KIND_TALK");
  const twice = { ...talks, contributes: [copyChoice({ name: "outline", isDefault: true })] };
  assert.throws(() => createRegistry([...product, twice]), /outline is declared twice/);
});

test("every part of a course is copied by some choice", () => {
  const offered = partsCopiedBy(copyChoice.of(product));
  for (const { choice } of product.flatMap(({ course }) => course?.parts ?? []))
    assert(choice === null || offered.includes(choice), `declare a copyChoice for ${choice}`);
});

const webFiles = (pattern: string) => globSync(join(import.meta.dirname, "../../web/src/features", pattern));

test("the web app has a label for every kind and tab, and declares the same kinds", async () => {
  type Entry = { readonly searchOrder?: number; readonly isDefault?: boolean };
  const modules: { feature: Record<string, Record<string, Entry>> }[] = await Promise.all(
    webFiles("*/feature.ts").map((file) => import(pathToFileURL(file).href)),
  );
  const inWeb = (part: string, fits = (_: Entry) => true) =>
    new Set(
      modules.flatMap(({ feature }) =>
        Object.entries(feature[part] ?? {}).flatMap(([name, entry]) => (fits(entry) ? [name] : [])),
      ),
    );
  const choices = copyChoice.of(product);
  assert.deepEqual(inWeb("notifications"), new Set(notification.of(product).map(({ kind }) => kind)));
  assert.deepEqual(
    inWeb("things", (thing) => "searchOrder" in thing),
    new Set(searchKinds(product)),
  );
  for (const wanted of [true, false]) {
    const fits = ({ isDefault }: Entry) => isDefault === wanted;
    assert.deepEqual(inWeb("copyChoices", fits), new Set(choices.filter(fits).map(({ name }) => name)));
  }

  const labels = webFiles("*/en/labels.json").flatMap((file) =>
    Object.keys(JSON.parse(readFileSync(file, "utf8"))),
  );
  const notForTokens = [
    "sso",
    "webhooks",
    "system",
    "cluster",
    "language-models",
    "access",
    "observers",
    "assistants",
  ];
  const needed = [
    ...product.flatMap(({ name, operations }) =>
      notForTokens.includes(name) || operations.length === 0 ? [] : [`tokens.area.${name}`],
    ),
    ...product.filter((slice) => plansOf(slice).length > 0).map(({ name }) => `data.area.${name}`),
    ...[...inWeb("tabs")].map((name) => `course.${name}`),
    ...[...inWeb("actions")].map((name) => `action.${name}`),
    ...[...inWeb("pages")].map((name) => `page.${name}`),
    ...notification
      .of(product)
      .flatMap(({ kind }) => [`notifications.kind.${kind}`, `notifications.reason.${kind}`]),
    ...searchKinds(product).flatMap((kind) => [`kind.${kind}`, `search.kind.${kind}`]),
    ...activityKind.of(product).map(({ about }) => `kind.${about.kind}`),
    ...groupSetUses.of(product).map(({ kind }) => `kind.${kind}`),
    ...news.of(product).map(({ kind }) => `today.kind.${kind}`),
    ...choices.flatMap(({ name, notes = [] }) => [
      `copy.${name}`,
      ...notes.map((note) => `copy.note.${note}`),
    ]),
  ];
  assert.deepEqual(
    needed.filter((key) => !labels.includes(key)),
    [],
    "Add them to en/labels.json in the feature's folder.",
  );
});
