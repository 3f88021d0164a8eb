import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "kysely";
import { tablesOf } from "#engines/store/port.ts";
import type { EventLogTables } from "#kernel/events/event-log-tables.ts";
import { eachCourse } from "../courses/testing.ts";
import { questionBankSlice } from "../question-bank/slice.ts";
import { buildAttempt, buildItem, buildQuiz } from "./fixtures.ts";
import { migrations } from "./migrations.ts";
import { quizzesSlice } from "./slice.ts";
import type { QuizzesTables } from "./tables.ts";

const statements = migrations
  .filter(({ name }) => name === "quizzes/0009-reread-by-regrading")
  .flatMap(({ changes }) => changes.flatMap((change) => ("moveRows" in change ? change.moveRows : [])));

eachCourse("the migrations of quizzes", [questionBankSlice, quizzesSlice], (built) => {
  test("a quiz that 0.5 was about to read again is regraded, by the keys that its answers have", async () => {
    const { test: school, people, course } = built();
    const { token, id: by } = people.instructor;
    const content = { type: "math", text: "Which?", answers: [{ text: "N0" }] };
    const [first, second] = [await buildItem(built(), content), await buildItem(built(), content)];
    const slots = [{ itemId: first.itemId }, { itemId: second.itemId }];
    const [quizId, otherId] = [await buildQuiz(built(), slots), await buildQuiz(built(), slots)];
    const responses = [{ text: "N0" }, { text: "N0" }];
    const attemptIds = [
      await buildAttempt(built(), quizId, { responses }),
      await buildAttempt(built(), quizId, { responses, as: "classmate" }),
      await buildAttempt(built(), otherId, { responses }),
    ];
    await school.must(token, "question-bank.updateItem", {
      itemId: second.itemId,
      version: 1,
      content: { ...content, answers: [{ text: "N1" }] },
    });
    await school.kernel.store.write(async ({ database }) => {
      const db = tablesOf<QuizzesTables & EventLogTables>(database);
      const key_scores = { saved: { fraction: 0, parts: [], feedback: "" }, checked: null, tries: [] };
      await db.updateTable("quiz_answers").set({ key_scores, fraction: 0, points_hundredths: 0 }).execute();
      await db.updateTable("quiz_attempts").set({ points_hundredths: 0 }).execute();
      const { courseId } = course;
      await db
        .insertInto("jobs")
        .values({
          ...{ id: quizId, name: "quizzes.rereadAnswers", input: { quizId, courseId, by }, queue: courseId },
          ...{ state: "running", attempt: 1, due_at: 0, fence: 1, created_at: 0, chunks_saved: 0 },
        })
        .execute();
      for (const statement of statements) await sql.raw(statement).execute(db);
    });
    await school.kernel.settle();
    const points = [];
    for (const attemptId of attemptIds)
      points.push(
        (await school.must<{ points: number }>(token, "quizzes.reviewAttempt", { attemptId })).points,
      );
    assert.deepEqual(points, [2, 2, 0]);
  });
});
