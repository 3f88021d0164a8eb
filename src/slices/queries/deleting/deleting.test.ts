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
import { noticesSlice } from "../../notices/slice.ts";
import { searchSlice } from "../../search/slice.ts";
import { indexedEndorsedAnswers } from "../answers/endorsed.ts";
import { buildQuery } from "../fixtures.ts";
import { queriesSlice } from "../slice.ts";

const slices = [materialsSlice, assignmentsSlice, moderationSlice, queriesSlice, noticesSlice, searchSlice];

eachCourse("deleting posts", slices, (built) => {
  const call = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[who].token, name, input as never);
  const course = () => ({ courseId: built().course.courseId });
  async function ask(title: string, as: Persona = "student") {
    built().test.clock.advance(hourMs);
    return (await buildQuery(built(), { as, title, about: { visibility: "class" } })).queryId;
  }
  async function reply(who: Persona, input: InputOf<"queries.answerQuery">) {
    built().test.clock.advance(1_000);
    return (await call(who, "queries.answerQuery", input)).answers.at(-1)?.answerId ?? "";
  }
  /** Whether search or a notification still has the word. */
  async function traces(word: string) {
    await built().test.kernel.settle();
    const found = await call("instructor", "search.search", { text: word });
    const notices = await call("instructor", "notices.listNotices", {});
    return JSON.stringify([found.items, notices.items]).includes(word);
  }

  test("a deleted reply leaves no quotation or earlier version, but a report keeps its text", async () => {
    const queryId = await ask("Why tides?");
    const answerId = await reply("classmate", { queryId, body: "A wombat does it" });
    await call("classmate", "queries.editAnswer", { answerId, version: 1, body: "A big wombat" });
    await call("instructor", "queries.endorseAnswer", { answerId });
    await call("student", "queries.followUpQuery", { queryId, body: "Really?", replyTo: answerId });
    const content = { ...course(), kind: "answer", contentId: answerId };
    await call("student", "moderation.reportContent", { ...content, reason: "spam" });
    assert(await traces("wombat"));

    await call("classmate", "queries.deleteAnswer", { answerId });
    const { query, answers } = await call("instructor", "queries.getQuery", { queryId });
    assert.deepEqual([query.answerCount, answers.map(({ replyTo }) => replyTo)], [1, [null]]);
    assert.deepEqual((await call("instructor", "queries.listRevisions", { queryId })).items, []);
    assert(!(await traces("wombat")));
    const { items } = await call("instructor", "moderation.listCases", course());
    assert.partialDeepStrictEqual(items, [{ text: "A big wombat", isDeleted: true, state: "open" }]);
  });

  test("a question is answered again without its follow-up, and open again without its answer", async () => {
    const queryId = await ask("Why two?");
    const answerId = await reply("assistant", { queryId, body: "Two bulges." });
    const { answers } = await call("student", "queries.followUpQuery", { queryId, body: "Oops" });
    const state = async () => (await call("student", "queries.getQuery", { queryId })).query.state;
    await call("student", "queries.deleteAnswer", { answerId: answers.at(-1)?.answerId ?? "" });
    assert.equal(await state(), "answered");
    await call("assistant", "queries.deleteAnswer", { answerId });
    assert.equal(await state(), "open");
  });

  test("a thread without other people's replies is gone, and questions merged into it wait again", async () => {
    const queryId = await ask("Is a quokka a moon?");
    await call("student", "queries.followUpQuery", { queryId, body: "A quokka, I mean" });
    const duplicateId = await ask("What is a moon?", "classmate");
    await call("instructor", "queries.mergeQueries", { queryId, duplicateIds: [duplicateId] });
    assert(await traces("quokka"));
    await call("student", "queries.deleteQuery", { queryId });
    await assert.rejects(call("instructor", "queries.getQuery", { queryId }), { code: "not_found" });
    assert(!(await traces("quokka")));
    const { items } = await call("instructor", "queries.getQueries", { ...course(), state: "open" });
    assert(items.some((each) => each.queryId === duplicateId));
  });

  test("other people's replies stay, without the author's words or name, and the tutor stops quoting them", async () => {
    const queryId = await ask("Is a numbat a star?");
    const answerId = await reply("classmate", { queryId, body: "No." });
    await call("instructor", "queries.endorseAnswer", { answerId });
    await call("student", "queries.followUpQuery", { queryId, body: "Not even a small numbat?" });
    async function forTutor() {
      const { store } = built().test.kernel;
      const sources = searchable.of([{ name: "queries", contributes: [indexedEndorsedAnswers] }]);
      return (await store.read(async (database) => sources[0]?.changes(database, [queryId]))).value?.[0]
        ?.change;
    }
    assert.equal(await forTutor(), "replace");
    await call("student", "queries.deleteQuery", { queryId });
    const thread = await call("instructor", "queries.getQuery", { queryId });
    assert.partialDeepStrictEqual(thread, {
      query: { isDeleted: true, asker: null, state: "closed", answerCount: 1 },
      answers: [{ body: "No." }],
    });
    assert.doesNotMatch(JSON.stringify(thread), new RegExp(`numbat|${built().people.student.id}`));
    assert.deepEqual([await traces("numbat"), await forTutor()], [false, "remove"]);
  });

  test("a hidden question leaves the queue, and returns when it's shown again", async () => {
    const contentId = await ask("An insult");
    for (const hidden of [true, false]) {
      await call("instructor", "moderation.hideContent", { ...course(), kind: "query", contentId, hidden });
      const queue = await call("instructor", "queries.getQueries", { ...course(), state: "open" });
      assert.equal(JSON.stringify(queue).includes(contentId), !hidden);
    }
  });

  test("what is graded or hidden can't be deleted", async () => {
    const { queryId } = await call("instructor", "queries.startDiscussion", {
      ...course(),
      title: "Debate",
      body: "Go.",
      grading: { pointsMax: 5 },
    });
    const answerId = await reply("student", { queryId, body: "I agree." });
    await assert.rejects(call("student", "queries.deleteAnswer", { answerId }), {
      code: "graded_discussion",
    });
    await assert.rejects(call("instructor", "queries.deleteQuery", { queryId }), {
      code: "graded_discussion",
    });
    const hiddenId = await ask("Rude");
    await call("instructor", "moderation.hideContent", { ...course(), kind: "query", contentId: hiddenId });
    await assert.rejects(call("student", "queries.deleteQuery", { queryId: hiddenId }), {
      code: "query_hidden",
    });
  });
});
