/** Live classes, held through the real room. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { samplePdf } from "#engines/documents/sample-pdfs.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { connectMember, restartRooms, type TestMember } from "#kernel/rooms/testing/members.ts";
import { chatSlice } from "../../chat/slice.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import type { Case } from "../../moderation/schema.ts";
import { moderationSlice } from "../../moderation/slice.ts";
import { buildClass } from "../fixtures.ts";
import type { LiveClass } from "../schema.ts";
import { liveClassesSlice } from "../slice.ts";
import type { ClassView, PersonalView } from "./views.ts";

type Member = TestMember<ClassView, PersonalView>;

const line = (id: string, path = "M0,0L10,10") => ({ id, color: "#000000", size: 2, path, matrix: [] });

eachCourse("live classes", [materialsSlice, moderationSlice, chatSlice, liveClassesSlice], (built) => {
  const kernel = () => built().test.kernel;
  const call = <Output>(name: string, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<Output>(built().people[as].token, name, input);
  const refusalOf = async (name: string, input: JsonObject, as: Persona = "instructor") => {
    const result = await built().test.call(built().people[as].token, name, input);
    return "failure" in result ? result.failure.code : null;
  };
  const send = async (member: Member, name: string, data: object) => {
    const refusal = await member.send(name, data);
    await kernel().rooms.settle();
    return refusal?.code ?? null;
  };
  const draw = (member: Member, shapes: object[], erased: string[] = []) =>
    send(member, "draw", { shapes, erased });
  const connect = (classId: string, as: Persona): Promise<Member> =>
    connectMember(kernel(), { room: "live-classes.class", id: classId }, built().people[as].token);

  async function startClass() {
    const classId = await buildClass(built());
    await call("live-classes.startClass", { classId });
    const { chatRoomId: roomId } = await call<{ chatRoomId: string }>("live-classes.getClass", { classId });
    const host = await connect(classId, "instructor");
    const student = await connect(classId, "student");
    const classmate = await connect(classId, "classmate");
    return {
      classId,
      roomId,
      host,
      student,
      classmate,
      async [Symbol.asyncDispose]() {
        for (const member of [host, student, classmate]) member.close();
        await kernel().rooms.settle();
      },
    };
  }

  test("hands, questions, polls and the stage reach everyone, and survive a takeover", async () => {
    await using live = await startClass();
    const { host, student, classmate } = live;
    await send(classmate, "raiseHand", { isRaised: true });
    await send(student, "ask", { text: "Why two tides a day?" });
    await send(student, "ask", { text: "Does the Sun matter?" });
    const questionId = host.view.questions[1]?.questionId ?? "";
    for (const member of [classmate, classmate]) await send(member, "upvote", { questionId, isOn: true });
    await send(host, "setStage", { shows: "slides", slide: 4 });
    await send(host, "openPoll", { question: "Clear?", options: ["Yes", "No"] });
    const pollId = student.view.poll?.pollId;
    for (const option of [0, 1]) await send(student, "vote", { pollId, option });

    assert.partialDeepStrictEqual(student.view, { slide: 4, presentCount: 3, poll: { votes: null } });
    assert.deepEqual(student.view.questions[0], { questionId, text: "Does the Sun matter?", votes: 1 });
    assert.deepEqual(
      student.view.people.map(({ personId }) => personId),
      [host.id, classmate.id, student.id],
    );
    assert.deepEqual(host.me.host?.votes, [0, 1]);
    assert.equal(host.me.host?.askers[questionId], built().people.student.name);
    assert.deepEqual([classmate.me.host, classmate.me.asked], [undefined, []]);

    const seen = () => [host, student, classmate].map(({ view, me }) => ({ view, me }));
    const before = seen();
    await restartRooms(kernel());
    assert.deepEqual(seen(), before);

    await send(host, "closePoll", { pollId });
    assert.deepEqual(classmate.view.poll?.votes, [0, 1]);
    assert.equal(await send(classmate, "vote", { pollId, option: 0 }), "poll_closed");
  });

  test("a question can be reported, and is gone from the class and its results while it's hidden", async () => {
    await using live = await startClass();
    const { classId, student, classmate } = live;
    const { courseId } = built().course;
    await send(student, "ask", { text: "Who wants to buy essays?" });
    const contentId = classmate.view.questions[0]?.questionId ?? "";
    const report = { courseId, kind: "class_question", contentId, reason: "spam" };
    assert.equal(await refusalOf("moderation.reportContent", report, "student"), "own_content");
    await call("moderation.reportContent", report, "classmate");
    const { items } = await call<{ items: Case[] }>("moderation.listCases", { courseId });
    assert.partialDeepStrictEqual(items, [
      { text: "Who wants to buy essays?", author: { personId: student.id } },
    ]);

    async function shownAfter(state: string, version: number) {
      await call("moderation.decideCase", { caseId: items[0]?.caseId ?? "", version, state });
      await kernel().rooms.settle();
      const { questions } = await call<{ questions: unknown[] }>("live-classes.getClassResults", { classId });
      return [classmate.view.questions.length, questions.length];
    }
    assert.deepEqual(await shownAfter("hidden", 1), [0, 0]);
    assert.equal(await refusalOf("moderation.reportContent", report, "classmate"), "not_found");
    assert.deepEqual(await shownAfter("open", 2), [1, 1]);
  });

  onSqlite().test("students can't do what hosts do, and can't flood the class", async () => {
    await using live = await startClass();
    const { host, student, classmate } = live;
    assert.equal(await send(student, "setStage", { slide: 2 }), "forbidden");
    assert.equal(await send(student, "remove", { personId: classmate.id, isRemoved: true }), "forbidden");
    for (const text of ["A?", "B?", "C?"]) await send(student, "ask", { text });
    assert.equal(await send(student, "ask", { text: "D?" }), "too_many_questions");
    const questionId = host.view.questions[0]?.questionId;
    assert.equal(await send(classmate, "closeQuestion", { questionId, as: "dismissed" }), "forbidden");
    assert.equal(await send(student, "closeQuestion", { questionId, as: "dismissed" }), null);
    const refusals = [];
    for (let sent = 0; sent < 42; sent++)
      refusals.push(await send(classmate, "raiseHand", { isRaised: true }));
    assert.deepEqual([refusals[0], refusals.at(-1)], [null, "rate_limited"]);
  });

  test("students only change their own shapes, when allowed, and a giant drawing changes nothing", async () => {
    await using live = await startClass();
    const { classId, host, student, classmate } = live;
    await draw(host, [line("a"), line("b")]);
    assert.equal(await draw(student, [line("c")]), "forbidden");
    await send(host, "setStage", { studentsDraw: true });
    assert.equal(await draw(student, [line("c")]), null);
    assert.equal(await draw(student, [], ["a"]), "forbidden");
    await draw(host, [line("c", "M5,5L6,6")], ["b"]);

    for (const path of [`M0,0${"l1,1".repeat(3_100)}`, "M0,0L99999999,1", 'M0,0"/><script>'])
      assert.equal(await draw(student, [line("d", path)]), "invalid_input");
    const board = await call<{ revision: number; shapesJson: string }>(
      "live-classes.getBoard",
      { classId },
      "student",
    );
    assert.deepEqual([board.revision, JSON.parse(board.shapesJson)], [3, [line("a"), line("c", "M5,5L6,6")]]);
    assert.equal(classmate.events.length, 3);

    const long = `M0,0${"l1,1".repeat(2_900)}`;
    for (let count = 0; count < 12; count++)
      assert.equal(await draw(student, [line(`s${count}`, long)]), null);
    await restartRooms(kernel());
    assert.equal(await draw(student, [line("more", long)]), "board_full");
    assert.equal(await draw(classmate, [line("more", long)]), null);
  });

  test("a removed student loses the room, the chat and the whiteboard until a host lets them back in", async () => {
    await using live = await startClass();
    const { classId, roomId, host, student } = live;
    await send(host, "remove", { personId: student.id, isRemoved: true });
    assert.equal(student.ended?.code, "removed");
    assert.equal((await connect(classId, "student")).ended?.code, "removed");
    assert.notEqual(await refusalOf("chat.postMessage", { roomId, text: "Hi" }, "student"), null);
    for (const name of [
      "live-classes.getBoard",
      "live-classes.getClassResults",
      "live-classes.downloadSlides",
    ])
      assert.equal(await refusalOf(name, { classId }, "student"), "forbidden");
    await send(host, "remove", { personId: student.id, isRemoved: false });
    await call("live-classes.getBoard", { classId }, "student");
    const again = await connect(classId, "student");
    assert.equal(again.ended, null);
    again.close();
    await call("chat.postMessage", { roomId, text: "Sorry" }, "student");
  });

  test("afterward, hosts have the attendance, and the notes name no one", async () => {
    await using live = await startClass();
    const { classId, roomId, host, student, classmate } = live;
    const { people } = built();
    await send(host, "openPoll", { question: "High | low?", options: ["High", "Low"] });
    await send(student, "vote", { pollId: host.view.poll?.pollId, option: 1 });
    await send(student, "ask", { text: "Is [this](https://evil.example) right?" });
    await call("chat.postMessage", { roomId, text: `@${people.classmate.name} look at this` }, "student");
    await call("chat.postMessage", { roomId, text: "Good point" });
    classmate.close();
    await kernel().rooms.settle();
    await built().test.clock.advance(5 * minuteMs);
    await kernel().rooms.settle();
    assert.equal(await refusalOf("live-classes.addToMaterials", { classId }), "class_is_live");
    await call("live-classes.endClass", { classId });
    await student.until(() => false);
    assert.equal(student.ended?.code, "closed");

    const { items } = await call<{ items: { personId: string; minutes: number }[] }>(
      "live-classes.listAttendance",
      { classId },
    );
    const minutes = (id: string) => items.find(({ personId }) => personId === id)?.minutes;
    assert.deepEqual([minutes(student.id), minutes(classmate.id)], [5, 1]);
    const added = await call<{ materialId: string }>("live-classes.addToMaterials", {
      classId,
      published: true,
    });
    assert.deepEqual(await call("live-classes.addToMaterials", { classId }), added);
    const { text } = await call<{ text: string }>("materials.getPage", added, "student");
    for (const part of [
      "| Low | 1 | 100% |",
      "Is \\[this\\]",
      "**Student 1:** @someone look",
      "**Instructor:** Good point",
    ])
      assert(text.includes(part), text);
    for (const { name } of Object.values(people)) assert(!text.includes(name), name);
  });

  test("slides stay with the hosts until the class starts", async () => {
    const classId = await buildClass(built());
    const uploadId = await built().test.upload(
      `person:${built().people.instructor.id}`,
      "tides.pdf",
      samplePdf(2),
    );
    await call("live-classes.uploadClassFile", { classId, uploadId });
    assert.equal(await refusalOf("live-classes.downloadSlides", { classId }, "student"), "not_found");
    assert.equal((await connect(classId, "student")).ended?.code, "closed");
    await call("live-classes.startClass", { classId });
    assert.equal(await refusalOf("live-classes.downloadSlides", { classId }, "student"), null);
    assert.equal(await refusalOf("live-classes.deleteClass", { classId }), "class_is_live");
  });

  test("a class that its hosts have left ends automatically, and is listed as past", async () => {
    const { test: school, course } = built();
    const classId = await buildClass(built());
    const startsAt = school.clock.now() + dayMs;
    const laterId = await buildClass(built(), { startsAt, endsAt: startsAt + hourMs, weeks: 2 });
    await call("live-classes.startClass", { classId });
    const stateAfter = async (ms: number) => {
      await school.clock.advance(ms);
      await kernel().settle();
      return (await call<LiveClass>("live-classes.getClass", { classId })).state;
    };
    assert.deepEqual([await stateAfter(50 * minuteMs), await stateAfter(20 * minuteMs)], ["live", "ended"]);
    const list = (input: JsonObject) =>
      call<{ items: LiveClass[]; nextCursor: string }>("live-classes.listClasses", {
        courseId: course.courseId,
        limit: 1,
        ...input,
      });
    const first = await list({});
    assert.equal(first.items[0]?.classId, laterId);
    assert.equal((await list({ cursor: first.nextCursor })).items[0]?.startsAt, startsAt + 7 * dayMs);
    assert.equal((await list({ isPast: true })).items[0]?.classId, classId);
    await call("live-classes.deleteClass", { classId });
    assert.equal(await refusalOf("live-classes.getClass", { classId }), "not_found");
  });
});
