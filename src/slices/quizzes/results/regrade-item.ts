import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { gradesInForecast } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { itemVersions } from "#slices/question-bank/api.ts";
import { managesQuiz, quizRows } from "../policy.ts";
import { job, operation, type QuizzesTables } from "../tables.ts";
import { requireAsked } from "./answers.ts";
import { forecastGrades } from "./forecast.ts";
import { correctionsAfter, RegradeInput, regraderFor } from "./regrade.ts";
import { rescoreAnswers } from "./rescore.ts";

/** Full credit and dropping also apply to later attempts. Grades that people gave are never deleted. */
export const regradeItem = operation({
  name: "quizzes.regradeItem",
  summary: "Regrades a question in all attempts: by its current key, with full credit, or by dropping it.",
  kind: "command",
  input: RegradeInput.extend({ itemVersion: z.int().min(1).meta({ description: "From the preview." }) }),
  output: z.object({ jobId: z.string() }),
  policy: managesQuiz,
  refusals: { stale_version: "conflict" },
  async prepare({ input, found: { row: quiz }, read }) {
    const { itemId, action } = input;
    const newer = await read((db) => requireAsked(db, quiz, itemId));
    return forecastGrades(read, {
      quiz: { ...quiz, corrections: correctionsAfter(quiz, input) },
      itemId,
      columnsOf: action === "current_key" ? regraderFor(read, newer, input.asksTheSame) : () => null,
    });
  },
  changesGrades: ({ found, facts }) => gradesInForecast(found.courseId, facts),
  async handle({ input, found: { row, courseId }, actor, tx, now, enqueue }) {
    const { quizId, itemId, itemVersion, action, asksTheSame } = input;
    if ((await requireAsked(tx, row, itemId)).version !== itemVersion)
      throw new Refusal(
        "stale_version",
        "The question was edited after your preview. Check the preview again.",
      );
    await quizRows.update({ tx, actor, now }, row, { corrections: correctionsAfter(row, input) });
    const version = action === "current_key" ? itemVersion : null;
    const regrade = { quizId, itemId, version, asksTheSame, by: changedBy(actor) };
    return { jobId: await enqueue(regradeJob, regrade, { courseId }) };
  },
});

/** One attempt per step. Each reads the corrections again and only moves to newer versions, so regrades can overlap. */
export const regradeJob = job({
  name: "quizzes.regradeItem",
  title: "Regrade a quiz question",
  lane: lanes.bulk,
  inputSchema: z.object({
    quizId: z.string(),
    itemId: z.string(),
    version: z.int().nullable(),
    asksTheSame: z.boolean().exactOptional(),
    by: z.string().exactOptional(),
  }),
  async run({ input: { quizId, itemId, version, asksTheSame }, read, write, progress }) {
    const answers = await read((db) => answersTo(db, quizId, itemId));
    const [newer] =
      version === null || answers.length === 0
        ? []
        : await read((db) => itemVersions(db, [{ itemId, version }]));
    const regraded = newer === undefined ? async () => null : regraderFor(read, newer, asksTheSame);
    for (const [done, { id }] of answers.entries()) {
      progress(done / answers.length, `${done} of ${answers.length} attempts`);
      await rescoreAnswers({ read, write }, [{ id }], regraded);
    }
    return { attempts: answers.length };
  },
});

function answersTo(db: Kysely<QuizzesTables>, quizId: string, itemId: string) {
  return db
    .selectFrom("quiz_answers")
    .select("id")
    .where("quiz_id", "=", quizId)
    .where("item_id", "=", itemId)
    .execute();
}
