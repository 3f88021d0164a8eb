/** Questions shared with the class: who learns what, whose answers count, and what merging reveals. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { materialsSlice } from "../materials/slice.ts";
import { buildThread } from "./fixtures.ts";
import type { Attachment, Thread, ThreadDetail } from "./schema.ts";
import { forumSlice } from "./slice.ts";

const slices = [materialsSlice, assignmentsSlice, forumSlice];

const run = <Output = ThreadDetail>(built: BuiltCourse, as: Persona, name: string, input: object) =>
  built.test.must<Output>(built.people[as].token, `forum.${name}`, { ...input });
const refusal = async (built: BuiltCourse, as: Persona, name: string, input: object) => {
  const result = await built.test.call(built.people[as].token, `forum.${name}`, { ...input });
  return "failure" in result ? result.failure.code : "done";
};
const eventsOf = async (built: BuiltCourse, work: () => Promise<unknown>) => {
  const before = (await built.test.events()).at(-1)?.position ?? 0;
  await work();
  return (await built.test.events(before)).map(({ type, data }) => ({ type, ...data }));
};

eachCourse("queries of the class", slices, (built) => {
  onSqlite().test(
    "an anonymous asker is known to staff, and in nothing that a classmate is given",
    async () => {
      const { test: kernel, people } = built();
      const about = { visibility: "class", anonymous: true };
      const { threadId } = await buildThread(built(), { title: "A shy one", about });
      await run(built(), "student", "followUpThread", { threadId, body: "And this?" });
      await run(built(), "instructor", "replyToThread", { threadId, body: "So." });
      await run(built(), "classmate", "askSameQuestion", { threadId });
      const told = [
        await run(built(), "classmate", "getThread", { threadId }),
        await run(built(), "classmate", "listThreads", {}),
        await run(built(), "classmate", "replyToThread", { threadId, body: "Like so." }),
        await run(built(), "classmate", "listRevisions", { threadId }),
        await kernel.call(people.classmate.token, "forum.followUpThread", { threadId, body: "x" }),
        await kernel.call(people.classmate.token, "forum.editThread", { threadId, version: 9, body: "x" }),
        await kernel.call(people.classmate.token, "forum.replyToThread", {
          threadId,
          body: "x",
          repliesSeen: 0,
        }),
      ];
      for (const reply of told) {
        const said = JSON.stringify(reply);
        assert(!said.includes(people.student.id) && !said.includes(people.student.name), said);
      }
      const thread = told[0] as ThreadDetail;
      assert.deepEqual([thread.thread.asker, thread.thread.isOwn], [null, false]);
      assert.equal(thread.replies.find(({ kind }) => kind === "follow_up")?.author, null);
      const toStaff = await run(built(), "assistant", "getThread", { threadId });
      assert.equal(toStaff.thread.asker?.personId, people.student.id);
      assert.equal((await run(built(), "student", "getThread", { threadId })).thread.isOwn, true);
      for (const persona of [
        "observer",
        "former",
        "outsider",
        "otherInstructor",
        "teacherAsStudent",
      ] as const)
        assert.equal(await refusal(built(), persona, "getThread", { threadId }), "not_found", persona);
    },
  );

  test("a classmate's answer counts when staff endorses it, and not before; an edit takes that back", async () => {
    const { threadId } = await buildThread(built(), { about: { visibility: "class" } });
    const given = await run(built(), "classmate", "replyToThread", { threadId, body: "I think so." });
    const [reply] = given.replies;
    const replyId = reply?.replyId ?? "";
    assert.deepEqual([given.thread.state, reply?.authorRole], ["open", "classmate"]);
    assert.equal(await refusal(built(), "student", "endorseReply", { replyId }), "forbidden");
    const endorsed = await run(built(), "assistant", "endorseReply", { replyId });
    assert.deepEqual(
      [endorsed.thread.state, endorsed.replies[0]?.endorsedBy?.name],
      ["answered", built().people.assistant.name],
    );
    assert.equal(
      await refusal(built(), "instructor", "editReply", { replyId, version: 1, body: "x" }),
      "forbidden",
    );
    const edited = await run(built(), "classmate", "editReply", {
      replyId,
      version: 1,
      body: "I know so.",
    });
    assert.deepEqual([edited.replies[0]?.body, edited.replies[0]?.endorsedBy], ["I know so.", null]);
    const history = await run<{ items: { body: string }[] }>(built(), "instructor", "listRevisions", {
      threadId,
    });
    assert.deepEqual(
      history.items.map(({ body }) => body),
      ["I think so."],
    );
    const others = await run<{ items: object[] }>(built(), "student", "listRevisions", { threadId });
    assert.deepEqual(others.items, []);
  });

  onSqlite().test("what was answered is not rewritten; and so many edits, no more", async () => {
    const { threadId } = await buildThread(built());
    for (let version = 1; version <= 20; version++) {
      built().test.clock.advance(5_000);
      await run(built(), "student", "editThread", { threadId, version, body: `Text ${version}` });
    }
    const edit = { threadId, version: 21, body: "Once more" };
    assert.equal(await refusal(built(), "student", "editThread", edit), "too_many_edits");
    const other = await buildThread(built());
    await run(built(), "instructor", "replyToThread", { threadId: other.threadId, body: "So." });
    const late = { threadId: other.threadId, version: 1, body: "Something else" };
    assert.equal(await refusal(built(), "student", "editThread", late), "answered_already");
  });

  test("one answer reaches everybody who asked, and shares nothing else of anybody's thread", async () => {
    const { people } = built();
    const first = await buildThread(built(), { title: "Where is room B?", body: "I am ashamed to ask." });
    built().test.clock.advance(1_000);
    const second = await buildThread(built(), {
      as: "classmate",
      title: "Room B where?",
      body: "Secret too.",
    });
    const merge = { threadId: second.threadId, duplicateIds: [first.threadId] };
    const merged = await eventsOf(built(), () => run(built(), "instructor", "mergeThreads", merge));
    assert.deepEqual(
      merged.map(({ type }) => type),
      ["thread.merged"],
    );
    const staff = await run(built(), "assistant", "getThread", { threadId: second.threadId });
    assert.deepEqual(
      staff.merged.map(({ title, asker }) => [title, asker.name]),
      [["Where is room B?", people.student.name]],
    );
    assert.equal(
      staff.thread.waitingSince,
      first.waitingSince,
      "it waits from when the first of them began to",
    );
    const list = await run<{ items: Thread[] }>(built(), "instructor", "listThreads", { state: "open" });
    assert(
      !list.items.some(({ threadId }) => threadId === first.threadId),
      "staff see what was merged only once",
    );

    const answered = await eventsOf(built(), () =>
      run(built(), "instructor", "replyToThread", { threadId: second.threadId, body: "Behind the stairs." }),
    );
    assert.deepEqual(
      answered.flatMap((event) => ("askerId" in event ? event.askerId : [])).sort(),
      [people.student.id, people.classmate.id].sort(),
    );
    const toFirst = await run(built(), "student", "getThread", { threadId: first.threadId });
    assert.deepEqual(
      [
        toFirst.thread.state,
        toFirst.thread.mergedInto,
        toFirst.replies[0]?.body,
        toFirst.replies[0]?.isShared,
      ],
      ["answered", null, "Behind the stairs.", true],
    );
    for (const word of [
      "Room B where?",
      "Secret too.",
      people.classmate.name,
      people.classmate.id,
      second.threadId,
    ])
      assert(!JSON.stringify(toFirst).includes(word), word);
    const toSecond = JSON.stringify(
      await run(built(), "classmate", "getThread", { threadId: second.threadId }),
    );
    for (const word of ["ashamed", people.student.name, first.threadId])
      assert(!toSecond.includes(word), word);

    const asked = await run(built(), "student", "followUpThread", {
      threadId: first.threadId,
      body: "Which stairs?",
    });
    assert.deepEqual(
      [asked.thread.state, asked.thread.isMerged, asked.replies.map(({ body }) => body)],
      ["open", false, ["Behind the stairs.", "Which stairs?"]],
    );
    built().test.clock.advance(1_000);
    await run(built(), "instructor", "replyToThread", { threadId: second.threadId, body: "A later word." });
    const later = await run(built(), "student", "getThread", { threadId: first.threadId });
    assert(!JSON.stringify(later).includes("A later word."), "it goes its own way since the follow-up");
  });

  test("a merge that was a mistake is undone, and the thread is as it was before", async () => {
    const first = await buildThread(built());
    built().test.clock.advance(1_000);
    const second = await buildThread(built(), { as: "classmate" });
    await run(built(), "instructor", "replyToThread", {
      threadId: second.threadId,
      body: "About something else.",
    });
    const merge = { threadId: second.threadId, duplicateIds: [first.threadId] };
    await run(built(), "instructor", "mergeThreads", merge);
    assert.equal(await refusal(built(), "instructor", "mergeThreads", merge), "already_merged");
    assert.equal(
      await refusal(built(), "instructor", "replyToThread", { threadId: first.threadId, body: "x" }),
      "thread_merged",
    );
    await run(built(), "assistant", "unmergeThread", { threadId: first.threadId });
    const { thread, replies } = await run(built(), "student", "getThread", { threadId: first.threadId });
    assert.deepEqual(
      [thread.state, thread.waitingSince, thread.isMerged],
      ["open", first.waitingSince, false],
    );
    assert.deepEqual(replies, []);
  });

  test("two of the staff see each other answering, and the second is told before answering twice", async () => {
    const { people, test: kernel } = built();
    const { threadId } = await buildThread(built());
    await run(built(), "instructor", "announceAnswering", { threadId });
    const seen = await run(built(), "assistant", "getThread", { threadId });
    assert.deepEqual(
      seen.answering.map(({ name }) => name),
      [people.instructor.name],
    );
    assert.deepEqual((await run(built(), "student", "getThread", { threadId })).answering, []);
    await run(built(), "instructor", "replyToThread", { threadId, body: "So.", repliesSeen: 0 });
    const reply = { threadId, body: "So too.", repliesSeen: 0 };
    assert.equal(await refusal(built(), "assistant", "replyToThread", reply), "answered_meanwhile");
    await run(built(), "assistant", "announceAnswering", { threadId });
    kernel.clock.advance(4 * 60_000);
    assert.deepEqual((await run(built(), "instructor", "getThread", { threadId })).answering, []);
  });

  test("who asks the same is counted once and told of the answer", async () => {
    const { people } = built();
    const { threadId } = await buildThread(built(), { about: { visibility: "class" } });
    for (let again = 0; again < 2; again++) await run(built(), "classmate", "askSameQuestion", { threadId });
    const { thread } = await run(built(), "classmate", "getThread", { threadId });
    assert.deepEqual([thread.sameCount, thread.isSameAsMine], [1, true]);
    const events = await eventsOf(built(), () =>
      run(built(), "instructor", "replyToThread", { threadId, body: "So." }),
    );
    assert.deepEqual(
      events.flatMap((event) => ("askerId" in event ? event.askerId : [])).sort(),
      [people.student.id, people.classmate.id].sort(),
    );
    await run(built(), "classmate", "askSameQuestion", { threadId, same: false });
    assert.equal((await run(built(), "student", "getThread", { threadId })).thread.sameCount, 0);
  });

  test("anyone who can see a thread can open its attachments", async () => {
    const { test: kernel, people, course } = built();
    const { courseId } = course;
    const bytes = new TextEncoder().encode("My shadow table.");
    const uploadId = await kernel.upload(`person:${people.student.id}`, "table.txt", bytes);
    const { attachmentId } = await run<Attachment>(built(), "student", "addAttachment", {
      courseId,
      uploadId,
    });
    assert.equal(await refusal(built(), "instructor", "getAttachment", { attachmentId }), "not_found");
    const theirs = { courseId, title: "T", body: "B", attachmentIds: [attachmentId] };
    assert.equal(await refusal(built(), "classmate", "createThread", theirs), "invalid_input");
    const { threadId } = await buildThread(built(), { about: { attachmentIds: [attachmentId] } });
    const { attachments } = await run(built(), "instructor", "getThread", { threadId });
    assert.deepEqual(
      attachments.map(({ file }) => file.fileName),
      ["table.txt"],
    );
    assert.equal(await refusal(built(), "instructor", "getAttachment", { attachmentId }), "done");
    assert.equal(await refusal(built(), "classmate", "getAttachment", { attachmentId }), "not_found");
    assert.equal(await refusal(built(), "student", "createThread", theirs), "invalid_input", "sent already");

    await run(built(), "student", "setThreadVisibility", { threadId, visibility: "class", anonymous: true });
    for (const [who, fileName] of [
      ["classmate", "file.txt"],
      ["instructor", "table.txt"],
    ] as const) {
      assert.equal(
        (await run(built(), who, "getThread", { threadId })).attachments[0]?.file.fileName,
        fileName,
      );
      assert.partialDeepStrictEqual(await run(built(), who, "getAttachment", { attachmentId }), { fileName });
    }
  });

  test("what is taken from the class is gone for it at once", async () => {
    const { threadId } = await buildThread(built(), { about: { visibility: "class" } });
    assert.equal(await refusal(built(), "classmate", "getThread", { threadId }), "done");
    await run(built(), "instructor", "setThreadVisibility", { threadId, visibility: "staff" });
    assert.equal(await refusal(built(), "classmate", "getThread", { threadId }), "not_found");
    assert.equal(await refusal(built(), "classmate", "askSameQuestion", { threadId }), "not_found");
  });
});
