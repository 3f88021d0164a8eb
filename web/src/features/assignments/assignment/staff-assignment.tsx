/** How an assignment fills the page of all work for people who teach. */

import { useRouter } from "@tanstack/react-router";
import type { ReactNode } from "react";
import type { Assignment, Course } from "../../../client/contract.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { places } from "../../../shared/links/place-link.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ActivityPageProps } from "../../activities/page/activity-head.tsx";
import { ActivityPage } from "../../activities/page/activity-page.tsx";
import { useTestTerms } from "../../autograders/tests-on-page.ts";
import { PreviewCourse } from "../../courses/course/preview-course.tsx";
import "../../../shared/grading/grading-messages.ts";
import "../staff-messages.ts";

const waiting = <Skeleton />;
const Details = lazyPart(async () => (await import("./edit-assignment.tsx")).AssignmentDetails, waiting);
const Rubric = lazyPart(async () => (await import("../rubrics/edit-rubric.tsx")).RubricEditor, waiting);
const Tests = lazyPart(async () => (await import("../../autograders/get-tests.tsx")).Tests, waiting);
const Submissions = lazyPart(
  async () => (await import("../submissions/get-submitted-assignment.tsx")).Submissions,
  waiting,
);
const Grading = lazyPart(async () => (await import("../grading/grading-tab.tsx")).Grading, waiting);
const Statistics = lazyPart(async () => (await import("../grading/statistics.tsx")).Statistics, waiting);
const TestStatistics = lazyPart(
  async () => (await import("../../autograders/get-test-statistics.tsx")).TestStatistics,
  waiting,
);

interface StaffAssignmentProps {
  readonly head: Pick<ActivityPageProps, "courseId" | "activityId" | "title" | "facts">;
  readonly assignment: Assignment;
  readonly course: Course;
  readonly overview: ReactNode;
  /** The link to its peer review, if it has one. */
  readonly peerReview: ReactNode;
}

export function StaffAssignment({ head, assignment, course, overview, peerReview }: StaffAssignmentProps) {
  const { history } = useRouter();
  const { courseId, assignmentId, instructions, attachments } = assignment;
  const isTested = useTestTerms(assignment) !== null;
  const addPeerReview = {
    id: "peer-review",
    label: text("assignments.peerReview"),
    run: () => history.push(`${places.assignment(courseId, assignmentId)}/peer-review`),
  };
  const hasTask = instructions.trim() !== "" || attachments.length > 0;
  return (
    <ActivityPage
      {...head}
      facts={inOneLine(isTested && text("assignments.withTests"), head.facts ?? "")}
      buttons={
        <>
          {assignment.state === "published" && <PreviewCourse courseId={courseId} />}
          {peerReview}
        </>
      }
      actions={peerReview || course.isLimited ? [] : [addPeerReview]}
      // The scores of tests become grades in one step, under Grade.
      steps={{ grade: isTested ? "grading" : "grade" }}
      beforePublishing={
        <>
          {!hasTask && <Notice tone="warm">{text("assignments.publishWithoutTask")}</Notice>}
          <p>{text("assignments.publishNotifies")}</p>
        </>
      }
      tabs={{
        overview: [{ content: overview }],
        setUp: [
          isOpen(course) && {
            content: <Details course={course} />,
            hasMainButton: true,
            draft: `assignment:${assignmentId}`,
          },
          {
            address: "rubric",
            label: text("rubric.title"),
            content: <Rubric />,
            hasMainButton: true,
            draft: `rubric:${assignmentId}`,
          },
          {
            address: "tests",
            label: text("assignments.tests"),
            content: <Tests />,
            hasMainButton: true,
            comesBeforePublishing: !isTested,
          },
        ],
        submissions: [{ content: <Submissions /> }],
        grade: [{ content: <Grading assignment={assignment} course={course} isTested={isTested} /> }],
        statistics: [
          (course.mayManage || isTested) && {
            content: (
              <>
                {isTested && <TestStatistics assignment={assignment} />}
                {course.mayManage && <Statistics assignmentId={assignmentId} />}
              </>
            ),
          },
        ],
      }}
    />
  );
}
