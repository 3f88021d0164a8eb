/** Discussions, polls, votes and following, long threads, and what an anonymous author can rely on. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { uuidv7 } from "#base/ids.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { postLimit } from "#kernel/access/posting.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { languageModelsSlice } from "../../language-models/slice.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { moderationSlice } from "../../moderation/slice.ts";
import { notificationsSlice } from "../../notifications/slice.ts";
import { searchSlice } from "../../search/slice.ts";
import { tutorSlice } from "../../tutor/slice.ts";
import { buildThread } from "../fixtures.ts";
import { forumSlice } from "../slice.ts";
import type { ForumTables } from "../tables.ts";

const slices = [
  materialsSlice,
  assignmentsSlice,
  moderationSlice,
  forumSlice,
  notificationsSlice,
  searchSlice,
  consentSlice,
  languageModelsSlice,
  tutorSlice,
];

eachCourse("the forum", slices, (built) => {
  const call = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[who].token, name, input as never);
  const course = () => ({ courseId: built().course.courseId });
  const settle = () => built().test.kernel.settle();
  async function start(who: Persona, more: Partial<InputOf<"forum.startDiscussion">> = {}) {
    // Each test starts in a new hour, without the limits and notifications of the one before.
    built().test.clock.advance(hourMs);
    return call(who, "forum.startDiscussion", {
      ...course(),
      title: "Dark places",
      body: "Where?",
      ...more,
    });
  }
  async function reply(who: Persona, input: InputOf<"forum.replyToThread">) {
    return (await call(who, "forum.replyToThread", input)).replies.at(-1)?.replyId ?? "";
  }
  async function notificationKinds(who: Persona, threadId: string) {
    await settle();
    const { items } = await call(who, "notifications.listNotifications", {});
    return items.filter(({ subjectId }) => subjectId === threadId).map(({ kind }) => kind);
  }
  const mentionOf = (who: Persona) => `[@Someone](#person=${built().people[who].id})`;

  test("threads can be pinned and sorted into categories, and a discussion waits for no answer", async () => {
    const settings = { ...course(), version: 1, allowsAnonymous: true, categories: [{ name: "Labs" }] };
    const [{ categoryId = "" } = {}] = (await call("instructor", "forum.updateForumSettings", settings))
      .categories;
    await assert.rejects(call("instructor", "forum.updateForumSettings", settings), {
      code: "stale_version",
    });
    const older = await start("student", { categoryId });
    const newer = await start("instructor");
    await call("assistant", "forum.organizeThread", { threadId: newer.threadId, pinned: true });
    const list = async (filter: InputOf<"forum.listThreads">) =>
      (await call("classmate", "forum.listThreads", { ...course(), ...filter })).items.map(
        ({ threadId }) => threadId,
      );
    assert.deepEqual(await list({ categoryId }), [older.threadId]);
    assert.deepEqual(await list({ pinned: true }), [newer.threadId]);
    assert.deepEqual(await list({ state: "open" }), []);
    built().test.clock.advance(minuteMs);
    await reply("student", { threadId: older.threadId, body: "Anyone?" });
    const first = await call("classmate", "forum.listThreads", { ...course(), order: "recent", limit: 1 });
    assert.equal(first.items[0]?.threadId, older.threadId);
    assert.deepEqual(await list({ order: "recent", cursor: first.nextCursor ?? "" }), [newer.threadId]);
    await assert.rejects(call("student", "forum.closeThread", { threadId: older.threadId }), {
      code: "forbidden",
    });
    await assert.rejects(start("student", { categoryId: older.threadId }), /doesn't have this category/);
  });

  test("a poll shows its results after your vote, and counts each person once", async () => {
    const { threadId } = await start("instructor", { poll: { options: ["Monday", "Friday"] } });
    const counts = async (who: Persona) =>
      (await call(who, "forum.getThread", { threadId })).poll?.options.map(({ count }) => count);
    for (const choice of [0, 1]) await call("student", "forum.voteInPoll", { threadId, choices: [choice] });
    assert.deepEqual(await counts("student"), [0, 1]);
    assert.deepEqual(await counts("classmate"), [null, null]);
    for (const choices of [[0, 1], [2]])
      await assert.rejects(call("classmate", "forum.voteInPoll", { threadId, choices }), {
        code: "invalid_input",
      });
    await call("instructor", "forum.closeThread", { threadId });
    await assert.rejects(call("classmate", "forum.voteInPoll", { threadId, choices: [0] }), {
      code: "thread_closed",
    });
    assert.deepEqual(await counts("classmate"), [0, 1]);
  });

  test("votes count once, and followers hear of a burst of replies once", async () => {
    const { threadId } = await start("instructor");
    await call("classmate", "forum.followThread", { threadId });
    const replyId = await reply("student", { threadId, body: "The lake." });
    await reply("student", { threadId, body: "Or the hill." });
    await call("classmate", "forum.voteForPost", { threadId, replyId });
    assert.equal((await call("classmate", "forum.voteForPost", { threadId, replyId })).voteCount, 1);
    await assert.rejects(call("student", "forum.voteForPost", { threadId, replyId }), { code: "own_post" });
    assert.deepEqual(await notificationKinds("classmate", threadId), ["thread_replied"]);
    assert.deepEqual(await notificationKinds("student", threadId), []);
    await reply("assistant", { threadId, body: "Which lake?", replyTo: replyId });
    assert.deepEqual(await notificationKinds("student", threadId), ["thread_replied"]);
  });

  test("a mention of someone who can't see the thread is refused, and stores nothing", async () => {
    const { threadId } = await buildThread(built());
    for (const who of ["classmate", "observer", "outsider"] as const)
      await assert.rejects(reply("instructor", { threadId, body: mentionOf(who) }), /can't see this thread/);
    await reply("instructor", { threadId, body: `${mentionOf("assistant")}, can you help?` });
    assert.equal((await call("student", "forum.getThread", { threadId })).replies.length, 1);
    assert((await notificationKinds("assistant", threadId)).includes("thread_mentioned"));
    assert.deepEqual(await notificationKinds("classmate", threadId), []);
  });

  test("the replies in a graded discussion are the submission, and a later reply doesn't make it late", async () => {
    const { clock } = built().test;
    const grading = { pointsMax: 5, dueAt: clock.now() + dayMs };
    await assert.rejects(start("student", { grading }), /Only people who teach/);
    const { threadId, assignmentId } = await start("instructor", { grading });
    await reply("student", { threadId, body: "First thought." });
    await reply("student", { threadId, body: "Second thought." });
    clock.advance(2 * dayMs);
    await assert.rejects(reply("student", { threadId, body: "Afterthought." }), /past its due date/);
    const submitted = JSON.stringify(
      await call("student", "assignments.getMySubmission", { assignmentId: assignmentId ?? "" }),
    );
    assert.match(submitted, /First thought.*Second thought/);
    assert.doesNotMatch(submitted, /Afterthought|"late":true/);
  });

  onSqlite().test(
    "a reply that can't be submitted yet is refused, so that it isn't missing later",
    async () => {
      const { clock } = built().test;
      const { threadId, assignmentId } = await start("instructor", { grading: { pointsMax: 5 } });
      await call("instructor", "assignments.updateAssignment", {
        assignmentId: assignmentId ?? "",
        version: 1,
        availableFrom: clock.now() + dayMs,
      });
      await reply("instructor", { threadId, body: "We start tomorrow." });
      await assert.rejects(reply("student", { threadId, body: "Early." }), /doesn't exist/);
    },
  );

  onSqlite().test(
    "a graded discussion and its assignment share their title, and are a draft together",
    async () => {
      const { threadId, assignmentId, isDraft } = await start("instructor", { grading: { pointsMax: 5 } });
      const activityId = assignmentId ?? "";
      await call("instructor", "activities.updateActivity", { activityId, title: "Caves", published: false });
      await settle();
      const { thread } = await call("instructor", "forum.getThread", { threadId });
      assert.deepEqual([thread.title, isDraft, thread.isDraft], ["Caves", false, true]);
      await call("instructor", "forum.editThread", { threadId, version: thread.version, title: "Wells" });
      const work = await call("instructor", "activities.getActivity", { activityId });
      assert.deepEqual([work.title, work.isDiscussion], ["Wells", true]);
    },
  );

  onSqlite().test("a discussion keeps its own title when its assignment changes in other ways", async () => {
    const { threadId, assignmentId } = await start("instructor", { grading: { pointsMax: 5 } });
    // In 0.4, the two could have different titles.
    await built().test.kernel.store.write(({ database }) =>
      tablesOf<ForumTables>(database)
        .updateTable("threads")
        .set({ title: "Caves" })
        .where("id", "=", threadId)
        .execute(),
    );
    await call("instructor", "activities.updateActivity", {
      activityId: String(assignmentId),
      published: false,
    });
    await settle();
    assert.equal((await call("instructor", "forum.getThread", { threadId })).thread.title, "Caves");
  });

  onSqlite().test(
    "an anonymous author appears in nothing that a classmate gets, and in no event",
    async () => {
      const { test: kernel, people } = built();
      const position = (await kernel.events()).at(-1)?.position ?? 0;
      const own = await start("student", { title: "Shy axolotl", anonymous: true });
      await reply("student", { threadId: own.threadId, body: "Another axolotl." });
      const others = await start("classmate");
      const { threadId } = others;
      const replyId = await reply("student", {
        threadId,
        body: `Axolotl ${mentionOf("classmate")}`,
        anonymous: true,
      });
      await reply("instructor", { threadId, body: "Good point.", replyTo: replyId });
      const question = await buildThread(built(), {
        title: "Do axolotls glow?",
        about: { visibility: "class", anonymous: true },
      });
      const endorsed = await reply("instructor", {
        threadId: question.threadId,
        body: "Axolotls glow under blue light.",
      });
      await call("instructor", "forum.endorseReply", { replyId: endorsed });
      assert((await notificationKinds("student", question.threadId)).includes("thread_answered"));
      const events = await kernel.events(position);

      const found = await call("classmate", "search.search", { text: "axolotl" });
      assert.deepEqual(new Set(found.items.map(({ kind }) => kind)), new Set(["thread"]));
      const tutor = await call("classmate", "tutor.askLlm", {
        ...course(),
        question: "Do axolotls glow?",
        preview: true,
      });
      assert.match(JSON.stringify(tutor), /endorsed this answer.*blue light/s);
      assert.deepEqual((await call("classmate", "tutor.listConversations", course())).items, []);
      const seen = JSON.stringify([
        events,
        found,
        tutor,
        await call("classmate", "notifications.listNotifications", {}),
        await call("classmate", "forum.getThread", { threadId }),
        await call("classmate", "forum.getThread", { threadId: own.threadId }),
        kernel.mailer.sent.filter(({ to }) => to === people.classmate.email),
      ]);
      assert(!seen.includes(people.student.id) && !seen.includes(people.student.name));
      assert.equal(
        (await call("assistant", "forum.getThread", { threadId })).replies[0]?.author?.name,
        people.student.name,
      );

      const { version } = await call("instructor", "forum.getForumSettings", course());
      await call("instructor", "forum.updateForumSettings", {
        ...course(),
        version,
        allowsAnonymous: false,
        categories: [],
      });
      await assert.rejects(
        reply("student", { threadId, body: "Again.", anonymous: true }),
        /doesn't allow anonymous/,
      );
      assert.equal((await call("classmate", "forum.getThread", { threadId })).replies[0]?.author, null);
    },
  );

  onSqlite().test("a student who floods a thread has to wait", async () => {
    const { threadId } = await start("instructor");
    for (let sent = 0; sent < postLimit.attemptsMax; sent++) await reply("student", { threadId, body: "Hi" });
    await assert.rejects(reply("student", { threadId, body: "Hi" }), { code: "rate_limited" });
    const shared = { threadId: (await buildThread(built())).threadId, visibility: "class" } as const;
    await assert.rejects(call("student", "forum.setThreadVisibility", shared), { code: "rate_limited" });
    built().test.clock.advance(minuteMs + 1);
    await reply("student", { threadId, body: "Hi" });
  });

  onSqlite().test(
    "a thread with 5,000 replies is read in pages, searched, and deleted with its course",
    async () => {
      const { test: kernel, people } = built();
      const { threadId } = await start("instructor");
      const random = seededRandom(5);
      const rows = Array.from({ length: 5_000 }, (_, at) => ({
        id: uuidv7(kernel.clock.now() + at, random),
        thread_id: threadId,
        author_id: people.classmate.id,
        body: `Reply ${at}`,
        created_at: kernel.clock.now(),
        kind: "answer" as const,
        author_role: "classmate" as const,
        version: 1,
      }));
      for (let from = 0; from < rows.length; from += 500)
        await kernel.kernel.store.write(async ({ database }) => {
          const tx = tablesOf<ForumTables>(database);
          await tx
            .insertInto("replies")
            .values(rows.slice(from, from + 500))
            .execute();
          await tx
            .updateTable("threads")
            .set({ reply_count: from + 500 })
            .where("id", "=", threadId)
            .execute();
        });
      kernel.clock.advance(minuteMs);
      const sent = await call("student", "forum.replyToThread", { threadId, body: "A late wombat." });
      assert.deepEqual([sent.page, sent.pageCount, sent.replies.length], [51, 51, 1]);
      const linked = await call("student", "forum.getThread", { threadId, replyId: rows[4_321]?.id ?? "" });
      assert.deepEqual(
        [linked.page, linked.replies.length, linked.replies[21]?.body],
        [44, 100, "Reply 4321"],
      );
      await settle();
      const [hit] = (await call("classmate", "search.search", { text: "wombat" })).items;
      assert.equal(hit?.places[0]?.place, `reply=${sent.replies[0]?.replyId}`);

      await call("instructor", "courses.trashCourse", course());
      kernel.clock.advance(60 * dayMs);
      await settle();
      await settle();
      const left = await kernel.kernel.store.read((database) =>
        tablesOf<ForumTables>(database).selectFrom("replies").select("id").limit(1).execute(),
      );
      assert.deepEqual(left.value, []);
    },
  );
});
