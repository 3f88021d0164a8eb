/** Grading, matching and returning papers. `src/app/journeys/paper-scans.test.ts` prints and scans them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { startOfToday } from "#base/time.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPaper } from "./fixtures.ts";

import { examCalls } from "./testing.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("paper exams", used, (built) => {
  const { courseId, idOf, send, settle, build, pointsOf, refusedWith } = examCalls(built);

  test("scanned papers count in To do, even in a draft and before they have names", async () => {
    const { test: school, people } = built();
    const { examId } = await build({ hidesNames: true });
    await school.must(people.instructor.token, "activities.updateActivity", {
      activityId: examId,
      published: false,
    });
    const { paperId, answerId } = await buildPaper(school, examId, null);
    await buildPaper(school, examId, idOf("classmate"));
    async function waiting(who: Persona) {
      const { token } = people[who];
      const today = await school.must<OutputOf<"progress.getToday">>(token, "progress.getToday", {});
      const { counts } = await school.must<OutputOf<"activities.getActivity">>(
        token,
        "activities.getActivity",
        { activityId: examId },
      );
      const listed = today.grading.find(({ assignmentId }) => assignmentId === examId);
      return [listed?.toGrade, listed?.toRelease, counts?.toGrade, counts?.toRelease];
    }
    assert.deepEqual(await waiting("assistant"), [2, 0, 2, 0]);
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, points: 7 });
    await send("instructor", "matchPapers", { examId, matches: [{ paperId, studentId: idOf("student") }] });
    assert.deepEqual(await waiting("instructor"), [1, 1, 1, 1]);
  });

  test("an exam's date is never missed, takes no late work, and doesn't show its questions", async () => {
    const { test: school, people } = built();
    const dueAt = school.clock.now() + 60_000;
    const { examId: activityId } = await build({ dueAt });
    const seen = () =>
      school.must<OutputOf<"activities.getActivity">>(people.student.token, "activities.getActivity", {
        activityId,
      });
    assert.partialDeepStrictEqual(await seen(), {
      dueAt,
      mine: { state: "to_do" },
      can: { acceptLateWork: false, extension: [] },
    });
    await school.must(people.instructor.token, "activities.updateActivity", {
      activityId,
      dueAt: dueAt - 120_000,
    });
    assert.equal((await seen()).mine?.state, "closed");
    assert.deepEqual((await send("student", "getPaperExam", { examId: activityId })).questions, []);
  });

  test("on the calendar, an exam takes place instead of being due, and all day if it has no time", async () => {
    const { test: school, people } = built();
    const { timeZone } = await school.must<OutputOf<"courses.getCourse">>(
      people.student.token,
      "courses.getCourse",
      {
        courseId: courseId(),
      },
    );
    const startsAt = startOfToday(Date.parse("2040-03-05T12:00Z"), timeZone);
    const endsAt = startsAt + dayMs - 1;
    await build({ dueAt: endsAt });
    const { items } = await school.must<OutputOf<"calendar.getCalendar">>(
      people.student.token,
      "calendar.getCalendar",
      { from: endsAt - 1, to: endsAt + 1 },
    );
    assert.partialDeepStrictEqual(items, [{ kind: "exam", startsAt, endsAt }]);
  });

  test("students get the instructions of homework once it opens, and never those of an exam", async () => {
    const { test: school, people } = built();
    const seen = async (examId: string) => (await send("student", "getPaperExam", { examId })).instructions;
    for (const isHomework of [true, false]) {
      const { examId } = await build({ isHomework });
      const save = async (more: { instructions?: string }) => {
        const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
        await send("instructor", "savePaperQuestions", { examId, version, questions, ...more });
      };
      await save({ instructions: "Show your work." });
      // Leaving the instructions out keeps them.
      await save({});
      assert.equal(await seen(examId), isHomework ? "Show your work." : "");
      if (!isHomework) continue;
      const opensAt = school.clock.now() + dayMs;
      await school.must(people.instructor.token, "activities.updateActivity", {
        activityId: examId,
        opensAt,
      });
      assert.equal(await seen(examId), "");
    }
  });

  test("search finds a paper exam and homework by their current titles, and students only once they're published", async () => {
    const { test: school, people } = built();
    async function found(who: Persona) {
      await settle();
      const { items } = await school.must<OutputOf<"search.search">>(people[who].token, "search.search", {
        text: "quokka",
      });
      return items.map(({ kind }) => kind).sort();
    }
    const { examId: activityId } = await build();
    await school.must(people.instructor.token, "activities.updateActivity", {
      activityId,
      title: "Quokka exam",
    });
    await send("instructor", "createPaperExam", {
      courseId: courseId(),
      title: "Quokka sheet",
      isHomework: true,
    });
    assert.deepEqual(await found("instructor"), ["handwritten_homework", "paper_exam"]);
    assert.deepEqual(await found("student"), ["paper_exam"]);
  });

  test("an exam is missing for a student without a paper once the others have theirs back", async () => {
    const { test: school, people } = built();
    const teach = <Output>(name: string, input: JsonObject) =>
      school.must<Output>(people.instructor.token, name, input);
    for (const dates of [{ dueAt: school.clock.now() + hourMs }, {}]) {
      const { examId } = await build(dates);
      const isMissing = async () =>
        (
          await school.must<OutputOf<"grades.getStudentGrades">>(
            people.classmate.token,
            "grades.getStudentGrades",
            {
              courseId: courseId(),
            },
          )
        ).cells.some((cell) => cell.columnId === examId && cell.isMissing);
      school.clock.advance(2 * hourMs);
      const { paperId } = await buildPaper(school, examId, idOf("student"));
      const { questions } = await teach<OutputOf<"paper-exams.getPaper">>("paper-exams.getPaper", {
        paperId,
      });
      for (const { answerId } of questions) {
        const { version } = await teach<{ version: number }>("paper-exams.getPaperAnswer", { answerId });
        await teach("paper-exams.gradePaperAnswer", { answerId, version, points: 1 });
      }
      assert.equal(await isMissing(), false);
      await teach("paper-exams.returnPapers", { examId });
      assert.equal(await isMissing(), true);
    }
  });

  test("a 0 for having no paper is only offered after the student's date, and counts until a paper is matched", async () => {
    const { test: school, people } = built();
    const dueAt = school.clock.now() + hourMs;
    const { examId: columnId } = await build({ dueAt });
    const place = { courseId: courseId(), studentId: idOf("student") };
    const teach = <Name extends "grades.setGradeCells" | "grades.listGradebookRows">(
      name: Name,
      input: JsonObject,
    ) => school.must<OutputOf<Name>>(people.instructor.token, name, input);
    const cell = async () =>
      (await teach("grades.listGradebookRows", place)).items[0]?.cells.find(
        (each) => each.columnId === columnId,
      );
    assert.equal((await cell())?.hasNoPaper, undefined);
    school.clock.advance(2 * hourMs);
    assert.equal((await cell())?.hasNoPaper, true);
    const zero = {
      columnId,
      studentId: place.studentId,
      version: 1,
      points: 0,
      excused: false,
      isForMissing: true,
    };
    await teach("grades.setGradeCells", { courseId: courseId(), cells: [zero] });
    assert.equal((await cell())?.points, 0);
    await buildPaper(school, columnId, place.studentId);
    assert.partialDeepStrictEqual(await cell(), { points: null, isToGrade: true });
  });

  test("two graders get different answers, and can't overwrite each other", async () => {
    const { examId, questionId } = await build();
    for (let count = 0; count < 5; count++) await buildPaper(built().test, examId, null);
    const claim = async (as: Persona) =>
      (await send(as, "claimPaperAnswers", { examId, questionId })).answerIds;
    const [mine, theirs] = [await claim("instructor"), await claim("assistant")];
    assert.deepEqual([mine.length, new Set([...mine, ...theirs]).size], [3, 5]);
    const grade = { answerId: mine[0] ?? "", version: 1 };
    await send("instructor", "gradePaperAnswer", grade);
    await assert.rejects(send("assistant", "gradePaperAnswer", grade), refusedWith("has changed"));
  });

  test("an assistant can correct a match until the paper is returned, but never lose its pages or points", async () => {
    const { examId } = await build();
    const { paperId, pageId, answerId } = await buildPaper(built().test, examId, idOf("classmate"));
    const isRefused = (call: Promise<unknown>) => assert.rejects(call, refusedWith("only an instructor"));
    const discard = (id: string, isPermanent = false) =>
      send("assistant", "discardScannedPages", { examId, pageIds: [id], isPermanent });
    await send("assistant", "gradePaperAnswer", { answerId, version: 1, points: 7 });
    await send("assistant", "unmatchPaper", { paperId });
    await isRefused(discard(pageId));
    const { version, questions } = await send("assistant", "getPaperExamLayout", { examId });
    const same = questions.map(({ questionId, label, text, points, areas }) => ({
      questionId,
      label,
      text,
      points,
      areas,
    }));
    const nameBox = { left: 0, top: 0, right: 400, bottom: 400 };
    await isRefused(send("assistant", "savePaperQuestions", { examId, version, questions: same, nameBox }));
    const spare = await buildPaper(built().test, examId, null);
    await discard(spare.pageId);
    await isRefused(discard(spare.pageId, true));
    await send("assistant", "matchPapers", { examId, matches: [{ paperId, studentId: idOf("student") }] });
    await send("instructor", "returnPapers", { examId });
    await isRefused(send("assistant", "unmatchPaper", { paperId }));
    assert.equal(await pointsOf("student", examId), 7);
  });

  test("a student loses a paper that was matched by mistake, and the right one gets it when it's returned again", async () => {
    const { examId, questionId } = await build();
    const { paperId, answerId } = await buildPaper(built().test, examId, idOf("student"));
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, points: 7 });
    assert.equal(await pointsOf("student", examId), undefined);
    await send("instructor", "returnPapers", { examId });
    assert.equal(await pointsOf("student", examId), 7);
    await send("student", "requestPaperRegrade", {
      examId,
      questionId,
      reason: "This isn't my handwriting.",
    });

    const matches = [{ paperId, studentId: idOf("classmate") }];
    await assert.rejects(
      send("instructor", "matchPapers", { examId, matches }),
      refusedWith("already matched"),
    );
    await send("instructor", "unmatchPaper", { paperId });
    await send("instructor", "matchPapers", { examId, matches });
    assert.deepEqual(
      [await pointsOf("student", examId), await pointsOf("classmate", examId)],
      [undefined, undefined],
    );
    await send("instructor", "returnPapers", { examId });
    const { paper } = await send("classmate", "getMyPaper", { examId });
    assert.deepEqual(
      [paper?.points, paper?.questions[0]?.regradeRequests, await pointsOf("student", examId)],
      [7, [], undefined],
    );
  });

  test("a page that leaves a paper takes it back from its student, and its grade with it", async () => {
    const { examId } = await build();
    const papers = [
      await buildPaper(built().test, examId, idOf("student")),
      await buildPaper(built().test, examId, idOf("classmate")),
    ];
    for (const { answerId } of papers)
      await send("instructor", "gradePaperAnswer", { answerId, version: 1, comment: "Well argued." });
    await send("instructor", "returnPapers", { examId });
    await send("instructor", "discardScannedPages", { examId, pageIds: [papers[0]?.pageId ?? ""] });
    assert.deepEqual(
      [await pointsOf("student", examId), await pointsOf("classmate", examId)],
      [undefined, 10],
    );
    assert.equal(
      (await send("instructor", "getPaperAnswer", { answerId: papers[0]?.answerId ?? "" })).comment,
      "",
    );
    await send("instructor", "placeScannedPages", {
      examId,
      pageIds: [papers[1]?.pageId ?? ""],
      paperNumber: 1,
    });
    assert.deepEqual(
      (await send("instructor", "listPapers", { examId })).papers.map(({ number, student }) => [
        number,
        student,
      ]),
      [[1, null]],
    );
  });

  test("new points scale returned grades, unless the instructor keeps the points", async () => {
    const { examId } = await build();
    for (const [who, points] of [
      ["student", 7],
      ["classmate", 3],
    ] as const) {
      const { answerId } = await buildPaper(built().test, examId, idOf(who));
      await send("instructor", "gradePaperAnswer", { answerId, version: 1, points });
    }
    await send("instructor", "returnPapers", { examId });
    async function pointsOutOf(points: number, choice: JsonObject = {}) {
      const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
      const changed = questions.map((each) => ({ ...each, points }));
      await send("instructor", "savePaperQuestions", { examId, version, questions: changed, ...choice });
      await settle();
      return [await pointsOf("student", examId), await pointsOf("classmate", examId)];
    }
    assert.deepEqual(await pointsOutOf(3), [2.1, 0.9]);
    assert.deepEqual(await pointsOutOf(10), [7, 3]);
    await assert.rejects(pointsOutOf(5, { scalesGrades: false }), refusedWith("already has 7 points"));
    assert.deepEqual(await pointsOutOf(8, { scalesGrades: false }), [7, 3]);
    assert.deepEqual(await pointsOutOf(16), [14, 6]);
  });

  test("grades follow a changed deduction and changed points, and a regrade reaches the student", async () => {
    const { examId, questionId } = await build();
    const { answerId } = await buildPaper(built().test, examId, idOf("student"));
    const teach = (name: string, input: JsonObject) =>
      built().test.must<{ deductionId: string }>(
        built().people.instructor.token,
        `assignments.${name}`,
        input,
      );
    const { deductionId } = await teach("addDeduction", {
      activityId: examId,
      partId: questionId,
      title: "Sign error",
      points: 2,
    });
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, deductionIds: [deductionId] });
    await send("instructor", "returnPapers", { examId });
    await teach("updateDeduction", { deductionId, version: 1, uses: 1, title: "Sign error", points: 3 });
    await settle();
    const other = await buildPaper(built().test, examId, null);
    await send("instructor", "gradePaperAnswer", { answerId: other.answerId, version: 1, points: 6 });
    for (const points of [0, 12]) {
      const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
      await send("instructor", "savePaperQuestions", {
        examId,
        version,
        questions: questions.map((each) => ({ ...each, points })),
      });
      await settle();
    }
    assert.deepEqual(
      [
        await pointsOf("student", examId),
        (await send("instructor", "getPaper", { paperId: other.paperId })).points,
      ],
      [8.4, 7.2],
    );

    const { regradeRequestId } = await send("student", "requestPaperRegrade", {
      examId,
      questionId,
      reason: "The sign is right.",
    });
    const answer = await send("instructor", "getPaperAnswer", { answerId });
    await send("instructor", "gradePaperAnswer", {
      answerId,
      version: answer.version,
      accepts: { regradeRequestId },
    });
    assert.equal(await pointsOf("student", examId), 12);
    await assert.rejects(
      send("student", "requestPaperRegrade", { examId, questionId, reason: "Again." }),
      refusedWith("was answered"),
    );
  });
});
