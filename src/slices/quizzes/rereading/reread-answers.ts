/** Regrades the answers of a quiz that Lyceum 0.4 scored, after a preview. */
import { z } from "zod";
import { lanes } from "#kernel/declare/job.ts";
import { pageFields } from "#kernel/declare/paging.ts";
import { gradesInForecast } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { managesQuiz } from "../policy.ts";
import { forecastAttempts, forecastGrades } from "../results/forecast.ts";
import { PreviewedGrades, previewedGrades } from "../results/previewed-grades.ts";
import { rescoreAnswers } from "../results/rescore.ts";
import { quizIdField } from "../schema.ts";
import { job, operation } from "../tables.ts";
import { earlierAnswerIds, rereadColumns, rereadingOf } from "./earlier-answers.ts";

/** Changes nothing. */
export const previewRereading = operation({
  name: "quizzes.previewRereading",
  summary: "Shows whose grade would change if the answers that Lyceum 0.4 scored were read again.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ quizId: quizIdField, ...pageFields }),
  output: PreviewedGrades,
  policy: managesQuiz,
  async prepare({ found: { row: quiz }, read }) {
    return { quiz, forecasts: await forecastAttempts(read, await rereadingOf(read, quiz)) };
  },
  handle: ({ input, facts, db }) => previewedGrades(db, facts, input),
});

/** Grades that people gave, full credit and dropped questions stay as they are. */
export const rereadAnswers = operation({
  name: "quizzes.rereadAnswers",
  summary: "Regrades all numbers and mathematics in a quiz that Lyceum 0.4 scored.",
  kind: "command",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({ jobId: z.string() }),
  policy: managesQuiz,
  prepare: async ({ found, read }) => forecastGrades(read, await rereadingOf(read, found.row)),
  changesGrades: ({ found, facts }) => gradesInForecast(found.courseId, facts),
  async handle({ input: { quizId }, found: { courseId }, actor, enqueue }) {
    return { jobId: await enqueue(rereadJob, { quizId, courseId, by: changedBy(actor) }) };
  },
});

/** One attempt per step, so that no student sees or is notified of a grade that is half regraded. */
export const rereadJob = job({
  name: "quizzes.rereadAnswers",
  title: "Regrade a quiz",
  lane: lanes.bulk,
  inputSchema: z.object({ quizId: z.string(), courseId: z.string(), by: z.string().exactOptional() }),
  async run({ input: { quizId, courseId }, read, write, progress }) {
    const answers = await read((db) => earlierAnswerIds(db, { id: quizId, course_id: courseId }));
    const attempts = [...Map.groupBy(answers, (row) => row.attempt_id).values()];
    for (const [done, own] of attempts.entries()) {
      progress(done / attempts.length, `${done} of ${attempts.length} attempts`);
      await rescoreAnswers({ read, write }, own, (answer) => rereadColumns(read, answer));
    }
    return { attempts: attempts.length };
  },
});
