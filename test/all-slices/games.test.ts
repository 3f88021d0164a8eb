/** Creating games, homework, and how games show in the gradebook and among due work. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { GradeChanges, InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { mergeInSlice } from "#kernel/testing/merge-in-slice.ts";
import { standingIn } from "#slices/activities/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildGame, numberQuestion } from "#slices/games/fixtures.ts";
import { gamesSlice } from "#slices/games/slice.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

const used = ["materials", "grades", "question-bank", "quizzes", "games"];
const settings = { pace: "homework" };

eachCourse(
  "games",
  slices.filter(({ name }) => used.includes(name)),
  (built) => {
    const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
      built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
    const wait = (ms: number) => built().test.clock.advance(ms);
    const start = (gameId: string, as: Persona = "student") =>
      call("games.startHomework", { gameId, name: as }, as);
    const answer = (gameId: string, number: number, text: string, as: Persona = "student") =>
      call("games.answerHomework", { gameId, number, answer: { text } }, as);
    const look = (gameId: string, as: Persona = "student") => call("games.getHomework", { gameId }, as);
    async function play(gameId: string, as: Persona, ...texts: string[]) {
      await start(gameId, as);
      for (const [at, text] of texts.entries()) {
        await answer(gameId, at + 1, text, as);
        await call("games.continueHomework", { gameId, number: at + 1 }, as);
      }
    }

    test("a game leaves out what can't be played, and doesn't give away an exam", async () => {
      const { courseId } = built().course;
      const { itemId } = await buildItem(built(), numberQuestion(7));
      const essay = await buildItem(built(), { type: "essay", text: "Discuss." }, { title: "An essay" });
      const quizId = await buildQuiz(built(), [{ itemId }, { itemId: essay.itemId }]);
      const preview = await call("games.previewGame", { courseId, quizId });
      assert.deepEqual(
        [preview.questionCount, preview.skipped, preview.upcomingExams],
        [1, ["An essay"], ["Planets"]],
      );
      await assert.rejects(call("games.createGame", { courseId, itemIds: [essay.itemId] }), /at least one/);
      await assert.rejects(
        call("games.createGame", { courseId, itemIds: [itemId] }),
        /reveal answers to “Planets”/,
      );
      const { gameId, title } = await call("games.createGame", {
        courseId,
        quizId,
        settings: { pace: "homework" },
        revealsExam: true,
      });
      assert.equal(title, "Planets");
      await play(gameId, "student");
      const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
      await assert.rejects(call("games.createGame", { courseId, quizId, revealsExam: true }), /right now/);
      await assert.rejects(look(gameId), /paused until some graded work/);
      await call("quizzes.submitAttempt", { attemptId }, "student");
      assert.equal((await look(gameId)).stage.phase, "question");
    });

    test("a game with an exam's questions is paused while the student has attempts left", async () => {
      const { gameId, itemIds } = await buildGame(built(), { settings });
      await start(gameId);
      const exam = { timeLimitMinutes: 60, attemptsMax: 2 };
      const quizId = await buildQuiz(built(), [{ itemId: itemIds[0] ?? "" }], exam);
      const attemptId = await buildAttempt(built(), quizId, { isOpen: true });
      // The game's points would tell whether a guess was right.
      await assert.rejects(answer(gameId, 1, "11"), /paused until some graded work/);
      await call("quizzes.submitAttempt", { attemptId }, "student");
      await assert.rejects(look(gameId), /paused until some graded work/);
      await assert.rejects(answer(gameId, 1, "11"), /paused until some graded work/);
      // The exam is still ahead of the classmate.
      await assert.rejects(start(gameId, "classmate"), /paused until some graded work/);
      await start((await buildGame(built(), { settings })).gameId);
      await buildAttempt(built(), quizId);
      assert.equal((await look(gameId)).stage.phase, "question");
    });

    test("students can't get an exam's answers, or its title, by asking for practice", async () => {
      const closesAt = built().test.clock.now() + dayMs;
      const { gameId, itemIds } = await buildGame(built(), { settings, closesAt });
      await play(gameId, "student", "0");
      await wait(dayMs);
      await buildQuiz(
        built(),
        itemIds.map((itemId) => ({ itemId })),
      );
      await assert.rejects(
        call("games.practiceMissed", { gameId, revealsExam: true }, "student"),
        /Ask an instructor/,
      );
      await assert.rejects(call("games.practiceMissed", { gameId }), /“Planets”/);
    });

    test("homework shows the key only after the answer or the time, and ignores edits to the bank", async () => {
      const { gameId, itemIds } = await buildGame(built(), { settings });
      const [itemId = ""] = itemIds;
      await call("question-bank.updateItem", {
        itemId,
        version: 1,
        content: { type: "numeric", text: "New", numbers: [{ value: "5" }] },
      });
      await assert.rejects(answer(gameId, 1, "11"), /isn't open yet/);
      await start(gameId);
      assert.doesNotMatch(JSON.stringify(await look(gameId)), /all along|"11"/);
      await assert.rejects(answer(gameId, 2, "22"), /isn't open yet/);
      await wait(20_500);
      await answer(gameId, 1, "11");
      await assert.rejects(answer(gameId, 1, "12"), /already answered/);
      const { stage, player } = await look(gameId);
      assert.deepEqual(
        [stage.reveal?.explanation, player?.points, player?.streak],
        ["It was 11 all along.", 750, 1],
      );
      for (const _ of ["click", "double click"])
        await call("games.continueHomework", { gameId, number: 1 }, "student");
      await start(gameId);
      await wait(40_501);
      const late = await look(gameId);
      assert.deepEqual(
        [late.stage.number, late.stage.reveal?.solution?.text, late.player?.streak],
        [2, "22", 0],
      );
      await assert.rejects(answer(gameId, 2, "22"), /Time is up/);
    });

    test("the gradebook counts correct answers, not speed, and unfinished homework counts once it closes", async () => {
      const { test, course } = built();
      const { courseId } = course;
      const closesAt = test.clock.now() + dayMs;
      const { gameId } = await buildGame(built(), { settings, closesAt, isGraded: true });
      const gradeOf = async (as: Persona) =>
        (await call("grades.getStudentGrades", { courseId }, as)).cells.find(
          ({ columnId }) => columnId === gameId,
        )?.points;
      const stateOf = async (as: Persona) => (await standingIn(built(), gameId, as)).state;
      assert.equal(await stateOf("student"), "to_do");
      await play(gameId, "student", "11", "0", "33");
      await play(gameId, "classmate", "11");
      assert.deepEqual([await gradeOf("student"), await gradeOf("classmate")], [2, null]);
      assert.deepEqual([await stateOf("student"), await stateOf("classmate")], ["graded", "draft"]);
      await wait(dayMs);
      assert.equal(await gradeOf("classmate"), 1);
      await assert.rejects(answer(gameId, 2, "22", "classmate"), /game is over/);
      assert.deepEqual(
        (await look(gameId)).stage.top.map(({ name, points }) => [name, points]),
        [
          ["student", 2_000],
          ["classmate", 1_000],
        ],
      );
    });

    test("a corrected key regrades finished and unfinished homework after the preview, and scores later answers", async () => {
      const { test, course, people } = built();
      const closesAt = test.clock.now() + dayMs;
      const { gameId, itemIds } = await buildGame(built(), { settings, closesAt, isGraded: true });
      async function correct(version: number, value: number) {
        const input = { itemId: itemIds[0] ?? "", version, content: numberQuestion(value) };
        const { gradeChanges } = await test.must<{ gradeChanges: GradeChanges }>(
          people.instructor.token,
          "question-bank.updateItem",
          input,
        );
        await test.kernel.settle();
        return gradeChanges.grades.map(({ pointsAfter }) => pointsAfter).sort();
      }
      async function grades() {
        const { items } = await call("grades.listGradebookRows", { courseId: course.courseId });
        return items
          .flatMap(({ cells }) => cells.find(({ columnId }) => columnId === gameId)?.points ?? [])
          .sort();
      }
      await play(gameId, "student", "12", "22", "33");
      assert.deepEqual(await correct(1, 12), [3]);
      await play(gameId, "classmate", "12");
      await wait(dayMs);
      assert.deepEqual(await grades(), [1, 3]);
      assert.deepEqual(await correct(2, 13), [0, 2]);
      assert.deepEqual(await grades(), [0, 2]);
    });

    test("graded homework tells nothing about an answer while a classmate can still play", async () => {
      const { test, course, people } = built();
      const closesAt = test.clock.now() + dayMs;
      const { gameId } = await buildGame(built(), { settings, closesAt, isGraded: true });
      const mistakes = async () => (await call("games.listOwnMistakes", { gameId }, "student")).items.length;
      await start(gameId);
      for (const [at, text] of ["11", "0"].entries()) {
        await answer(gameId, at + 1, text);
        assert.partialDeepStrictEqual(await look(gameId), {
          stage: { reveal: { solution: null, explanation: "" } },
          player: { outcome: null, points: 0, streak: 0 },
        });
        const { own } = await call("games.getGame", { gameId }, "student");
        assert.deepEqual(own, { points: 0, correct: 0, isFinished: false });
        await call("games.continueHomework", { gameId, number: at + 1 }, "student");
      }
      await call("activities.setExtension", {
        courseId: course.courseId,
        activityId: gameId,
        studentId: people.classmate.id,
        closesAt: closesAt + dayMs,
      });
      await wait(dayMs);
      assert.equal(await mistakes(), 0);
      await wait(dayMs);
      assert.equal(await mistakes(), 1);
    });

    test("the report shows what most players missed, and the class gets one practice game of it", async () => {
      const closesAt = built().test.clock.now() + dayMs;
      const { gameId } = await buildGame(built(), { settings, closesAt, isGraded: true });
      await play(gameId, "student", "11", "0", "33");
      await play(gameId, "classmate", "11", "0");
      const { questions, players } = await call("games.getGameReport", { gameId });
      assert.deepEqual(
        questions.map(({ isMissed }) => isMissed),
        [false, true, false],
      );
      assert.deepEqual(
        players.map(({ outcomes }) => outcomes.join()),
        ["correct,wrong,correct", "correct,wrong,unanswered"],
      );
      await assert.rejects(call("games.practiceMissed", { gameId }), /Wait until/);
      await wait(dayMs);
      const { items: own } = await call("games.listOwnMistakes", { gameId }, "student");
      assert.deepEqual(
        own.map(({ number }) => number),
        [2],
      );
      assert.deepEqual(await call("games.listOwnMistakes", { gameId }), { items: [] });
      const practice = await call("games.practiceMissed", { gameId }, "student");
      assert.deepEqual(await call("games.practiceMissed", { gameId }), practice);
      await play(practice.gameId, "student", "0");
      await play(practice.gameId, "student", "22");
      assert.deepEqual((await call("games.getGame", practice, "student")).own, {
        points: 1_000,
        correct: 1,
        isFinished: true,
      });
    });

    test("once someone has played, only instructors take a game out of the gradebook", async () => {
      const { gameId } = await buildGame(built(), { settings, isGraded: true });
      const setGraded = (version: number, isGraded: boolean, as: Persona) =>
        call("games.updateGame", { gameId, version, isGraded }, as);
      await setGraded(1, false, "assistant");
      await setGraded(2, true, "assistant");
      await play(gameId, "student", "11");
      await assert.rejects(setGraded(3, false, "assistant"), /only an instructor/);
      await setGraded(3, false, "instructor");
    });

    test("extra time that is given during homework counts from the next question", async () => {
      const { course, people } = built();
      const { gameId } = await buildGame(built(), { settings });
      await start(gameId, "classmate");
      await call("activities.setExtension", {
        courseId: course.courseId,
        studentId: people.classmate.id,
        timeFactor: 2,
      });
      await call("games.continueHomework", { gameId, number: 1 }, "classmate");
      await wait(70_000);
      await answer(gameId, 2, "22", "classmate");
    });

    // Last, because the tests share their course.
    test("when two accounts that played the same game are merged, the better result counts", async () => {
      const { test, people } = built();
      const plays = [
        { student: [], classmate: ["11", "22", "0"], correct: 2 },
        { student: ["11", "22", "33"], classmate: ["11", "0", "0"], correct: 3 },
      ];
      const games = [];
      for (const { student, classmate, correct } of plays) {
        const { gameId } = await buildGame(built(), { settings, isGraded: true });
        await play(gameId, "student", ...student);
        await play(gameId, "classmate", ...classmate);
        games.push({ gameId, correct });
      }
      await mergeInSlice(test, gamesSlice, { from: people.classmate.id, into: people.student.id });
      for (const { gameId, correct } of games)
        assert.equal((await call("games.getGame", { gameId }, "student")).own?.correct, correct);
    });
  },
);
