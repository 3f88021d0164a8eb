/** Closed book and the rules of graded work hold for every kind of work, even in a slice that never asks for them. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import { restMsMin } from "#kernel/live/checks.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { buildSubmission } from "#slices/assignments/fixtures.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildGame, numberQuestion } from "#slices/games/fixtures.ts";
import { buildClass } from "#slices/live-classes/fixtures.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { addSamplePackage, valuesOf } from "#slices/scorm/fixtures.ts";
import { tutorRules } from "#slices/tutor/rules/tutor-rules.ts";
import { postersSlice } from "./posters-slice.ts";

const others = slices.filter(({ name }) => !["identity", "courses"].includes(name));
const settings = { pace: "homework", seconds: null };

eachCourse("graded work", [...others, postersSlice], (built) => {
  const call = <Name extends OperationName>(name: Name, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input);
  async function outcome(name: string, input: JsonObject, as: Persona = "student") {
    const result = await built().test.call(built().people[as].token, name, input);
    return "failure" in result ? result.failure.code : "ok";
  }
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });
  const inAnHour = () => built().test.clock.now() + hourMs;
  const newItem = async () => ({ itemId: (await buildItem(built(), numberQuestion(7))).itemId });
  async function join(t: TestContext, room: string, id: string, as: Persona = "student") {
    const member = await connectMember(built().test.kernel, { room, id }, built().people[as].token);
    t.after(() => member.close());
    return member;
  }
  async function duringExam(work: () => Promise<void>) {
    const quizId = await buildQuiz(built(), [await newItem()], { timeLimitMinutes: 60, attemptsMax: 1 });
    const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
    // Open sockets are checked again after a rest.
    built().test.clock.advance(restMsMin);
    await work().finally(() => call("quizzes.submitAttempt", { attemptId }, "student"));
  }
  async function hide(assignmentId: string | null) {
    const { moduleId } = await call("courses.createModule", inCourse({ title: "Later", published: false }));
    await call("materials.placeAssignment", inCourse({ assignmentId, moduleId }));
  }
  async function tutorKnows(id: string) {
    const {
      test: { kernel, clock },
      people,
      course,
    } = built();
    const asking = { actor: people.student.actor, now: clock.now(), slices: kernel.registry.slices };
    const { value } = await kernel.store.read((database) =>
      tutorRules({ ...asking, database }, course.courseId),
    );
    return value.openWork.find((work) => work.id === id);
  }
  const setPoster = (id: string, points: number, as: Persona = "instructor") =>
    outcome("posters.setPoster", inCourse({ id, title: id, points }), as);

  test("the trial slice passes nothing into an exam, gets only hints, and keeps its column from assistants", async (t) => {
    const id = "tides";
    await setPoster(id, 5);
    assert.equal(await setPoster(id, 10, "assistant"), "ok");
    assert.equal((await tutorKnows(id))?.mode, "hints");
    const [inside, outside] = [
      await join(t, "posters.poster", id),
      await join(t, "posters.poster", id, "classmate"),
    ];
    await duringExam(async () => {
      await inside.until(() => false);
      assert.equal(await outside.send("write", "Number 1 is seven"), null);
      const again = await join(t, "posters.poster", id);
      for (const code of [inside.ended?.code, again.ended?.code, await outcome("posters.getPoster", { id })])
        assert.equal(code, "closed_book");
    });
    assert.equal(await setPoster(id, 0, "assistant"), "forbidden");
    assert.equal((await join(t, "posters.poster", id)).view, "Number 1 is seven");
  });

  test("a hidden module hides the trial slice's read, room and column", async (t) => {
    const id = "surprise";
    await setPoster(id, 5);
    const lists = ["grades.getStudentGrades", "tutor.listWorkModes", "materials.listActivities"] as const;
    for (const name of lists)
      assert.match(JSON.stringify(await call(name, inCourse(), "student")), /surprise/, name);
    await hide(id);
    for (const name of lists)
      assert.doesNotMatch(JSON.stringify(await call(name, inCourse(), "student")), /surprise/, name);
    assert.equal(await outcome("posters.getPoster", { id }), "not_found");
    assert.equal((await join(t, "posters.poster", id)).ended?.code, "not_found");
    assert.equal(await tutorKnows(id), undefined);
  });

  test("during an exam, a student stays in a live class, without its questions or chat", async (t) => {
    const classId = await buildClass(built());
    await call("live-classes.startClass", { classId });
    const { chatRoomId } = await call("live-classes.getClass", { classId });
    const outside = await join(t, "live-classes.class", classId, "classmate");
    let inside = outside;
    await duringExam(async () => {
      inside = await join(t, "live-classes.class", classId);
      assert.equal((await inside.send("ask", { text: "What is number 1?" }))?.code, "closed_book");
      await outside.send("ask", { text: "It's seven" });
      assert.equal(await inside.send("raiseHand", { isRaised: true }), null);
      assert.doesNotMatch(inside.received.join(), /seven/);
      for (const name of ["live-classes.getClassResults", "live-classes.getBoard"])
        assert.equal(await outcome(name, { classId }), "closed_book");
      assert.equal((await join(t, "chat.presence", chatRoomId ?? "")).ended?.code, "closed_book");
    });
    built().test.clock.advance(restMsMin);
    await inside.until(() => inside.hasGap);
    assert.match(JSON.stringify(inside.view), /seven/);
  });

  test("an exam pauses group work and exports, but not work done alone, or the closed-book work itself", async () => {
    const { groupSetId } = await call("courses.createGroupSet", inCourse({ name: "Teams", groupCount: 1 }));
    const essay = inCourse({ title: "Essay", pointsMax: 5, published: true, dueAt: inAnHour() });
    const alone = await call("assignments.createAssignment", essay);
    const shared = await call("assignments.createAssignment", { ...essay, groupSetId });
    const open = ({ assignmentId }: typeof alone) => outcome("assignments.getMySubmission", { assignmentId });
    await duringExam(async () => {
      assert.deepEqual([await open(alone), await open(shared)], ["ok", "closed_book"]);
      assert.equal(await outcome("identity.exportPerson", {}), "closed_book");
      assert.equal(await outcome("tutor.listConversations", inCourse()), "closed_book");
    });
    await call("tutor.setWorkMode", inCourse({ workId: shared.assignmentId, mode: "closed_book" }));
    assert.deepEqual(
      [await open(shared), await outcome("chat.listRooms", inCourse())],
      ["ok", "closed_book"],
    );
    await duringExam(async () => assert.equal(await open(shared), "closed_book"));
    built().test.clock.advance(hourMs + 1);
  });

  test("graders are told when the gradebook overrides their grade, unless the work is anonymous", async () => {
    const { test: school, people } = built();
    const studentId = people.student.id;
    async function essay(isAnonymous: boolean) {
      const input = inCourse({
        title: "Essay",
        pointsMax: 5,
        published: true,
        dueAt: inAnHour(),
        isAnonymous,
      });
      const assignment = await call("assignments.createAssignment", input);
      const { submissionId } = await buildSubmission(built(), assignment);
      return [assignment.assignmentId, "assignments.getSubmission", { submissionId }, !isAnonymous] as const;
    }
    const item = await newItem();
    const quizId = await buildQuiz(built(), [item]);
    await buildAttempt(built(), quizId);
    const { examId } = await buildPaperExam(school, people.instructor.token, inCourse());
    const { answerId } = await buildPaper(school, examId, studentId);
    for (const [columnId, name, input, isTold] of [
      await essay(false),
      await essay(true),
      [quizId, "quizzes.getAnswerToGrade", { quizId, ...item }, true],
      [examId, "paper-exams.getPaperAnswer", { answerId }, true],
    ] as const)
      for (const [at, points] of [0, null].entries()) {
        const cells = [{ columnId, studentId, version: at + 1, points, excused: false }];
        await call("grades.setGradeCells", inCourse({ cells }));
        assert.equal((await call(name, input)).isOverridden, isTold && points !== null, name);
        if (name !== "assignments.getSubmission") continue;
        const list = await call("assignments.listSubmissions", { assignmentId: columnId, filter: "work" });
        assert.partialDeepStrictEqual(list.items, [{ isOverridden: isTold && points !== null }]);
      }
  });

  test("the list of submissions shows an override for a member who didn't submit the group's work", async () => {
    const { student, classmate } = built().people;
    const { groupSetId } = await call("courses.createGroupSet", inCourse({ name: "Pairs", groupCount: 1 }));
    const [group] = (await call("courses.listGroups", { groupSetId })).items;
    for (const { id: personId } of [student, classmate])
      await call("courses.setGroupOfPerson", { groupSetId, groupId: group?.groupId ?? null, personId });
    const input = inCourse({ title: "Poster", pointsMax: 10, published: true, groupSetId });
    const assignment = await call("assignments.createAssignment", input);
    const { assignmentId } = assignment;
    await buildSubmission(built(), assignment);
    const cell = { columnId: assignmentId, studentId: classmate.id, version: 1, points: 4, excused: false };
    await call("grades.setGradeCells", inCourse({ cells: [cell] }));
    const { items } = await call("assignments.listSubmissions", { assignmentId, filter: "work" });
    assert.partialDeepStrictEqual(items, [{ studentId: student.id, isOverridden: true }]);
  });

  test("a graded discussion is hidden with its assignment, and refuses a reply that it can't submit", async () => {
    const cases = [
      [null, "not_found"],
      [{ published: false }, "not_found"],
      [{ availableFrom: inAnHour() }, "not_found"],
      [{ acceptsText: false, filesMax: 1 }, "not_open"],
      [{ attemptsMax: 1 }, "attempts_exhausted"],
    ] as const;
    for (const [change, code] of cases) {
      const topic = inCourse({ title: "Week 9", body: "Discuss.", grading: { pointsMax: 5 } });
      const { threadId, assignmentId } = await call("forum.startDiscussion", topic);
      if (change === null) await hide(assignmentId);
      else await call("assignments.updateAssignment", { assignmentId, version: 1, ...change });
      await outcome("forum.replyToThread", { threadId, body: "First." });
      assert.equal(await outcome("forum.replyToThread", { threadId, body: "Second." }), code);
      const { items } = await call("forum.listThreads", {}, "student");
      assert.equal(
        items.some((each) => each.threadId === threadId),
        code !== "not_found",
      );
    }
  });

  test("a graded discussion follows its edited task, submits files, and posts a late reply only on request", async () => {
    const { test: school, people } = built();
    const topic = inCourse({
      title: "Week 2",
      body: "To follow",
      grading: { pointsMax: 5, dueAt: inAnHour() },
    });
    const { threadId, assignmentId } = await call("forum.startDiscussion", topic);
    await call("forum.editThread", { threadId, version: 1, body: "Explain xylem." });
    assert.match((await tutorKnows(assignmentId ?? ""))?.text ?? "", /automatically\.\s+Explain xylem\.$/);
    const uploadId = await school.upload(
      `person:${people.student.id}`,
      "essay.txt",
      new TextEncoder().encode("Tubes."),
    );
    const { attachmentId } = await call("forum.addAttachment", inCourse({ uploadId }), "student");
    await call(
      "forum.replyToThread",
      { threadId, body: "See file.", attachmentIds: [attachmentId] },
      "student",
    );
    school.clock.advance(2 * hourMs);
    const late = { threadId, body: "Thanks!" };
    assert.equal(await outcome("forum.replyToThread", late), "closed");
    assert.equal(await outcome("forum.replyToThread", { ...late, skipsSubmission: true }), "ok");
    const submitted = JSON.stringify(await call("assignments.getMySubmission", { assignmentId }, "student"));
    assert.match(submitted, /essay\.txt/);
    assert.doesNotMatch(submitted, /Thanks|"late":true/);
  });

  test("the tutor recognizes a task in the file of an assignment or a graded discussion", async () => {
    const { test: school, people } = built();
    const upload = (task: string) =>
      school.upload(`person:${people.instructor.id}`, "sheet.txt", Buffer.from(task));
    const ask = async (question: string) =>
      JSON.stringify(await call("tutor.askLlm", inCourse({ question }), "student"));
    const [first, second] = [
      "Which tissue carries water up from the roots?",
      "Why do glaciers carve deep valleys?",
    ];
    const { assignmentId } = await call(
      "assignments.createAssignment",
      inCourse({ title: "Sheet", pointsMax: 5, published: true }),
    );
    assert(!(await ask(first)).includes(assignmentId));
    await call("assignments.addAssignmentAttachment", { assignmentId, uploadId: await upload(first) });
    assert((await ask(first)).includes(assignmentId));
    const { attachmentId } = await call("forum.addAttachment", inCourse({ uploadId: await upload(second) }));
    const topic = {
      title: "Week 4",
      body: "See the file.",
      attachmentIds: [attachmentId],
      grading: { pointsMax: 5 },
    };
    const discussion = await call("forum.startDiscussion", inCourse(topic));
    assert((await ask(second)).includes(String(discussion.assignmentId)));
  });

  test("an assistant can't hide started work, or change its weight in the gradebook", async () => {
    const quizId = await buildQuiz(built(), [await newItem()]);
    const { moduleId } = await call("courses.createModule", inCourse({ title: "Draft", published: false }));
    const change = (name: string, input: JsonObject) => outcome(name, inCourse(input), "assistant");
    const setColumn = (input: JsonObject) =>
      change("grades.updateGradeColumn", { columnId: quizId, ...input });
    for (const counts of [false, true]) assert.equal(await setColumn({ counts }), "ok");
    await buildAttempt(built(), quizId);
    assert.equal(await change("materials.placeAssignment", { assignmentId: quizId, moduleId }), "forbidden");
    assert.deepEqual(
      [await setColumn({ counts: false }), await setColumn({ posted: false })],
      ["forbidden", "forbidden"],
    );
    const scheme = {
      version: 1,
      missing: "ignored",
      showsTotal: true,
      letters: [],
      categories: [{ title: "Labs", weight: 100 }],
    };
    const weighted = { ...scheme, method: "weighted", missing: "zero" };
    assert.equal(await change("grades.updateGradingScheme", weighted), "forbidden");
    assert.equal(await change("grades.updateGradingScheme", { ...scheme, method: "points" }), "forbidden");
    const harmless = { ...scheme, method: "points", missing: "zero" };
    assert.equal(await change("grades.updateGradingScheme", harmless), "ok");
  });

  test("an assistant can't change a manual column with grades, or release a grade by overriding it", async () => {
    const change = (name: string, input: JsonObject) => outcome(name, inCourse(input), "assistant");
    const cell = { studentId: built().people.student.id, version: 1, points: 1, excused: false };
    const enter = (columnId: string) => change("grades.setGradeCells", { cells: [{ ...cell, columnId }] });
    const { columnId } = await call(
      "grades.addGradeColumn",
      inCourse({ title: "Oral", pointsMax: 5, posted: false }),
    );
    assert.equal(await change("grades.updateGradeColumn", { columnId, pointsMax: 10 }), "ok");
    assert.equal(await enter(columnId), "ok");
    for (const input of [{ pointsMax: 5 }, { counts: false }, { posted: true }])
      assert.equal(await change("grades.updateGradeColumn", { columnId, ...input }), "forbidden");
    const quizId = await buildQuiz(built(), [await newItem()], {
      title: "Finals",
      reviewGrade: "on_release",
    });
    await buildAttempt(built(), quizId);
    assert.equal(await enter(quizId), "forbidden");
    const { test: school, people } = built();
    const file = Buffer.from(`Email,Finals\n${people.classmate.email},1`);
    const uploadId = await school.upload(`person:${people.assistant.id}`, "grades.csv", file);
    const { importId } = await call("grades.uploadGradeImport", inCourse({ uploadId }), "assistant");
    await school.kernel.settle();
    await call("grades.applyGradeImport", { importId }, "assistant");
    await school.kernel.settle();
    assert.match(
      JSON.stringify(await call("grades.listGradeImportCells", { importId })),
      /only an instructor/,
    );
    await call("quizzes.releaseResults", { quizId, released: true });
    assert.equal(await enter(quizId), "ok");
  });

  test("an assistant can't shorten started work, or end closed book before anyone has submitted", async () => {
    const dueAt = inAnHour();
    const topic = inCourse({ title: "Week 3", body: "Discuss.", grading: { pointsMax: 5, dueAt } });
    const { threadId, assignmentId } = await call("forum.startDiscussion", topic);
    const change = (input: JsonObject) =>
      outcome("assignments.updateAssignment", { assignmentId, version: 1, ...input }, "assistant");
    const shorter = [{ dueAt: dueAt - 2 * hourMs }, { availableFrom: dueAt - 1 }, { untilAt: dueAt + 1 }];
    await call("tutor.setWorkMode", inCourse({ workId: assignmentId, mode: "closed_book" }));
    for (const input of [...shorter, { published: false }]) assert.equal(await change(input), "forbidden");
    await call("tutor.setWorkMode", inCourse({ workId: assignmentId, mode: "hints" }));
    await call("forum.replyToThread", { threadId, body: "First." }, "student");
    for (const input of shorter) assert.equal(await change(input), "forbidden");
    assert.equal(await change({ dueAt: dueAt + hourMs }), "ok");
  });

  test("a draft only hides the answers of practice that was created after it, until it's published", async () => {
    const slots = [await newItem()];
    const practice = async () =>
      buildAttempt(
        built(),
        await buildQuiz(built(), slots, { isGraded: false, reviewSolutions: "after_submit" }),
      );
    const showsKey = async (attemptId: string) =>
      (await call("quizzes.reviewAttempt", { attemptId }, "student")).showsSolutions;
    const older = await practice();
    const quizId = await buildQuiz(built(), slots, { published: false });
    assert.deepEqual([await showsKey(older), await showsKey(await practice())], [true, false]);
    await call("quizzes.updateQuiz", { quizId, version: 1, published: true });
    assert.equal(await showsKey(older), false);
  });

  test("a practice quiz doesn't start while graded work with its question is open", async () => {
    const slots = [await newItem()];
    const quizId = await buildQuiz(built(), slots, { isGraded: false });
    const graded = await buildQuiz(built(), slots, { attemptsMax: 1 });
    const attemptId = await buildAttempt(built(), graded, { isOpen: true });
    assert.equal(await outcome("quizzes.startAttempt", { quizId }), "exam_in_progress");
    await call("quizzes.submitAttempt", { attemptId }, "student");
    assert.equal(await outcome("quizzes.startAttempt", { quizId }), "ok");
  });

  test("a game pauses for a retake, a make-up or a pool that no one confirmed it for", async () => {
    const { clock } = built().test;
    async function pausesAfter(itemId: string, change: () => Promise<unknown>) {
      const { gameId } = await call("games.createGame", inCourse({ itemIds: [itemId], settings }));
      clock.advance(1);
      await change();
      assert.equal(await outcome("games.getHomework", { gameId }), "exam_in_progress");
    }
    const retaken = await newItem();
    await pausesAfter(retaken.itemId, async () =>
      buildAttempt(built(), await buildQuiz(built(), [retaken], { attemptsMax: null })),
    );

    const missed = await newItem();
    const quizId = await buildQuiz(built(), [missed], { closesAt: inAnHour() });
    clock.advance(hourMs + afterClosingMs);
    const makeUp = inCourse({
      activityId: quizId,
      studentId: built().people.student.id,
      closesAt: inAnHour(),
    });
    await pausesAfter(missed.itemId, () => call("activities.setExtension", makeUp));

    const [drawn, tagged] = [await newItem(), await newItem()];
    const tag = (itemId: string) =>
      call("question-bank.organizeItems", inCourse({ itemIds: [itemId], addTags: ["final"] }));
    await tag(drawn.itemId);
    await buildQuiz(built(), [{ draw: { count: 1, pool: { tags: ["final"] } } }]);
    await pausesAfter(tagged.itemId, () => tag(tagged.itemId));
  });

  test("guests and the student leave a running game during an attempt with its questions", async (t) => {
    const { kernel, clock } = built().test;
    const { gameId, code, itemIds } = await buildGame(built(), {}, [numberQuestion(7)]);
    const host = await join(t, "games.game", gameId, "instructor");
    const guest = await connectMember(kernel, { room: "games.game", code: code ?? "" });
    t.after(() => guest.close());
    const student = await join(t, "games.game", gameId);
    await guest.send("join", { name: "Gus" });
    assert.equal(await host.send("next", { phase: "lobby", number: 0 }), null);
    clock.advance(1);
    const quizId = await buildQuiz(
      built(),
      itemIds.map((itemId) => ({ itemId })),
      { attemptsMax: 2 },
    );
    const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
    clock.advance(restMsMin);
    for (const member of [guest, student]) {
      await member.until(() => false);
      assert.equal(member.ended?.code, "forbidden");
    }
    await call("quizzes.submitAttempt", { attemptId }, "student");
    assert.equal(await (await join(t, "games.game", gameId)).send("join", { name: "Sam" }), null);
  });

  test("a graded game gets hints, and no practice or review shows its keys until it's over", async () => {
    const { gameId, itemIds } = await buildGame(built(), { settings, closesAt: inAnHour() }, [
      numberQuestion(7),
    ]);
    await call("games.startHomework", { gameId, name: "Sam" }, "classmate");
    await call("games.answerHomework", { gameId, number: 1, answer: { text: "0" } }, "classmate");
    const attemptId = await buildAttempt(
      built(),
      await buildQuiz(
        built(),
        itemIds.map((itemId) => ({ itemId })),
        { isGraded: false, reviewSolutions: "after_submit" },
      ),
    );
    const showsKey = async () =>
      /all along/.test(JSON.stringify(await call("quizzes.reviewAttempt", { attemptId }, "student")));
    built().test.clock.advance(hourMs);
    const graded = await call(
      "games.createGame",
      inCourse({ itemIds, settings, isGraded: true, closesAt: inAnHour() }),
    );
    assert.partialDeepStrictEqual(await tutorKnows(graded.gameId), {
      mode: "hints",
      text: "Guess the number.",
    });
    assert.deepEqual(
      [await outcome("games.practiceMissed", { gameId }), await showsKey()],
      ["forbidden", false],
    );
    await call("games.startHomework", { gameId: graded.gameId, name: "Sam" }, "student");
    built().test.clock.advance(hourMs);
    assert.deepEqual([await outcome("games.practiceMissed", { gameId }), await showsKey()], ["ok", true]);
    assert.equal(
      await outcome(
        "games.updateGame",
        { gameId: graded.gameId, version: 1, closesAt: inAnHour() },
        "assistant",
      ),
      "forbidden",
    );
  });

  test("a game from a draft exam warns both times, and pauses once the exam is published", async () => {
    const quizId = await buildQuiz(built(), [await newItem()], { published: false, timeLimitMinutes: 60 });
    const game = inCourse({ quizId, settings, title: "Warm-up" });
    assert.equal(await outcome("games.createGame", game, "instructor"), "reveals_exam");
    assert.equal(await outcome("games.createGame", { ...game, revealsExam: true }, "assistant"), "forbidden");
    const { gameId } = await call("games.createGame", { ...game, revealsExam: true });
    assert.equal(await outcome("games.getHomework", { gameId }), "ok");
    built().test.clock.advance(1);
    assert.match(
      (await call("quizzes.updateQuiz", { quizId, version: 1, published: true })).warnings.join(),
      /Warm-up/,
    );
    assert.equal(await outcome("games.getHomework", { gameId }), "exam_in_progress");
  });

  test("a SCORM package gets hints, and an assistant can't remove its scores", async () => {
    const packageId = await addSamplePackage(built().test.kernel, {
      ...inCourse(),
      title: "Safety",
      isPublished: true,
      number: 1,
    });
    assert.equal((await tutorKnows(packageId))?.mode, "hints");
    await call(
      "scorm.saveScormAttempt",
      { packageId, values: valuesOf({ "core.score.raw": "20" }) },
      "student",
    );
    const change = { packageId, version: 1, pointsMax: 0 };
    assert.equal(await outcome("scorm.updateScormPackage", change, "assistant"), "forbidden");
    const uncounted = { packageId, version: 1, isGraded: false };
    assert.equal(await outcome("scorm.updateScormPackage", uncounted, "assistant"), "forbidden");
    await call("scorm.updateScormPackage", uncounted);
    assert.equal(
      await outcome("scorm.updateScormPackage", { ...change, version: 2 }, "assistant"),
      "forbidden",
    );
    const fate = async () =>
      (await call("grades.getStudentGrades", inCourse(), "student")).cells.find(
        ({ columnId }) => columnId === packageId,
      )?.fate;
    await call("grades.updateGradeColumn", inCourse({ columnId: packageId, posted: true }));
    assert.equal(await fate(), "left_out");
    await call("scorm.updateScormPackage", { packageId, version: 2, isGraded: true });
    assert.notEqual(await fate(), "left_out");
  });
});
