/** The Grade tab of an assignment: the way into the grader, help from AI, and the scores of its tests. */
import { useState } from "react";
import type { Assignment, Course } from "../../../client/contract.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { GradingRow, gradingLabel } from "../../../shared/work/grading-row.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { GradeWithAi } from "../../ai-grading/task/open-task.tsx";
import { GradingDialog } from "../deadlines/update-grading.tsx";
import "../../../shared/grading/grading-messages.ts";
import "../staff-messages.ts";

const Scores = lazyPart(async () => (await import("../../autograders/list-test-scores.tsx")).Scores);

interface GradingProps {
  readonly assignment: Assignment;
  readonly course: Course;
  readonly isTested: boolean;
}

export function Grading({ assignment, course, isTested }: GradingProps) {
  const { courseId, assignmentId, counts } = assignment;
  const { submitted = 0, toGrade = 0 } = counts ?? {};
  const [isSettingUp, setSettingUp] = useState(false);
  return (
    <>
      <div className="stack">
        {submitted === 0 ? (
          <EmptyState
            icon="grade"
            title={text("assignments.noSubmissions")}
            hint={text("assignments.noSubmissionsHint")}
          />
        ) : (
          <ul className="list">
            <GradingRow
              title={text("assignments.allSubmissions")}
              graded={Math.max(0, submitted - toGrade)}
              total={submitted}
            >
              <PlaceLink look="plain" href={places.grade(courseId, assignmentId)}>
                {gradingLabel(toGrade)}
              </PlaceLink>
            </GradingRow>
          </ul>
        )}
        <div className="row">
          {submitted > 0 && <GradeWithAi courseId={courseId} workId={assignmentId} />}
          {isTested && submitted > 0 && !course.isLimited && (
            <PlaceLink look="plain" href={`${places.assignment(courseId, assignmentId)}/similarity`}>
              {text("ai.similarPrograms")}
            </PlaceLink>
          )}
          {course.mayManage && isOpen(course) && (
            <Button onPress={() => setSettingUp(true)}>{text("grading.settings")}</Button>
          )}
        </div>
      </div>
      {isTested && submitted > 0 && !course.isLimited && <Scores assignment={assignment} />}
      {isSettingUp && (
        <GradingDialog courseId={courseId} assignmentId={assignmentId} onClose={() => setSettingUp(false)} />
      )}
    </>
  );
}
