/** The scores of a paper, which name no student. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { scoresOfWork, selectChanges } from "#slices/grading/api.ts";
import { buildPaper } from "../fixtures.ts";
import { examCalls } from "../testing.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("the scores of papers", used, (built) => {
  const { idOf, send, build, pointsOf } = examCalls(built);

  test("a paper that is graded before it's matched keeps its score and history, and names no one in them", async () => {
    const { examId } = await build();
    const { paperId, answerId } = await buildPaper(built().test, examId, null);
    await send("assistant", "gradePaperAnswer", { answerId, version: 1, points: 6 });
    await send("instructor", "gradePaperAnswer", { answerId, version: 2, points: 7, comment: "Close." });
    await send("instructor", "matchPapers", { examId, matches: [{ paperId, studentId: idOf("student") }] });
    await send("instructor", "returnPapers", { examId });
    const { comment, history } = await send("instructor", "getPaperAnswer", { answerId });
    assert.deepEqual(
      [await pointsOf("student", examId), comment, history.map(({ points }) => points)],
      [7, "Close.", [7, 6]],
    );
    const { value: stored } = await built().test.kernel.store.read(async (database) => [
      ...(await scoresOfWork(database, [paperId])),
      ...(await selectChanges(database).selectAll().where("work_id", "=", paperId).execute()),
    ]);
    assert.deepEqual(
      stored.map(({ student_id }) => student_id),
      ["", "", ""],
    );
  });
});
