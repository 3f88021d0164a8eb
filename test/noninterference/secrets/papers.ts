/** Secrets of paper exams. */
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { secret, staff, staffAndStudent } from "../secret.ts";

export const paperSecrets = [
  secret(
    "the questions of a paper exam, and a paper that isn't returned",
    staff,
    async ({ teacher, student, test, courseId, text, either }) => {
      const { examId } = await buildPaperExam(test, teacher.token, { courseId, text: text() });
      await teacher.does("activities.updateActivity", { activityId: examId, published: false });
      const { answerId } = await buildPaper(test, examId, student.id, text());
      await teacher.does("paper-exams.gradePaperAnswer", {
        answerId,
        version: 1,
        points: either(2, 9),
        comment: text(),
      });
    },
  ),
  secret(
    "a returned paper, and its regrade request",
    staffAndStudent,
    async ({ teacher, student, test, courseId, text }) => {
      const { examId, questionId } = await buildPaperExam(test, teacher.token, { courseId });
      const { answerId } = await buildPaper(test, examId, student.id, text());
      await teacher.does("paper-exams.gradePaperAnswer", {
        answerId,
        version: 1,
        points: 5,
        comment: text(),
      });
      await teacher.does("paper-exams.returnPapers", { examId });
      await student.does("paper-exams.requestPaperRegrade", { examId, questionId, reason: text() });
    },
  ),
];
