/** What returned papers will have once a job has updated them, so that the instructor can be asked first. */

import type { ForecastPoints, GradeForecast } from "#kernel/contributions/grade-changes.ts";
import { loadAnswerScores } from "#slices/grading/api.ts";
import { questionsOf } from "../exam/exams.ts";
import type { Db, ExamRow, PaperRow } from "../tables.ts";
import { automaticPoints } from "./automatic-points.ts";
import { isPlaced, papersByStudent, papersOf } from "./papers.ts";
import { scaledAnswer } from "./scaled-answer.ts";
import { totalOf } from "./settle.ts";

/** The paper that counts for each student, by the student's id, if it was returned. */
export async function returnedPapers(db: Db, exam: Pick<ExamRow, "id">): Promise<[string, PaperRow][]> {
  const studentIds = (await papersOf(db, exam)).flatMap((row) => row.student_id ?? []);
  if (studentIds.length === 0) return [];
  return [...(await papersByStudent(db, exam.id, studentIds))].filter(
    ([, paper]) => paper.returned_at !== null,
  );
}

/** The points that `settlePaper` will give for the questions as they are saved now. */
export async function forecastPapers(db: Db, exam: Pick<ExamRow, "id">): Promise<GradeForecast> {
  const points = new Map<string, ForecastPoints>();
  const papers = (await returnedPapers(db, exam)).filter(([, paper]) => paper.is_ready);
  if (papers.length === 0) return { activityId: exam.id, points };
  const paperIds = papers.map(([, { id }]) => id);
  const questions = await questionsOf(db, exam);
  const scoreOf = await loadAnswerScores(db, paperIds);
  const pages = await db.selectFrom("paper_pages").selectAll().where("paper_id", "in", paperIds).execute();
  const pagesOf = Map.groupBy(pages.filter(isPlaced), (page) => page.paper_id);
  const answers = await db
    .selectFrom("paper_answers")
    .select(["paper_id", "question_id", "hundredths"])
    .where("paper_id", "in", paperIds)
    .execute();
  const answersOf = Map.groupBy(answers, (answer) => answer.paper_id);
  for (const [studentId, paper] of papers) {
    const hundredths = totalOf(
      questions.map((question) => {
        const score = scoreOf({ work_id: paper.id, part_id: question.id });
        const answer = answersOf.get(paper.id)?.find((each) => each.question_id === question.id);
        if (!score) return automaticPoints(question, pagesOf.get(paper.id) ?? [], answer);
        const isCurrent = score.hundredths_max === question.hundredths_max;
        return (isCurrent ? score : scaledAnswer(score, question.hundredths_max)).hundredths;
      }),
    );
    if (hundredths !== paper.hundredths) points.set(studentId, { hundredths });
  }
  return { activityId: exam.id, points };
}
