/** A regrade asks once. The server still says what would really change, and people are asked again if their preview didn't show that. */
import type { GradeChanges, ReadOutput } from "../../../client/contract.ts";
import { gradeQuestion, onGradeQuestion } from "../../../client/grade-changes.ts";

type Preview = { readonly pages: readonly Pick<ReadOutput<"quizzes.previewRegrade">, "items">[] };

export function acceptPreviewed(quizId: string, preview: Preview | undefined, regrade: Promise<unknown>) {
  const shown = new Map(preview?.pages.flatMap(({ items }) => items).map((row) => [row.studentId, row]));
  const isShown = (grade: GradeChanges["grades"][number]) =>
    grade.activityId === quizId &&
    grade.pointsBefore === shown.get(grade.studentId)?.before &&
    grade.pointsAfter === shown.get(grade.studentId)?.after &&
    grade.pointsMaxBefore === grade.pointsMaxAfter;
  const areShown = ({ grades, gradeCount, totalCount, anonymousWork }: GradeChanges) =>
    grades.filter(isShown).length === gradeCount && totalCount + anonymousWork.length === 0;
  const stopListening = onGradeQuestion(() => {
    const question = gradeQuestion();
    if (question && areShown(question.changes)) question.answer(true);
  });
  return regrade.finally(stopListening);
}
