/** What waits for each grader: their section's work, regrade requests in assignments and quizzes, and equal answers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { buildAssignment, buildGrade, buildSubmission } from "#slices/assignments/fixtures.ts";
import { deskOf, setting } from "#slices/assignments/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { sendFile } from "#slices/materials/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

const used = ["materials", "assignments", "question-bank", "quizzes", "progress", "notifications"];
const usedSlices = slices.filter(({ name }) => used.includes(name));

eachCourse("grading as a team", usedSlices, (built) => {
  const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);

  async function essayQuiz() {
    const { itemId } = await buildItem(built(), { type: "essay", text: "Why is the sky blue?" });
    const quizId = await buildQuiz(built(), [{ itemId, points: 10 }]);
    const responses = [{ text: "Scattering." }];
    const attemptId = await buildAttempt(built(), quizId, { responses });
    await buildAttempt(built(), quizId, { responses: [{ text: " Scattering.\n" }], as: "classmate" });
    const { answerId, equalAnswers } = await call("quizzes.getAnswerToGrade", { quizId, itemId });
    const reviewed = async () => (await call("quizzes.reviewAttempt", { attemptId }, "student")).questions[0];
    return { quizId, itemId, answerId, equalAnswers, reviewed };
  }
  const today = (as: Persona) => call("progress.getToday", {}, as);

  test("an assistant's To do has their own section, unless names are hidden", async () => {
    const { course, people } = built();
    const { courseId } = course;
    const { sectionId } = await call("courses.createSection", { courseId, name: "Lab A" });
    const placed = [people.assistant, people.student].map(({ id }) => ({
      personId: id,
      sectionIds: [sectionId],
    }));
    await call("courses.setSectionsOfPeople", { courseId, people: placed });
    const open = await buildAssignment(built());
    for (const assignment of [open, await setting(built(), { isAnonymous: true })])
      for (const as of ["student", "classmate"] as const) await buildSubmission(built(), assignment, { as });
    const counts = async (as: Persona) => (await today(as)).grading.map(({ toGrade }) => toGrade).sort();
    assert.deepEqual(
      [await counts("assistant"), await counts("instructor")],
      [
        [1, 2],
        [2, 2],
      ],
    );
    assert.partialDeepStrictEqual((await call("courses.listSections", { courseId }, "assistant")).items, [
      { isAssisted: true },
    ]);
  });

  test("a regrade request waits under To do, and the new grade accepts it", async () => {
    const assignment = await buildAssignment(built());
    const { submissionId } = await buildSubmission(built(), assignment);
    await buildGrade(built(), { submissionId }, { points: 6 });
    await call("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    const { regradeRequestId } = await call(
      "assignments.openRegradeRequest",
      { submissionId, reason: "See page 2." },
      "student",
    );
    assert.partialDeepStrictEqual((await today("assistant")).regradeRequests, [{ count: 1 }]);
    const { work } = await call("assignments.getSubmission", { submissionId });
    const accept = (points: number) =>
      call("assignments.gradeSubmission", {
        submissionId,
        version: work.version,
        points,
        accepts: { regradeRequestId },
      });
    await assert.rejects(accept(6), /same as before/);
    await accept(8);
    assert.partialDeepStrictEqual((await deskOf(built(), assignment).mine()).submission, {
      grade: { points: 8 },
      regradeRequests: [{ outcome: "changed" }],
    });
    assert.deepEqual((await today("assistant")).regradeRequests, []);
  });

  /** Each makes ungraded work of two students, and returns how to claim and grade it. */
  const twoToGrade = {
    async quiz() {
      const { quizId, itemId } = await essayQuiz();
      return {
        claim: (as: Persona) => call("quizzes.claimAnswer", { quizId, itemId }, as),
        grade: (answerId: string) => call("quizzes.gradeAnswer", { answerId, version: 0, points: 1 }),
      };
    },
    async assignment() {
      const assignment = await setting(built(), { isAnonymous: true });
      for (const as of ["student", "classmate"] as const) await buildSubmission(built(), assignment, { as });
      const { assignmentId } = assignment;
      return {
        claim: (as: Persona) => call("assignments.claimSubmission", { assignmentId }, as),
        grade: (submissionId: string) => buildGrade(built(), { submissionId }),
      };
    },
  };
  for (const [kind, build] of Object.entries(twoToGrade))
    test(`two graders of one ${kind} get different work, until one of them has been away for a while`, async () => {
      const { claim, grade } = await build();
      const [mine, theirs] = [await claim("instructor"), await claim("assistant")];
      assert(mine.claimedId !== null && theirs.claimedId !== null && mine.claimedId !== theirs.claimedId);
      assert.equal((await claim("instructor")).claimedId, mine.claimedId);
      await grade(mine.claimedId);
      assert.deepEqual(await claim("instructor"), { claimedId: null, withOthers: 1 });
      built().test.clock.advance(30 * minuteMs);
      assert.deepEqual(await claim("instructor"), { claimedId: theirs.claimedId, withOthers: 0 });
    });

  test("a grader who hides the names in a quiz is sent none, not even in a file's name", async () => {
    const { student } = built().people;
    const { itemId } = await buildItem(built(), { type: "file_upload", text: "Draw the sky." });
    const quizId = await buildQuiz(built(), [{ itemId }]);
    const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
    const uploadId = await sendFile(built(), student, `${student.name}.txt`, Buffer.from("Blue."));
    const { fileId } = await call("quizzes.addAnswerFile", { attemptId, position: 0, uploadId }, "student");
    const response = { fileIds: [fileId] };
    await call("quizzes.saveAnswer", { attemptId, position: 0, sequence: 1, response }, "student");
    await call("quizzes.submitAttempt", { attemptId }, "student");
    for (const hidesNames of [false, true]) {
      const sent = JSON.stringify([
        await call("quizzes.getAnswerToGrade", { quizId, itemId, hidesNames }),
        await call("quizzes.getAnswerFile", { fileId, hidesNames }),
      ]);
      for (const clue of [student.name, attemptId]) assert.equal(sent.includes(clue), !hidesNames);
    }
  });

  test("equal answers share a grade, and follow its deduction", async () => {
    const { quizId, itemId, answerId, equalAnswers, reviewed } = await essayQuiz();
    const deduction = { title: "No reason", points: 4 };
    const { deductionId } = await call("assignments.addDeduction", {
      activityId: quizId,
      partId: itemId,
      ...deduction,
    });
    await call("quizzes.gradeAnswer", { answerId, version: 0, deductionIds: [deductionId] }, "assistant");
    assert.equal(equalAnswers, 1);
    assert.deepEqual(await call("quizzes.gradeEqualAnswers", { answerId, version: 1 }), {
      graded: 1,
      left: 0,
    });
    await call("assignments.updateDeduction", { deductionId, version: 1, uses: 2, ...deduction, points: 3 });
    await built().test.kernel.settle();
    const { items } = await call("quizzes.listResults", { quizId, filter: "submitted" });
    assert.deepEqual(
      items.map(({ points }) => points),
      [7, 7],
    );
    assert.partialDeepStrictEqual(await reviewed(), { deductions: [{ title: "No reason", points: 3 }] });

    const copy = await call("activities.duplicateActivity", { activityId: quizId });
    const copied = await call("assignments.listDeductions", { activityId: copy.activityId, partId: itemId });
    assert.partialDeepStrictEqual(copied.items, [{ points: 3, isUsed: false }]);
  });

  test("a student asks once about an answer in a quiz, while there is time", async () => {
    const { answerId, reviewed } = await essayQuiz();
    const ask = (as: Persona = "student") =>
      call("quizzes.requestAnswerRegrade", { answerId, reason: "It's right." }, as);
    await assert.rejects(ask(), /no released grade/);
    await call("quizzes.gradeAnswer", { answerId, version: 0, points: 5 });
    await assert.rejects(ask("classmate"), /doesn't exist/);
    const first = (await ask()).regradeRequestId;
    await built().test.kernel.settle();
    const { items } = await call("notifications.listNotifications", {}, "assistant");
    assert(items.some(({ kind }) => kind === "answer_regrade_requested"));
    assert.match((await today("assistant")).regradeRequests[0]?.path ?? "", new RegExp(`answer=${answerId}`));
    await call("quizzes.declineAnswerRegrade", { regradeRequestId: first, version: 1, answer: "Why blue?" });
    await assert.rejects(ask(), /was answered/);
    await call("quizzes.reopenAnswerRegrade", { regradeRequestId: first, version: 2 });
    await call("quizzes.gradeAnswer", { answerId, version: 1, points: 8, accepts: await ask() });
    assert.partialDeepStrictEqual(await reviewed(), {
      result: { points: 8 },
      regradeRequests: [{ outcome: "changed" }, { outcome: "unchanged" }],
      regradeRequestUntil: null,
    });
  });

  test("if a release holds back the marks, the days for regrade requests begin when they're shown", async () => {
    const { clock } = built().test;
    const { quizId, answerId, reviewed } = await essayQuiz();
    await call("quizzes.gradeAnswer", { answerId, version: 0, points: 5 });
    const until = (await reviewed())?.regradeRequestUntil ?? assert.fail();
    await call("quizzes.updateQuiz", {
      quizId,
      version: (await call("quizzes.getQuiz", { quizId })).version,
      reviewAnswers: "on_release",
    });
    await call("quizzes.releaseResults", { quizId, holdsKeys: true });
    clock.advance(dayMs);
    await call("quizzes.releaseResults", { quizId });
    assert.equal((await reviewed())?.regradeRequestUntil, until + dayMs);
  });

  test("staff submit for a student after the closing date, and it's recorded", async () => {
    const { test: kernel, people } = built();
    const dueAt = kernel.clock.now() + 1_000;
    const assignment = await setting(built(), { dueAt, untilAt: dueAt });
    const anonymous = await setting(built(), { isAnonymous: true });
    kernel.clock.advance(60_000);
    const submit = async ({ assignmentId }: typeof assignment, receivedAt: number) =>
      call(
        "assignments.submitForStudent",
        {
          ...{ assignmentId, studentId: people.student.id, reason: "It came by email.", receivedAt },
          uploadId: await sendFile(built(), people.assistant, "essay.md", Buffer.from("Mine.")),
        },
        "assistant",
      );
    await assert.rejects(submit(assignment, dueAt + dayMs), /in the future/);
    await assert.rejects(submit(anonymous, dueAt), /graded anonymously/);
    await submit(assignment, dueAt);
    assert.partialDeepStrictEqual((await deskOf(built(), assignment).mine()).submission?.attempts, [
      {
        late: false,
        submittedBy: { personId: people.assistant.id },
        byStaff: { reason: "It came by email.", submittedAt: kernel.clock.now() },
      },
    ]);
  });
});
