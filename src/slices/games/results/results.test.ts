/** What games put into the gradebook and the report, and who may change that. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { gradesSlice } from "#slices/grades/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { questionBankSlice } from "#slices/question-bank/slice.ts";
import { quizzesSlice } from "#slices/quizzes/slice.ts";
import { buildGame, numberQuestion } from "../fixtures.ts";
import type { GameStage } from "../rules/views.ts";
import { gamesSlice } from "../slice.ts";

const options = [
  { id: "full", text: "Right", credit: 1 },
  { id: "half", text: "Half right", credit: 0.5 },
];

eachCourse(
  "the results of games",
  [materialsSlice, gradesSlice, questionBankSlice, quizzesSlice, gamesSlice],
  (built) => {
    const as = <Output>(who: Persona, name: string, input: JsonObject) =>
      built().test.must<Output>(built().people[who].token, name, input);
    async function gradeOf(who: Persona, gameId: string) {
      const { courseId } = built().course;
      const { cells } = await as<{ cells: GradeCell[] }>(who, "grades.getStudentGrades", { courseId });
      return cells.find(({ columnId }) => columnId === gameId);
    }

    test("a live game is graded once it's over, and a removed player counts nowhere", async () => {
      const { test: school, people } = built();
      const input = { isGraded: true, settings: { countdownSeconds: 0 } };
      const { gameId } = await buildGame(built(), input, [numberQuestion(7)]);
      const { can } = await as<{ can: JsonObject }>("instructor", "activities.getActivity", {
        activityId: gameId,
      });
      assert.deepEqual([can.dates, can.extension], [[], []]);
      const enter = (who: Persona) =>
        connectMember(school.kernel, { room: "games.game", id: gameId }, people[who].token);
      const [host, ada, pest] = [await enter("instructor"), await enter("student"), await enter("classmate")];
      await ada.send("join", { name: "Ada" });
      await pest.send("join", { name: "Pest" });
      await host.send("next", { phase: "lobby", number: 0 });
      await ada.send("answer", { number: 1, text: "7" });
      assert.equal((await gradeOf("student", gameId))?.points, null, "a grade would give the key away");
      assert.equal(await pest.send("answer", { number: 1, text: "0" }), null);
      await host.send("kick", { name: "Pest" });
      await host.send("end", {});
      for (const member of [host, ada]) member.close();
      assert.equal((await gradeOf("student", gameId))?.points, 1);
      assert.partialDeepStrictEqual(await gradeOf("classmate", gameId), { points: null, isMissing: false });
      const report = await as("instructor", "games.getGameReport", { gameId });
      assert.partialDeepStrictEqual(report, {
        questions: [{ isMissed: false }],
        players: [{ name: "Ada", accountName: people.student.name }],
      });
      assert.doesNotMatch(JSON.stringify(report), /Pest/);
    });

    test("a partly correct answer earns its share, and a question that half missed becomes ungraded practice", async () => {
      const { clock } = built().test;
      const input = { isGraded: true, settings: { pace: "homework" }, closesAt: clock.now() + minuteMs };
      const { gameId } = await buildGame(built(), input, [
        { type: "single_choice", text: "Which?", options },
      ]);
      for (const [who, text] of [
        ["student", "Half right"],
        ["classmate", "Right"],
      ] as const) {
        await as(who, "games.startHomework", { gameId, name: who });
        const { stage } = await as<{ stage: GameStage }>(who, "games.getHomework", { gameId });
        const optionIds = [stage.question?.options.find((option) => option.text === text)?.id ?? ""];
        await as(who, "games.answerHomework", { gameId, number: 1, answer: { optionIds } });
      }
      assert.equal((await gradeOf("student", gameId))?.points, 0.5);
      await clock.advance(minuteMs);
      const practice = await as<{ gameId: string }>("student", "games.practiceMissed", { gameId });
      assert.partialDeepStrictEqual(await as("student", "games.getGame", practice), {
        questionCount: 1,
        isGraded: false,
        settings: { seconds: null },
      });
      await assert.rejects(
        as("instructor", "games.updateGame", { ...practice, version: 1, isGraded: true }),
        /can't be graded/,
      );
    });

    onSqlite().test("unplayed homework is missing after its due date, until it's deleted", async () => {
      const { clock } = built().test;
      const input = { isGraded: true, settings: { pace: "homework" }, closesAt: clock.now() + minuteMs };
      const { gameId } = await buildGame(built(), input, [numberQuestion(7)]);
      assert.equal((await gradeOf("student", gameId))?.isMissing, false);
      await clock.advance(minuteMs + 1);
      assert.equal((await gradeOf("student", gameId))?.isMissing, true);
      await as("instructor", "activities.deleteActivity", { activityId: gameId });
      assert.equal(await gradeOf("student", gameId), undefined);
    });

    onSqlite().test("students can't get a live game's questions by playing it as homework", async () => {
      const { gameId } = await buildGame(built(), {}, [numberQuestion(7)]);
      await assert.rejects(as("student", "games.startHomework", { gameId, name: "Ada" }), /doesn't exist/);
    });
  },
);
