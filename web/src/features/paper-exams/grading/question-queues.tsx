/** The Grade tab: papers are graded one question at a time. */

import { useRouter } from "@tanstack/react-router";
import { command, read } from "../../../client/client.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { GradingRow, gradingLabel } from "../../../shared/work/grading-row.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { GradeHandwriting } from "../../ai-grading/task/open-task.tsx";
import { type Exam, orToast, type StaffProps, useExam } from "../exam-page.tsx";

export const labelIn = (exam: Exam, id: string) =>
  exam.questions.find(({ questionId }) => questionId === id)?.label ?? "";

export function QuestionQueues(props: StaffProps) {
  const { exam, progress } = props;
  const { courseId, examId } = useExam();
  const openGrader = useOpenGrader();
  if (progress.questions.every(({ answers }) => answers === 0))
    return (
      <EmptyState
        icon="grade"
        title={text("paper.noPapers")}
        hint={text(exam.isHomework ? "paper.noHomework" : "paper.noAnswers")}
      />
    );
  return (
    <>
      <RegradeRequests {...props} />
      <ul className="list">
        {progress.questions.map(({ questionId, answers, graded, isAutomatic }) => {
          const label = labelIn(exam, questionId);
          const isDone = graded === answers;
          return (
            <GradingRow
              key={questionId}
              title={text(isAutomatic ? "paper.automaticQuestion" : "paper.question", { label })}
              graded={graded}
              total={answers}
            >
              {!isAutomatic && !isDone && (
                <GradeHandwriting work={{ courseId, workId: examId, partId: questionId }}>
                  {text("paper.question", { label })}
                </GradeHandwriting>
              )}
              <Button isDisabled={answers === 0} onPress={() => openGrader(questionId, isDone)}>
                {gradingLabel(answers - graded)}{" "}
                <span className="visually-hidden">{text("paper.question", { label })}</span>
              </Button>
            </GradingRow>
          );
        })}
      </ul>
    </>
  );
}

/** Returns a function that opens a question's first answer that no other grader has claimed, or its very first answer if all are graded. */
export function useOpenGrader() {
  const { examId, path } = useExam();
  const { history } = useRouter();
  async function start(questionId: string, isDone: boolean) {
    const claimed = isDone
      ? undefined
      : (await command("paper-exams.claimPaperAnswers", { examId, questionId }, crypto.randomUUID()))
          .answerIds[0];
    if (claimed !== undefined) return history.push(`${path}/answers/${claimed}`);
    // If other graders have claimed all ungraded answers, open the last of these anyway, because its grader may have left.
    const { answers } = await read("paper-exams.listPaperAnswers", { examId, questionId });
    if (!isDone) toast(text("paper.withOthers"));
    history.push(
      `${path}/answers/${(answers.findLast(({ points }) => points === null) ?? answers[0])?.answerId}`,
    );
  }

  return (questionId: string, isDone: boolean) => orToast(start(questionId, isDone));
}

export function RegradeRequests({ exam, progress: { regradeRequests } }: StaffProps) {
  const { path } = useExam();
  if (regradeRequests.length === 0) return null;
  return (
    <Notice tone="warm" title={text("grading.regradeRequests")}>
      <ul>
        {regradeRequests.map(({ answerId, questionId, paperNumber }) => (
          <li key={answerId}>
            <PlaceLink href={`${path}/answers/${answerId}`}>
              {text("paper.answerName", { label: labelIn(exam, questionId), number: paperNumber })}
            </PlaceLink>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
