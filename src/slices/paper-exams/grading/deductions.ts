import type { Subject } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type ForecastPoints, watchGradesInStep } from "#kernel/contributions/grade-changes.ts";
import type { GradedPart } from "#slices/grading/api.ts";
import { afterChange, gradedPapers, scoreOfAnswer, scoresOfQuestion } from "#slices/grading/api.ts";
import { questionsOf } from "../exam/exams.ts";
import { returnedPapers } from "../papers/forecast.ts";
import { settlePaper } from "../papers/settle.ts";
import type { PaperExamsTables } from "../tables.ts";
import { gradeOfAnswer, placeOf, writeAnswer } from "./scores.ts";

const tables = (database: Database) => tablesOf<PaperExamsTables>(database);

/** The answers that people have graded, each as its score with the answer's id. */
async function gradedAnswers(database: Database, { activity, partId }: GradedPart) {
  const scores = await scoresOfQuestion(database, activity.id, partId);
  const rows = await tables(database)
    .selectFrom("paper_answers as answer")
    .innerJoin("papers", "papers.id", "answer.paper_id")
    .select(["answer.id", "paper_id", "number", "returned_at"])
    .where("question_id", "=", partId)
    .orderBy("answer.id")
    .execute();
  return rows.flatMap((row) => {
    const score = scores.get(row.paper_id);
    return score === undefined ? [] : { ...score, ...row };
  });
}

/** The contribution of exams, or of homework. */
export const deductionsFor = ({ kind }: Subject) =>
  gradedPapers({
    kind,
    hundredthsMax: async (database, { activity, partId }) =>
      (await questionsOf(tables(database), activity)).find(({ id }) => id === partId)?.hundredths_max ?? null,
    graded: async ({ database }, part) =>
      (await gradedAnswers(database, part)).map(({ id, hundredths, deductions, ...row }) => ({
        ...{ id, hundredths, deductions },
        label: `#${row.number}`,
        hundredthsMax: row.hundredths_max,
        isReleased: row.returned_at !== null,
        givenBy: [{ graderId: row.graded_by, hundredths }],
      })),
    deducted: async (database, part) =>
      (await gradedAnswers(database, part)).filter(({ deductions }) => deductions !== null),
    async forecast(read, { activity, partId }, change) {
      const scores = await read((database) => scoresOfQuestion(database, activity.id, partId));
      const papers = await read((database) => returnedPapers(tables(database), activity));
      const points = new Map<string, ForecastPoints>();
      for (const [studentId, paper] of papers) {
        const score = scores.get(paper.id);
        const after = score && afterChange(score, change, score.hundredths_max);
        if (after && after.hundredths !== score.hundredths && paper.hundredths !== null)
          points.set(studentId, { hundredths: paper.hundredths + after.hundredths - score.hundredths });
      }
      return { activityId: activity.id, points };
    },
    async update(given, id, change) {
      const step = { ...given, tx: tables(given.tx) };
      const answer = await step.tx
        .selectFrom("paper_answers")
        .selectAll()
        .where("id", "=", id)
        .executeTakeFirst();
      const score = answer && (await scoreOfAnswer(step.tx, placeOf(answer)));
      const after = score && afterChange(score, change, score.hundredths_max);
      if (!answer || !score || !after) return;
      const announce = await watchGradesInStep(step, step.slices, await gradeOfAnswer(step.tx, answer));
      await writeAnswer(step, answer, {
        score: { ...score, ...after },
        kind: "rubric",
        changed_by: change.by,
      });
      await settlePaper(step, answer.paper_id);
      await announce();
    },
  });
