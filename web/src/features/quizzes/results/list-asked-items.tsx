/** The questions that students got, to grade or regrade one at a time. */

import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { SectionFilter, useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { GradingReport } from "../../../shared/grading/grading-report.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { GradingRow, gradingLabel } from "../../../shared/work/grading-row.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import { Regrade } from "./regrade-item.tsx";
import { QuestionGraders } from "./set-question-graders.tsx";
import "../../question-bank/bank/messages.ts";
import "./messages.ts";

export function Grading() {
  const quiz = useQuiz();
  const list = usePages("quizzes.listAskedItems", {
    quizId: quiz.quizId,
    ...useSectionFilter(quiz.courseId),
  });
  const job = list.data?.pages[0]?.job ?? null;
  const mayManage = useRead("courses.getCourse", { courseId: quiz.courseId }).data?.mayManage === true;
  const [reportId, setReportId] = useState<string | null>(null);
  const hasSections =
    (useRead("courses.listSections", { courseId: quiz.courseId }).data?.items.length ?? 0) > 0;
  const [assigning, setAssigning] = useState<ReadOutput<"quizzes.listAskedItems">["items"][number] | null>(
    null,
  );
  return (
    <div className="stack">
      <SectionFilter courseId={quiz.courseId} />
      {job !== null && <JobProgress job={job} label={text("regrade.running")} />}
      <Paged of={list}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="grade" title={text("results.none")} hint={text("results.noneGrading")} />
          ) : (
            <ul className="list">
              {items.map((item) => (
                <GradingRow
                  key={item.itemId}
                  title={<ItemTitle title={item.title} />}
                  hint={text(`bank.type.${item.type}`)}
                  graded={item.answers - item.toGrade}
                  total={item.answers}
                >
                  {item.graderIds.length > 0 && (
                    <Badge>{text("results.gradersCount", { count: item.graderIds.length })}</Badge>
                  )}
                  {item.correction !== null && <Badge>{text(`regrade.is.${item.correction}`)}</Badge>}
                  {item.correction === null && item.isEdited && (
                    <Badge tone="warm">{text("regrade.isEdited")}</Badge>
                  )}
                  {mayManage && item.gradedByHand > 0 && (
                    <Button onPress={() => setReportId(item.itemId)}>{text("gradingReport.title")}</Button>
                  )}
                  {quiz.mayManage && hasSections && (
                    <Button onPress={() => setAssigning(item)}>{text("results.graders")}</Button>
                  )}
                  <Regrade item={item} />
                  {item.answers > 0 && (
                    <PlaceLink look="plain" href={`${quizPath(quiz)}/grade/${item.itemId}`}>
                      {gradingLabel(item.toGrade)}
                    </PlaceLink>
                  )}
                </GradingRow>
              ))}
            </ul>
          )
        }
      </Paged>
      {assigning !== null && <QuestionGraders item={assigning} onClose={() => setAssigning(null)} />}
      {reportId !== null && (
        <GradingReport
          part={{ activityId: quiz.quizId, partId: reportId }}
          onClose={() => setReportId(null)}
        />
      )}
    </div>
  );
}
