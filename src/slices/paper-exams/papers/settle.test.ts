/** Pages are read again when a region moves or a question is removed, also after their paper was returned. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPaper, write } from "../fixtures.ts";
import { examCalls } from "../testing.ts";
import { forecastPapers } from "./forecast.ts";
import { settlePaper } from "./settle.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("papers that are read again", used, (built) => {
  const { idOf, send, build, pointsOf } = examCalls(built);

  test("a returned answer keeps its points, although it now seems to have too much ink", async () => {
    const { examId, questionId } = await build();
    const { paperId, pageId } = await buildPaper(built().test, examId, idOf("student"));
    const read = (ink: { coverage?: number }) =>
      write(built().test, async (step) => {
        const { tx } = step;
        const readings = [{ questionId, marked: [0], isSure: true, ...ink }];
        await tx
          .updateTable("paper_questions")
          .set({ correct: [0] })
          .where("id", "=", questionId)
          .execute();
        await tx.updateTable("paper_pages").set({ readings }).where("id", "=", pageId).execute();
        await settlePaper(step, paperId);
        return forecastPapers(tx, { id: examId });
      });
    await read({});
    await send("instructor", "returnPapers", { examId });
    assert.equal(await pointsOf("student", examId), 10);
    const forecast = await read({ coverage: 0.8 });
    assert.equal(await pointsOf("student", examId), 10);
    assert.equal(forecast.points.size, 0);
  });
});
