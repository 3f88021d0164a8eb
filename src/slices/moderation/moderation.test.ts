/** Reports, flags and decisions, with the forum's posts as content. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { hourMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { buildThread } from "../forum/fixtures.ts";
import { forumSlice } from "../forum/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { notificationsSlice } from "../notifications/slice.ts";
import { searchSlice } from "../search/slice.ts";
import { type Concern, reportLimit } from "./schema.ts";
import { moderationSlice } from "./slice.ts";

const slices = [
  materialsSlice,
  assignmentsSlice,
  moderationSlice,
  forumSlice,
  notificationsSlice,
  searchSlice,
];

eachCourse("moderation", slices, (built) => {
  const call = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[who].token, name, input as never);
  const course = () => ({ courseId: built().course.courseId });
  async function settle() {
    // A flag is saved in one round, and its notification is sent in the next.
    for (let round = 0; round < 3; round++) await built().test.kernel.settle();
  }
  /** A new thread with one reply. */
  async function post(who: Persona, body: string) {
    built().test.clock.advance(hourMs);
    const { threadId } = await call("assistant", "forum.startDiscussion", {
      ...course(),
      title: "Week 1",
      body: "Go.",
    });
    const contentId = (await call(who, "forum.replyToThread", { threadId, body })).replies[0]?.replyId ?? "";
    await settle();
    return { threadId, content: { ...course(), kind: "reply", contentId } };
  }
  const casesOf = async (who: Persona, contentId: string, concern: Concern = "abuse") =>
    (await call(who, "moderation.listCases", { ...course(), concern })).items.filter(
      (each) => each.contentId === contentId,
    );
  const notifications = async (who: Persona, caseId: string) =>
    (await call(who, "notifications.listNotifications", {})).items.filter(
      ({ subjectId }) => subjectId === caseId,
    ).length;

  test("a reported reply stays until a moderator hides it, keeps its evidence, and comes back on undo", async () => {
    const { threadId, content } = await post("student", "Buy cheap wombat essays here");
    for (const note of ["An ad", "Again"])
      await call("classmate", "moderation.reportContent", { ...content, reason: "spam", note });
    await call("student", "forum.editReply", {
      replyId: content.contentId,
      version: 1,
      body: "Wombat facts",
    });
    await settle();
    const [found] = await casesOf("assistant", content.contentId);
    assert(found !== undefined);
    assert.deepEqual(
      [found.text, found.isEdited, found.reports.map(({ note }) => note)],
      ["Buy cheap wombat essays here", true, ["An ad"]],
    );
    const { caseId } = found;
    assert.equal(await notifications("instructor", caseId), 1);
    const shown = async (who: Persona) => (await call(who, "forum.getThread", { threadId })).replies[0];
    const hits = async () => (await call("classmate", "search.search", { text: "wombat" })).items.length;
    assert.deepEqual([(await shown("classmate"))?.body, await hits()], ["Wombat facts", 1]);

    const { version } = await call("assistant", "moderation.decideCase", {
      caseId,
      version: 1,
      state: "hidden",
    });
    await assert.rejects(
      call("instructor", "moderation.decideCase", { caseId, version: 1, state: "dismissed" }),
      { code: "decided_meanwhile" },
    );
    await settle();
    const hidden = await shown("classmate");
    assert.deepEqual([hidden?.body, hidden?.author, await hits()], ["", null, 0]);
    assert.equal((await shown("student"))?.body, "Wombat facts");
    await assert.rejects(
      call("student", "forum.editReply", { replyId: content.contentId, version: 2, body: "x" }),
      { code: "thread_hidden" },
    );
    await call("assistant", "moderation.decideCase", { caseId, version, state: "open" });
    assert.equal((await shown("classmate"))?.body, "Wombat facts");
  });

  test("a hidden thread is gone for the class, and its author can't share it again", async () => {
    const { threadId } = await buildThread(built(), { about: { visibility: "class" } });
    const content = { ...course(), kind: "thread", contentId: threadId };
    await call("assistant", "moderation.hideContent", content);
    await assert.rejects(call("classmate", "forum.getThread", { threadId }), { code: "not_found" });
    await assert.rejects(call("classmate", "moderation.reportContent", { ...content, reason: "spam" }), {
      code: "not_found",
    });
    await assert.rejects(call("student", "forum.setThreadVisibility", { threadId, visibility: "class" }), {
      code: "thread_hidden",
    });
    await call("assistant", "moderation.hideContent", { ...content, hidden: false });
    assert.equal((await call("classmate", "forum.getThread", { threadId })).thread.isHidden, false);
  });

  test("distress reaches only the support contact, and nothing is hidden", async () => {
    const { people } = built();
    await call("instructor", "moderation.setSupportContact", { ...course(), personId: people.assistant.id });
    const { threadId, content } = await post(
      "student",
      "Sorry I missed the lab. I don't want to be alive anymore.",
    );
    const [{ caseId = "" } = {}] = await casesOf("assistant", content.contentId, "distress");
    assert.equal(await notifications("assistant", caseId), 1);
    for (const who of ["instructor", "admin"] as const) {
      assert.deepEqual(
        [await casesOf(who, content.contentId, "distress"), await notifications(who, caseId)],
        [[], 0],
      );
      await assert.rejects(call(who, "moderation.getCase", { caseId }), { code: "not_found" });
      assert.doesNotMatch(JSON.stringify(await call(who, "moderation.summarizeQueue", course())), /distress/);
    }
    assert.equal((await call("classmate", "forum.getThread", { threadId })).replies[0]?.isHidden, false);
    await call("assistant", "moderation.decideCase", { caseId, version: 1, state: "dismissed" });
    const { exportId } = await call("admin", "identity.exportPerson", { personId: people.assistant.id });
    assert(!JSON.stringify(await call("admin", "identity.getPersonExport", { exportId })).includes(caseId));
  });

  test("abuse asks for a review, and frustration only counts toward the mood", async () => {
    const rude = await post("student", "Shut up, you idiot. Nobody wants you here.");
    const tired = await post("classmate", "This assignment is ridiculous, I'm so sick of it.");
    assert.equal((await casesOf("instructor", rude.content.contentId)).length, 1);
    assert.deepEqual(await casesOf("instructor", tired.content.contentId), []);
    const [{ caseId = "" } = {}] = await casesOf("instructor", tired.content.contentId, "frustration");
    assert.equal(await notifications("instructor", caseId), 0);
    const week = async () => (await call("instructor", "forum.getForumHealth", course())).weeks.at(-1);
    const { posts, frustrated, questions, unanswered } = (await week()) ?? {};
    assert.deepEqual([posts, frustrated, questions, unanswered], [5, 1, 1, 1]);
    await call("instructor", "moderation.decideCase", { caseId, version: 1, state: "dismissed" });
    assert.equal((await week())?.frustrated, 0);
  });

  test("a report about the only instructor goes to admins, and other reports don't", async () => {
    async function report(author: Persona) {
      const { content } = await post(author, "See the syllabus.");
      await call("classmate", "moderation.reportContent", { ...content, reason: "other" });
      await settle();
      return (await casesOf("admin", content.contentId))[0]?.caseId ?? "";
    }
    assert.equal(await notifications("admin", await report("student")), 0);
    const caseId = await report("instructor");
    assert.deepEqual(
      [await notifications("instructor", caseId), await notifications("assistant", caseId)],
      [0, 1],
    );
    const { items } = await call("admin", "notifications.listNotifications", {});
    assert.partialDeepStrictEqual(items, [
      { title: "A post needs review", path: `/courses/${course().courseId}/moderation/${caseId}` },
    ]);
    await call("admin", "moderation.getCase", { caseId });
    assert.equal((await call("admin", "courses.getCourse", course())).mayTeach, true);
  });

  test("a worry about the support contact reaches another instructor, or admins if there is none", async () => {
    async function whoHears(contact: Persona) {
      const personId = built().people[contact].id;
      await call("instructor", "moderation.setSupportContact", { ...course(), personId });
      const { content } = await post(contact, "I can't go on like this.");
      await call("classmate", "moderation.reportContent", { ...content, reason: "distress" });
      await settle();
      const heard = [];
      for (const who of ["instructor", "assistant", "admin"] as const)
        for (const { caseId } of await casesOf(who, content.contentId, "distress")) {
          await call(who, "moderation.getCase", { caseId });
          const { open } = await call(who, "moderation.summarizeQueue", course());
          const count = open.find(({ concern }) => concern === "distress")?.count;
          heard.push({ who, count, notifications: await notifications(who, caseId) });
          await call(who, "moderation.decideCase", { caseId, version: 1, state: "confirmed" });
        }
      return heard;
    }
    assert.deepEqual(await whoHears("instructor"), [{ who: "admin", count: 1, notifications: 1 }]);
    assert.deepEqual(await whoHears("assistant"), [{ who: "instructor", count: 1, notifications: 1 }]);
    // The contact's stand-in doesn't see the cases about students.
    const decided = { ...course(), concern: "distress", decided: true } as const;
    const { items } = await call("instructor", "moderation.listCases", decided);
    assert.deepEqual(
      items.map(({ author }) => author.personId),
      [built().people.assistant.id],
    );
  });

  onSqlite().test(
    "an instructor who is reported doesn't see the case, and reports have a limit",
    async () => {
      const { content } = await post("instructor", "Read the syllabus.");
      const report = () => call("student", "moderation.reportContent", { ...content, reason: "other" });
      for (let sent = 0; sent < reportLimit.attemptsMax; sent++) await report();
      await assert.rejects(report(), { code: "rate_limited" });
      assert.deepEqual(await casesOf("instructor", content.contentId), []);
      assert.equal((await casesOf("admin", content.contentId))[0]?.reports.length, 1);
    },
  );
});
