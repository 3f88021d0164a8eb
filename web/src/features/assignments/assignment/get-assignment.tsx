/** The page of an assignment: instructions and own work for students, tools for instructors. */

import { useParams, useRouter } from "@tanstack/react-router";
import type { ReactElement, ReactNode } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Assignment } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useIsLimited, useIsOpen } from "../../../shared/course/if-open.tsx";
import { lateRuleText } from "../../../shared/grading/late-rule.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ActivityHead } from "../../activities/activity/activity-head.tsx";
import { useTestTerms } from "../../autograders/tests-on-page.ts";
import { PreviewCourse } from "../../courses/course/preview-course.tsx";
import { WhatStaysOpen } from "../../materials/contents/what-stays-open.tsx";
import { AskTutor } from "../../tutor/chat/ask-button.tsx";
import { WorkMode } from "../../tutor/rules/work-mode.tsx";
import { Attachments } from "../attachments/attachments.tsx";
import { RubricView } from "../rubrics/rubric-view.tsx";
import { MyWork } from "../submissions/submit-assignment.tsx";
import "../messages.ts";
import "../assignments.css";

export function AssignmentPage() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const { history } = useRouter();
  const course = useRead("courses.getCourse", { courseId });
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const mayTeach = course.data?.mayTeach === true;
  const isOpenCourse = useIsOpen();
  const isLimited = useIsLimited(assignmentId);
  const teachesAll = !useIsLimited();
  // The course's header has loaded this, so a course without peer review costs no request.
  const enabled = useRead("courses.listFilledParts", { courseId }).data?.parts.includes("reviews") === true;
  const hasPeerReview = Boolean(
    useRead("reviews.findReviewRound", { assignmentId }, { enabled }).data?.round,
  );
  const path = places.assignment(courseId, assignmentId);
  const peerReview = {
    id: "peer-review",
    label: text("assignments.peerReview"),
    run: () => history.push(`${path}/peer-review`),
  };
  const tests = useTestTerms({ courseId, assignmentId });
  const isTested = tests !== null;
  const addTests = {
    id: "tests",
    label: text("assignments.addTests"),
    run: () => history.push(`${path}/tests`),
  };
  const actions = [...(isTested ? [] : [addTests]), ...(hasPeerReview ? [] : [peerReview])];
  return (
    <Loaded of={assignment}>
      {(found) => (
        <>
          <ActivityHead
            courseId={courseId}
            activityId={assignmentId}
            title={found.title}
            facts={lateRuleText(found) ?? ""}
            actions={teachesAll ? actions : []}
          >
            {mayTeach && found.state === "published" && <PreviewCourse courseId={courseId} />}
            {hasPeerReview && (
              <PlaceLink look="plain" href={`${path}/peer-review`}>
                {peerReview.label}
              </PlaceLink>
            )}
            {mayTeach && isTested && (
              <PlaceLink look="plain" href={`${path}/tests`}>
                {text("assignments.tests")}
              </PlaceLink>
            )}
            {!mayTeach && <AskTutor course={course.data} />}
            {mayTeach && isOpenCourse && (
              <PlaceLink look="plain" href={`${path}/edit`}>
                {text("edit")}
              </PlaceLink>
            )}
            {mayTeach && found.state === "published" && (
              <PlaceLink look="primary" icon="grade" href={places.submissions(courseId, assignmentId)}>
                {text("assignments.grade")}
              </PlaceLink>
            )}
          </ActivityHead>
          <div className="stack-wide">
            {tests?.isBroken && <Notice tone="danger">{text("assignments.testsBroken")}</Notice>}
            {inOrder(
              <Instructions
                key="instructions"
                assignment={found}
                mayChange={mayTeach && isOpenCourse && !isLimited}
                mayAsk={course.data?.myRole === "student" && isOpenCourse}
              />,
              course.data?.myRole === "student" ? <MyWork key="work" assignment={found} /> : null,
              isDone(found),
            )}
            <WorkMode courseId={courseId} workId={assignmentId} />
            <WhatStaysOpen courseId={courseId} activityId={assignmentId} />
          </div>
        </>
      )}
    </Loaded>
  );
}

/** After submitting, students see their result above the instructions. */
function isDone({ mine }: Assignment): boolean {
  return mine !== null && ["submitted", "late", "graded"].includes(mine.state);
}

/** The keys keep what's typed in the form when the order changes. */
function inOrder(instructions: ReactElement, work: ReactElement | null, isWorkFirst: boolean): ReactNode[] {
  return isWorkFirst ? [work, instructions] : [instructions, work];
}

interface InstructionsProps {
  readonly assignment: Assignment;
  readonly mayChange: boolean;
  readonly mayAsk: boolean;
}

function Instructions({ assignment, mayChange, mayAsk }: InstructionsProps) {
  const isUpcoming = assignment.mine?.state === "upcoming";
  return (
    <section className="section" aria-labelledby="instructions">
      <h2 id="instructions">{text("assignments.instructions")}</h2>
      {assignment.instructions.trim() === "" ? (
        <p className="soft">{text(isUpcoming ? "assignments.notOpen" : "assignments.noInstructions")}</p>
      ) : (
        <Markdown source={assignment.instructions} />
      )}
      <Attachments assignment={assignment} mayChange={mayChange} />
      {/* The rubric's read has no dates, so it wouldn't notice the opening by itself. */}
      {!isUpcoming && <RubricView assignmentId={assignment.assignmentId} />}
      {mayAsk && (
        <div>
          <PlaceLink
            look="plain"
            icon="thread"
            href={places.ask(assignment.courseId, { assignmentId: assignment.assignmentId })}
          >
            {text("assignments.ask")}
          </PlaceLink>
        </div>
      )}
    </section>
  );
}
