/** Scheduling, ending and restarting a class, and what it leaves behind. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { chatSlice } from "#slices/chat/slice.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { moderationSlice } from "#slices/moderation/slice.ts";
import type { Results } from "../after/results.ts";
import { buildClass } from "../fixtures.ts";
import type { ClassView } from "../live/views.ts";
import { type LiveClass, meetingUrlField } from "../schema.ts";
import { liveClassesSlice } from "../slice.ts";
import { requireTimes } from "./classes.ts";

test("a class ends after it starts, and lasts at most 12 hours", () => {
  assert.throws(() => requireTimes(0, 0), /after the start/);
  assert.doesNotThrow(() => requireTimes(0, 12 * hourMs));
  assert.throws(() => requireTimes(0, 12 * hourMs + 1), /at most 12 hours/);
});

test("a meeting link must be a whole HTTPS address", () => {
  assert.equal(meetingUrlField.parse(" https://meet.example/1?key=a "), "https://meet.example/1?key=a");
  for (const link of ["javascript:alert(1)", "http://meet.example", "meet.example", "https://a.example/\nb"])
    assert(!meetingUrlField.safeParse(link).success, link);
});

eachCourse("ending a class", [materialsSlice, moderationSlice, chatSlice, liveClassesSlice], (built) => {
  async function holdClass() {
    const { test: school, people } = built();
    const classId = await buildClass(built());
    const call = <Output>(name: string, input: JsonObject = {}, as: Persona = "instructor") =>
      school.must<Output>(people[as].token, `live-classes.${name}`, { classId, ...input });
    const enter = (as: Persona) =>
      connectMember<ClassView>(school.kernel, { room: "live-classes.class", id: classId }, people[as].token);
    await call("startClass");
    return { school, people, call, enter };
  }

  test("the results leave out withdrawn votes and questions, and an open poll until the class ends", async () => {
    const { school, call, enter } = await holdClass();
    const [host, student] = [await enter("instructor"), await enter("student")];
    await host.send("openPoll", { question: "Clear?", options: ["Yes", "No"] });
    for (const text of ["Why?", "How?", "Oops"]) await student.send("ask", { text });
    await school.kernel.rooms.settle();
    const [why, how, oops] = host.view.questions.map(({ questionId }) => questionId);
    for (const isOn of [true, false]) await student.send("upvote", { questionId: why, isOn });
    await student.send("upvote", { questionId: how, isOn: true });
    await student.send("closeQuestion", { questionId: oops, as: "dismissed" });
    await host.send("closeQuestion", { questionId: how, as: "answered" });
    await student.send("vote", { pollId: host.view.poll?.pollId, option: 1 });
    const results = () => call<Results>("getClassResults", {}, "student");
    assert.deepEqual((await results()).polls, []);
    await call("endClass");
    const { polls, questions } = await results();
    assert.deepEqual(polls[0]?.options, [
      { text: "Yes", votes: 0 },
      { text: "No", votes: 1 },
    ]);
    assert.deepEqual(questions, [
      { questionId: how, text: "How?", votes: 1, isAnswered: true },
      { questionId: why, text: "Why?", votes: 0, isAnswered: false },
    ]);
  });

  test("the attendance lists absent students but no hosts, and rounds minutes up", async () => {
    const { school, people, call, enter } = await holdClass();
    const joinedAt = new Date(school.clock.now()).toISOString();
    const members = [await enter("assistant"), await enter("student")];
    await school.clock.advance(minuteMs + 1_000);
    for (const member of members) member.close();
    await school.kernel.rooms.settle();
    await call("endClass");
    await school.kernel.settle();
    assert.partialDeepStrictEqual(await call("listAttendance"), { attendedCount: 1 });
    const { text } = await call<{ text: string }>("exportAttendance");
    const { student, classmate } = people;
    assert.deepEqual(
      new Set(text.trim().split(/\r?\n/).slice(1)),
      new Set([
        `,${student.name},${student.email},present,${joinedAt},2`,
        `,${classmate.name},${classmate.email},absent,,0`,
      ]),
    );
  });

  onSqlite().test(
    "ending a class closes its chat, and starting it again continues where it stopped",
    async () => {
      const { school, people, call, enter } = await holdClass();
      const { chatRoomId: roomId } = await call<{ chatRoomId: string }>("getClass");
      const canPost = async () =>
        "output" in (await school.call(people.student.token, "chat.postMessage", { roomId, text: "Hi" }));
      const host = await enter("instructor");
      await host.send("setStage", { slide: 7 });
      await call("endClass");
      await host.until(() => false);
      assert.equal(await canPost(), false);
      await call("startClass");
      assert.deepEqual([await canPost(), (await enter("student")).view.slide], [true, 7]);
      await call("endClass");
    },
  );

  onSqlite().test(
    "a class that has ended is only scheduled again if it's moved to a later time",
    async () => {
      const { call } = await holdClass();
      const { startsAt, endsAt } = await call<LiveClass>("endClass");
      assert.equal((await call<LiveClass>("updateClass", { version: 1, title: "Waves" })).state, "ended");
      const tomorrow = { version: 2, startsAt: startsAt + dayMs, endsAt: endsAt + dayMs };
      assert.equal((await call<LiveClass>("updateClass", tomorrow)).state, "scheduled");
    },
  );

  test("a class that runs over stays live until no host has been there for 30 minutes", async () => {
    const { school, call, enter } = await holdClass();
    async function stateAfter(minutes: number, visitor: Persona) {
      (await enter(visitor)).close();
      await school.kernel.rooms.settle();
      await school.clock.advance(minutes * minuteMs);
      await school.kernel.settle();
      return (await call<LiveClass>("getClass")).state;
    }
    await call("updateClass", { version: 1, endsAt: school.clock.now() + minuteMs });
    assert.equal(await stateAfter(15, "instructor"), "live");
    assert.equal(await stateAfter(29, "assistant"), "live");
    assert.equal(await stateAfter(7, "student"), "ended");
  });
});
