/** Grading a question on paper with a rubric. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPaper } from "../fixtures.ts";
import { examCalls } from "../testing.ts";
import { portableCriteria } from "./question-rubric.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");
type Question = InputOf<"paper-exams.savePaperQuestions">["questions"][number];

const levels = [4, 3, 0].map((points) => ({ title: `Worth ${points}`, points }));
const rubric = { criteria: [{ title: "Method", levels }] };

eachCourse("rubrics on paper", used, (built) => {
  const { idOf, send, settle, build, pointsOf, refusedWith } = examCalls(built);

  async function change(examId: string, changes: Partial<Question>, scalesGrades = true) {
    const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
    const changed = questions.map((question) => ({ ...question, ...changes }));
    await send("instructor", "savePaperQuestions", { examId, version, questions: changed, scalesGrades });
    await settle();
  }

  /** A returned paper with 3 of the rubric's 4 points, for a question of 10. */
  async function returned() {
    const { examId } = await build();
    await change(examId, { rubric });
    const { answerId } = await buildPaper(built().test, examId, idOf("student"));
    async function grade(levelAt: number, more: { points?: number; comment?: string } = {}) {
      const { version, criteria } = await send("assistant", "getPaperAnswer", { answerId });
      const { criterionId, levels: all } = present(criteria[0], "it has a rubric");
      const chosen = [{ criterionId, levelId: all[levelAt]?.levelId ?? "", note: "One slip." }];
      return (await send("assistant", "gradePaperAnswer", { answerId, version, levels: chosen, ...more }))
        .points;
    }
    await grade(1);
    await send("instructor", "returnPapers", { examId });
    return { examId, grade };
  }

  test("a student sees their level, which stays when the points are scaled or the rubric is removed", async () => {
    const { examId, grade } = await returned();
    assert.equal(await pointsOf("student", examId), 7.5);
    await assert.rejects(grade(0, { points: 5 }), refusedWith("either points or levels"));
    await change(examId, { points: 20 });
    assert.deepEqual([await pointsOf("student", examId), await grade(0), await grade(1)], [15, 20, 15]);
    await change(examId, { rubric: { criteria: [] } });
    const { paper } = await send("student", "getMyPaper", { examId });
    assert.deepEqual(
      [paper?.points, paper?.questions[0]?.levels.map(({ level, note }) => [level, note])],
      [15, [["Worth 3", "One slip."]]],
    );
  });

  test("points that were kept for a new maximum only change with the level", async () => {
    const { examId, grade } = await returned();
    await change(examId, { points: 20 }, false);
    assert.deepEqual([await grade(1, { comment: "Check the sign." }), await grade(0)], [7.5, 20]);
  });

  test("a rubric without any points is refused", async () => {
    const criteria = [{ title: "Method", levels: levels.slice(2) }];
    await assert.rejects(
      change((await build()).examId, { rubric: { criteria } }),
      refusedWith("more than 0"),
    );
  });
});

test("an import brings a rubric or none, but no level with negative points", () => {
  const id = "01900000-0000-7000-8000-000000000000";
  const named = { title: "Method", description: "" };
  const fits = (hundredths: number) =>
    portableCriteria.safeParse([
      { ...named, criterionId: id, levels: [{ ...named, levelId: id, hundredths }] },
    ]).success;
  assert.deepEqual([portableCriteria.parse(undefined), fits(300), fits(-300)], [null, true, false]);
});
