/** The Overview tab: what waits for a person, how far scanning is, and the questions. */
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { text } from "../../../ui/text.ts";
import { WorkMode } from "../../tutor/rules/work-mode.tsx";
import { type StaffProps, useExam } from "../exam-page.tsx";
import { RegradeRequests } from "../grading/question-queues.tsx";
import { FilesBeingRead, UnreadableFiles } from "../papers/unreadable-files.tsx";

export function ExamOverview(props: StaffProps) {
  const { exam, progress } = props;
  const { courseId, examId } = useExam();
  const points = pointsText(exam.questions.reduce((sum, { pointsMax }) => sum + pointsMax, 0));
  return (
    <>
      <FilesBeingRead />
      <UnreadableFiles />
      <RegradeRequests {...props} />
      {exam.instructions !== "" && (
        <section className="section" aria-labelledby="instructions">
          <h2 id="instructions">{text("paper.instructions")}</h2>
          <Markdown source={exam.instructions} />
        </section>
      )}
      <section className="section" aria-labelledby="questions">
        <h2 id="questions">{text("paper.questions")}</h2>
        <p className="soft">
          {text("paper.questionCount", { count: exam.questions.length, points })}.{" "}
          {text(`paper.createHint.${exam.isHomework ? "homework" : "exam"}`)}
        </p>
        {!exam.isHomework && progress.papers > 0 && (
          <p className="soft">{text("paper.matched", { count: progress.matched, total: progress.papers })}</p>
        )}
        {exam.questions.length > 0 && (
          <ul className="list">
            {exam.questions.map(({ questionId, label, pointsMax }) => (
              <li key={questionId}>
                <span className="grow">{text("paper.question", { label })}</span>
                <span className="soft number">{text("paper.questionPoints", { count: pointsMax })}</span>
              </li>
            ))}
          </ul>
        )}
      </section>
      <WorkMode courseId={courseId} workId={examId} />
    </>
  );
}
