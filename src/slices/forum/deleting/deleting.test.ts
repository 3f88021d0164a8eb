/** Authors delete their own threads and replies. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { hourMs } from "#base/time-units.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { moderationSlice } from "../../moderation/slice.ts";
import { notificationsSlice } from "../../notifications/slice.ts";
import { searchSlice } from "../../search/slice.ts";
import { buildThread } from "../fixtures.ts";
import { indexedEndorsedAnswers } from "../replies/endorsed.ts";
import { forumSlice } from "../slice.ts";

const slices = [
  materialsSlice,
  assignmentsSlice,
  moderationSlice,
  forumSlice,
  notificationsSlice,
  searchSlice,
];

eachCourse("deleting posts", slices, (built) => {
  const call = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[who].token, name, input as never);
  const course = () => ({ courseId: built().course.courseId });
  async function ask(title: string, as: Persona = "student") {
    built().test.clock.advance(hourMs);
    return (await buildThread(built(), { as, title, about: { visibility: "class" } })).threadId;
  }
  async function reply(who: Persona, input: InputOf<"forum.replyToThread">) {
    built().test.clock.advance(1_000);
    return (await call(who, "forum.replyToThread", input)).replies.at(-1)?.replyId ?? "";
  }
  /** Whether search or a notification still has the word. */
  async function traces(word: string) {
    await built().test.kernel.settle();
    const found = await call("instructor", "search.search", { text: word });
    const notifications = await call("instructor", "notifications.listNotifications", {});
    return JSON.stringify([found.items, notifications.items]).includes(word);
  }

  test("a deleted reply leaves no quotation or earlier version, but a report keeps its text", async () => {
    const threadId = await ask("Why tides?");
    const replyId = await reply("classmate", { threadId, body: "A wombat does it" });
    await call("classmate", "forum.editReply", { replyId, version: 1, body: "A big wombat" });
    await call("instructor", "forum.endorseReply", { replyId });
    await call("student", "forum.followUpThread", { threadId, body: "Really?", replyTo: replyId });
    const content = { ...course(), kind: "reply", contentId: replyId };
    await call("student", "moderation.reportContent", { ...content, reason: "spam" });
    assert(await traces("wombat"));

    await call("classmate", "forum.deleteReply", { replyId });
    const { thread, replies } = await call("instructor", "forum.getThread", { threadId });
    assert.deepEqual([thread.replyCount, replies.map(({ replyTo }) => replyTo)], [1, [null]]);
    assert.deepEqual((await call("instructor", "forum.listRevisions", { threadId })).items, []);
    assert(!(await traces("wombat")));
    const { items } = await call("instructor", "moderation.listCases", course());
    assert.partialDeepStrictEqual(items, [{ text: "A big wombat", isDeleted: true, state: "open" }]);
  });

  test("a question is answered again without its follow-up, and open again without its answer", async () => {
    const threadId = await ask("Why two?");
    const replyId = await reply("assistant", { threadId, body: "Two bulges." });
    const { replies } = await call("student", "forum.followUpThread", { threadId, body: "Oops" });
    const state = async () => (await call("student", "forum.getThread", { threadId })).thread.state;
    await call("student", "forum.deleteReply", { replyId: replies.at(-1)?.replyId ?? "" });
    assert.equal(await state(), "answered");
    await call("assistant", "forum.deleteReply", { replyId });
    assert.equal(await state(), "open");
  });

  test("a thread without other people's replies is gone, and questions merged into it wait again", async () => {
    const threadId = await ask("Is a quokka a moon?");
    await call("student", "forum.followUpThread", { threadId, body: "A quokka, I mean" });
    const duplicateId = await ask("What is a moon?", "classmate");
    await call("instructor", "forum.mergeThreads", { threadId, duplicateIds: [duplicateId] });
    assert(await traces("quokka"));
    await call("student", "forum.deleteThread", { threadId });
    await assert.rejects(call("instructor", "forum.getThread", { threadId }), { code: "not_found" });
    assert(!(await traces("quokka")));
    const { items } = await call("instructor", "forum.listThreads", { ...course(), state: "open" });
    assert(items.some((each) => each.threadId === duplicateId));
  });

  test("other people's replies stay, without the author's words or name, and the tutor stops quoting them", async () => {
    const threadId = await ask("Is a numbat a star?");
    const replyId = await reply("classmate", { threadId, body: "No." });
    await call("instructor", "forum.endorseReply", { replyId });
    await call("student", "forum.followUpThread", { threadId, body: "Not even a small numbat?" });
    async function forTutor() {
      const { store } = built().test.kernel;
      const sources = searchable.of([{ name: "threads", contributes: [indexedEndorsedAnswers] }]);
      return (await store.read(async (database) => sources[0]?.changes(database, [threadId]))).value?.[0]
        ?.change;
    }
    assert.equal(await forTutor(), "replace");
    await call("student", "forum.deleteThread", { threadId });
    const thread = await call("instructor", "forum.getThread", { threadId });
    assert.partialDeepStrictEqual(thread, {
      thread: { isDeleted: true, asker: null, state: "closed", replyCount: 1 },
      replies: [{ body: "No." }],
    });
    assert.doesNotMatch(JSON.stringify(thread), new RegExp(`numbat|${built().people.student.id}`));
    assert.deepEqual([await traces("numbat"), await forTutor()], [false, "remove"]);
  });

  test("a hidden question leaves the queue, and returns when it's shown again", async () => {
    const contentId = await ask("An insult");
    for (const hidden of [true, false]) {
      await call("instructor", "moderation.hideContent", { ...course(), kind: "thread", contentId, hidden });
      const queue = await call("instructor", "forum.listThreads", { ...course(), state: "open" });
      assert.equal(JSON.stringify(queue).includes(contentId), !hidden);
    }
  });

  test("what is graded or hidden can't be deleted", async () => {
    const { threadId } = await call("instructor", "forum.startDiscussion", {
      ...course(),
      title: "Debate",
      body: "Go.",
      grading: { pointsMax: 5 },
    });
    const replyId = await reply("student", { threadId, body: "I agree." });
    await assert.rejects(call("student", "forum.deleteReply", { replyId }), {
      code: "graded_discussion",
    });
    await assert.rejects(call("instructor", "forum.deleteThread", { threadId }), {
      code: "graded_discussion",
    });
    const hiddenId = await ask("Rude");
    await call("instructor", "moderation.hideContent", { ...course(), kind: "thread", contentId: hiddenId });
    await assert.rejects(call("student", "forum.deleteThread", { threadId: hiddenId }), {
      code: "thread_hidden",
    });
  });
});
