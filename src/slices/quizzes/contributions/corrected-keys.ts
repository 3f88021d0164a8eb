/** A question's new version regrades its answers in all quizzes. Full credit and dropping stay as they are. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { changedBy } from "#slices/courses/api.ts";
import { keyUsers, type NewVersion } from "#slices/question-bank/api.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { forecastGrades } from "../results/forecast.ts";
import { regraderFor } from "../results/regrade.ts";
import { regradeJob } from "../results/regrade-item.ts";
import type { QuizzesTables } from "../tables.ts";

export const correctedKeys = keyUsers({
  async forecast(read, item) {
    const quizzes = await read(async (db) => quizzesByIds(db, await idsOfAskingQuizzes(db, item)));
    const columnsOf = regraderFor((work) => read((db) => work(tablesOf(db))), item);
    return gather(
      quizzes.filter(({ graded }) => graded),
      async (quiz) => [await forecastGrades(read, { quiz, itemId: item.itemId, columnsOf })],
    );
  },
  async regrade({ tx, actor, enqueue }, item) {
    const { courseId, itemId, version } = item;
    for (const quizId of await idsOfAskingQuizzes(tx, item))
      await enqueue(regradeJob, { quizId, itemId, version, by: changedBy(actor) }, { courseId });
  },
});

/** Also those in the trash, which can be restored. */
async function idsOfAskingQuizzes(database: Database, { courseId, itemId }: NewVersion): Promise<string[]> {
  const db = tablesOf<QuizzesTables>(database);
  const quizzes = await db.selectFrom("quizzes").select("id").where("course_id", "=", courseId).execute();
  const rows = await db
    .selectFrom("quiz_answers")
    .select("quiz_id")
    .distinct()
    .where("quiz_id", "in", ["", ...quizzes.map(({ id }) => id)])
    .where("item_id", "=", itemId)
    .orderBy("quiz_id")
    .execute();
  return rows.map((row) => row.quiz_id);
}
