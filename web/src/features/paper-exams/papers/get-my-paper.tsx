/** A student's returned paper, or their homework until then. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import { runCommand, useRead } from "../../../client/data.ts";
import { MyRegradeRequests } from "../../../shared/grading/regrade-requests.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { GradeOrigin } from "../../ai-grading/decisions/get-grade-origin.tsx";
import type { Exam } from "../exam-page.tsx";
import { useExam } from "../exam-page.tsx";
import { Practice } from "./find-paper-practice.tsx";
import { GradedPaper } from "./graded-paper.tsx";
import { Homework } from "./submit-homework.tsx";

export function MyPaper({ exam }: { readonly exam: Exam }) {
  const { examId } = useExam();
  return (
    <Loaded of={useRead("paper-exams.getMyPaper", { examId })}>
      {({ paper, homework }) =>
        paper !== null ? (
          <GradedPaper
            paper={paper}
            actionOf={({ questionId, answerId, regradeRequests, regradeEndsAt }) => (
              <>
                {answerId !== null && <GradeOrigin answerId={answerId} />}
                <MyRegradeRequests
                  id={questionId}
                  requests={regradeRequests}
                  until={regradeEndsAt}
                  onRequest={(reason, key) =>
                    runCommand("paper-exams.requestPaperRegrade", { examId, questionId, reason }, key)
                  }
                />
              </>
            )}
            footOf={({ questionId, points, pointsMax }) =>
              points !== null && points < pointsMax && <Practice examId={examId} questionId={questionId} />
            }
          />
        ) : homework !== null ? (
          <div className="stack-wide">
            {exam.instructions !== "" && <Markdown source={exam.instructions} />}
            <Homework key={homework.submittedAt} exam={exam} homework={homework} />
          </div>
        ) : (
          <EmptyState icon="file" title={text("paper.notReturned")} hint={text("paper.notReturnedHint")} />
        )
      }
    </Loaded>
  );
}
