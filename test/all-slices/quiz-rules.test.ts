/** Rules about quizzes and assignments that must hold on every path: regrades, hidden modules, exams and extra time. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { chatOf } from "#slices/chat/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

const planet = { type: "short_text", text: "Which planet is red?", answers: [{ text: "Mars" }] };
const others = slices.filter(({ name }) => !["identity", "courses"].includes(name));

eachCourse("rules of quizzes", others, (built) => {
  const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
  async function outcome(name: OperationName, input: JsonObject, as: Persona = "student") {
    const result = await built().test.call(built().people[as].token, name, input);
    return "failure" in result ? result.failure.code : "ok";
  }
  const settle = () => built().test.kernel.settle();
  const now = () => built().test.clock.now();
  const inCourse = () => ({ courseId: built().course.courseId });
  const newQuiz = async (settings: JsonObject = {}) =>
    buildQuiz(built(), [{ itemId: (await buildItem(built(), planet)).itemId }], settings);

  test("a corrected key keeps what students answered, and reaches an open attempt", async () => {
    const options = [
      { id: "a", text: "5", credit: 1 },
      { id: "b", text: "4" },
    ];
    const { itemId, content } = await buildItem(built(), {
      type: "single_choice",
      text: "Waht is 2 + 2?",
      options,
    });
    const quizId = await buildQuiz(built(), [{ itemId }]);
    const [five = "", four = ""] = content.options.map(({ id }) => id);
    const submitted = await buildAttempt(built(), quizId, { responses: [{ optionIds: [four] }] });
    const attemptId = await buildAttempt(built(), quizId, {
      as: "classmate",
      responses: [{ optionIds: [five] }],
      isOpen: true,
    });
    const retyped = [
      { id: five, text: "4", credit: 1 },
      { id: four, text: "5" },
    ];
    await call("question-bank.updateItem", {
      itemId,
      version: 1,
      content: { ...content, text: "What is 2 + 2?", options: retyped },
    });
    const counted = async () =>
      (await call("quizzes.getQuizStatistics", { quizId })).items[0]?.choices.map(
        ({ text, count }) => `${text}: ${count}`,
      );
    await settle();
    await call(
      "quizzes.saveAnswer",
      { attemptId, position: 0, sequence: 2, response: { optionIds: [four] } },
      "classmate",
    );
    await call("quizzes.submitAttempt", { attemptId }, "classmate");
    for (const id of [submitted, attemptId]) {
      const { points, questions } = await call("quizzes.reviewAttempt", { attemptId: id });
      const [question] = questions;
      assert.deepEqual([points, question?.item.options.find((each) => each.id === four)?.text], [1, "4"]);
      assert.deepEqual(question?.result?.solution?.response.optionIds, [four]);
    }
    assert.deepEqual(await counted(), ["4: 2", "5: 0"]);
    assert.equal((await call("quizzes.exportResults", { quizId })).text.match(/,4,1\r?\n/g)?.length, 2);
    assert.equal((await call("quizzes.listAskedItems", { quizId })).items[0]?.isEdited, false);
  });

  test("a corrected key regrades every quiz after one preview, unless the question was reworded", async () => {
    const content = { ...planet, type: "short_text" as const, answers: [{ text: "Venus" }] };
    const { itemId } = await buildItem(built(), content);
    const quizIds = [await buildQuiz(built(), [{ itemId }]), await buildQuiz(built(), [{ itemId }])];
    for (const quizId of quizIds) await buildAttempt(built(), quizId, { responses: [{ text: "Mars" }] });
    async function points() {
      await settle();
      const { cells } = await call("grades.getStudentGrades", inCourse(), "student");
      return quizIds.map((id) => cells.find(({ columnId }) => columnId === id)?.points);
    }
    const corrected = { itemId, version: 1, content: { ...content, answers: planet.answers } };
    const asking = { ...corrected, seenGradeChanges: "none" };
    assert.equal(await outcome("question-bank.updateItem", asking, "instructor"), "grades_would_change");
    assert.deepEqual(await points(), [0, 0]);
    assert.partialDeepStrictEqual(await call("question-bank.updateItem", corrected), {
      gradeChanges: { gradeCount: 2 },
    });
    assert.deepEqual(await points(), [1, 1]);

    const reworded = { ...content, text: "Which planet is hottest?" };
    await call("question-bank.updateItem", { itemId, version: 2, content: reworded });
    const [quizId = ""] = quizIds;
    const regrade = { quizId, itemId, action: "current_key" } as const;
    await call("quizzes.regradeItem", { ...regrade, itemVersion: 3 });
    assert.deepEqual(await points(), [1, 1]);
    assert.partialDeepStrictEqual(await call("quizzes.previewRegrade", regrade), { lowered: 0, reworded: 1 });
    assert.equal((await call("quizzes.listAskedItems", { quizId })).items[0]?.isEdited, true);
    const { findings } = await call("grades.checkFinalGrades", inCourse());
    assert(findings.some(({ kind, path }) => kind === "not_regraded" && path.endsWith(`${quizId}/grading`)));
    await call("quizzes.regradeItem", { ...regrade, itemVersion: 3, asksTheSame: true });
    assert.deepEqual(await points(), [0, 1]);
  });

  onSqlite().test("by default, a graded quiz shows each answer's points once it has closed", async () => {
    async function take(isGraded: boolean) {
      const { itemId } = await buildItem(built(), planet);
      const quiz = { title: "Planets", isGraded, published: true, closesAt: now() + dayMs };
      const { quizId } = await call("quizzes.createQuiz", {
        ...inCourse(),
        ...quiz,
        parts: [{ slots: [{ itemId }] }],
      });
      const attemptId = await buildAttempt(built(), quizId, { responses: [{ text: "Mars" }] });
      return async () => {
        const { points, questions } = await call("quizzes.reviewAttempt", { attemptId }, "student");
        return [points, questions.length];
      };
    }
    const [graded, practice] = [await take(true), await take(false)];
    assert.deepEqual(await graded(), [1, 0]);
    assert.deepEqual(await practice(), [1, 1]);
    built().test.clock.advance(dayMs + 2 * minuteMs);
    assert.deepEqual(await graded(), [1, 1]);
  });

  onSqlite().test("saving and publishing warn if selecting every option earns full points", async () => {
    const pickTwo = (credit: number) => ({
      type: "multiple_choice" as const,
      text: "Pick two",
      options: [0.5, 0.5, credit, 0].map((each, at) => ({ id: `o${at}`, text: `${at}`, credit: each })),
    });
    const { itemId, warnings } = await call("question-bank.createItem", {
      ...inCourse(),
      content: pickTwo(0),
      tags: ["boxes"],
    });
    assert.match(warnings.join(), /every option earns full points/);
    for (const slot of [{ itemId }, { draw: { pool: { tags: ["boxes"] }, count: 1 } }]) {
      const quiz = await call("quizzes.createQuiz", {
        ...inCourse(),
        title: "Boxes",
        published: true,
        parts: [{ slots: [slot] }],
      });
      assert.match(quiz.warnings.join(), /“Pick two”: Selecting every option/);
    }
    assert.deepEqual(
      (await call("question-bank.updateItem", { itemId, version: 1, content: pickTwo(-0.5) })).warnings,
      [],
    );
  });

  test("a module hides its work from students, and changes no grade that was given", async () => {
    const { courseId } = inCourse();
    const taken = await newQuiz();
    const attemptId = await buildAttempt(built(), taken, { responses: [{ text: "Mars" }] });
    const quizId = await newQuiz();
    const { assignmentId } = await call("assignments.createAssignment", {
      courseId,
      title: "Essay",
      pointsMax: 5,
      published: true,
      acceptsText: true,
    });
    const { headingId } = await call("courses.createHeading", { courseId, title: "Part 2", published: true });
    const { moduleId } = await call("courses.createModule", {
      courseId,
      headingId,
      title: "Week 9",
      published: false,
    });
    await settle();
    for (const id of [taken, quizId, assignmentId])
      await call("materials.placeAssignment", { courseId, assignmentId: id, moduleId });
    async function assertHidden() {
      assert.equal(await outcome("quizzes.startAttempt", { quizId }), "not_found");
      assert.equal(await outcome("quizzes.reviewAttempt", { attemptId }), "not_found");
      assert.equal(
        await outcome("assignments.saveDraft", { assignmentId, version: 0, text: "Hello" }),
        "not_found",
      );
      const { cells } = await call("grades.getStudentGrades", { courseId }, "student");
      const points = (id: string) => cells.find(({ columnId }) => columnId === id)?.points;
      assert.deepEqual([taken, quizId, assignmentId].map(points), [1, undefined, undefined]);
    }
    await assertHidden();
    await call("courses.updateModule", { moduleId, version: 1, published: true });
    assert.equal(await outcome("assignments.getAssignment", { assignmentId }), "ok");
    assert.equal(await outcome("quizzes.getQuiz", { quizId }), "ok");
    await call("courses.updateHeading", { headingId, version: 1, published: false });
    await assertHidden();
    await call("courses.updateHeading", { headingId, version: 2, published: true });
    await call("courses.removeModule", { moduleId });
    await assertHidden();

    // Taking it out of the module would show it, so that has to be asked for.
    for (const to of [{ placed: false }, {}, { moduleId: null }])
      await assert.rejects(call("materials.placeAssignment", { courseId, assignmentId: quizId, ...to }), {
        code: "would_show_to_students",
      });
    await assertHidden();
    await call("materials.placeAssignment", { courseId, assignmentId, showToStudents: true });
    assert.equal(await outcome("assignments.getAssignment", { assignmentId }), "ok");
  });

  test("an exam pauses the tutor and search until no attempt is left, and chat only during one", async () => {
    const isClosed = async () => {
      const { closed } = await call("tutor.getTutorStatus", inCourse(), "student");
      assert.equal(await outcome("search.search", { ...inCourse(), text: "red" }), closed?.code ?? "ok");
      return closed !== null;
    };
    const quizId = await newQuiz({ timeLimitMinutes: 60, attemptsMax: 2 });
    assert.equal(await isClosed(), false);
    await buildAttempt(built(), quizId);
    assert.deepEqual([await isClosed(), await outcome("chat.listRooms", inCourse())], [true, "ok"]);
    const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
    assert.deepEqual([await isClosed(), await outcome("chat.listRooms", inCourse())], [true, "closed_book"]);
    await call("quizzes.submitAttempt", { attemptId }, "student");
    assert.equal(await isClosed(), false);
    // Nothing would ever end it.
    await buildAttempt(built(), await newQuiz({ timeLimitMinutes: 60, attemptsMax: null }));
    assert.equal(await isClosed(), false);
  });

  test("an exam closes chat and the forum for the student, except for private questions", async () => {
    const chat = chatOf(built());
    const roomId = await chat.createRoom();
    const directId = await chat.openRoom("student", { personId: built().people.instructor.id });
    const question = { ...inCourse(), title: "Question 1", body: "Is it Mars?" };
    const mention = `[@Ada](#person=${built().people.student.id})`;
    const hint = { ...inCourse(), title: "The answer is Mars", body: mention, visibility: "class" } as const;
    const shared = await call("forum.createThread", hint, "classmate");
    const listener = await chat.listen("student", roomId);
    const quizId = await newQuiz({ timeLimitMinutes: 60, attemptsMax: 1 });
    const attemptId = await buildAttempt(built(), quizId, { isOpen: true });

    await chat.post("classmate", roomId, "It's Mars");
    assert.equal((await listener.until("refused"))[0]?.code, "closed_book");
    assert.deepEqual(await listener.messages(0), []);
    listener.close();
    const { threadId } = await call("forum.createThread", question, "student");
    await call("forum.replyToThread", { threadId, body: "I can't tell you." });
    await call("forum.followUpThread", { threadId, body: "Is there a typo?" }, "student");
    const listed = await call("forum.listThreads", {}, "student");
    assert.deepEqual(
      listed.items.map((each) => each.threadId),
      [threadId],
    );
    const ways: [OperationName, JsonObject][] = [
      ["chat.listRooms", inCourse()],
      ["chat.listMessages", { roomId }],
      ["chat.listMessages", { roomId: directId }],
      ["chat.postMessage", { roomId, text: "Hello" }],
      ["forum.getThread", { threadId: shared.threadId }],
      ["forum.replyToThread", { threadId: shared.threadId, body: "Yes." }],
      ["forum.createThread", { ...question, visibility: "class" }],
      ["forum.setThreadVisibility", { threadId, visibility: "class" }],
      ["forum.startDiscussion", question],
    ];
    for (const [name, input] of ways) assert.equal(await outcome(name, input), "closed_book", name);
    async function notifiedTitles() {
      await settle();
      const { items } = await call("notifications.listNotifications", {}, "student");
      return [shared.threadId, threadId].map((id) => items.find(({ subjectId }) => subjectId === id)?.title);
    }
    assert.deepEqual(await notifiedTitles(), [null, question.title]);
    await call("quizzes.submitAttempt", { attemptId }, "student");
    assert.deepEqual(await notifiedTitles(), [hint.title, question.title]);
    for (const [name, input] of ways) assert.equal(await outcome(name, input), "ok", name);
  });

  onSqlite().test(
    "a password can't be tested before a quiz opens, or with an attempt that is over",
    async () => {
      const early = await newQuiz({ password: "4711", opensAt: now() + dayMs });
      const quizId = await newQuiz({ password: "4711" });
      const { attemptId } = await call("quizzes.startAttempt", { quizId, password: "4711" }, "student");
      await call("quizzes.submitAttempt", { attemptId }, "student");
      for (let guess = 1_000; guess < 1_012; guess++) {
        const password = String(guess);
        assert.equal(await outcome("quizzes.startAttempt", { quizId: early, password }), "quiz_not_open");
        assert.equal(await outcome("quizzes.startAttempt", { quizId, password }), "no_attempts_left");
        assert.equal(await outcome("quizzes.resumeAttempt", { attemptId, password }), "attempt_submitted");
      }
    },
  );

  test("extra time has an effect, or says that it has none", async () => {
    const student = { ...inCourse(), studentId: built().people.student.id };
    const opensAt = now();
    const exam = await newQuiz({ opensAt, closesAt: opensAt + 60 * minuteMs });
    assert.deepEqual(
      (await call("activities.setExtension", { ...student, activityId: exam, timeFactor: 1.5 })).warnings,
      [],
    );
    assert.equal(
      (await call("quizzes.getQuiz", { quizId: exam }, "student")).rules.closesAt,
      opensAt + 90 * minuteMs,
    );
    await buildAttempt(built(), exam);
    assert.match(
      (
        await call("activities.setExtension", { ...student, activityId: exam, timeFactor: 2 })
      ).warnings.join(),
      /no attempts left/,
    );

    const quizId = await newQuiz({ attemptsMax: null });
    for (const extra of [{ timeFactor: 1.5 }, { extraMinutes: 10 }, { extraAttempts: 1 }])
      await assert.rejects(
        call("activities.setExtension", { ...student, activityId: quizId, ...extra }),
        /no effect/,
      );
    await assert.rejects(call("quizzes.addTime", { quizId, minutes: 10 }), /no effect/);
    const { extensionId, warnings } = await call("activities.setExtension", {
      ...student,
      timeFactor: 1.5,
    });
    assert.match(warnings.join(), /no effect on quizzes without a time limit/);
    await call("activities.removeExtension", { extensionId });
  });

  test("a merge leaves one attempt open, and archiving the course submits it", async () => {
    const { people, test: kernel } = built();
    const quizId = await newQuiz();
    for (const as of ["student", "classmate"] as const)
      await buildAttempt(built(), quizId, { as, responses: [{ text: "Mars" }], isOpen: true });
    const merge = { fromId: people.classmate.id, intoId: people.student.id };
    const { conflicts, from } = await call("identity.previewMerge", merge, "admin");
    assert(conflicts.some(({ code }) => code === "two_open_attempts"));
    await call("identity.mergePeople", { ...merge, confirmName: from.name }, "admin");
    await settle();
    const points = async () =>
      (await call("quizzes.getMyAttempts", { quizId }, "student")).attempts.map((each) => each.points);
    assert.deepEqual(await points(), [1, null]);
    await call("courses.archiveCourse", inCourse());
    kernel.clock.advance(2_000);
    await settle();
    assert.deepEqual(await points(), [1, 1]);
  });
});
