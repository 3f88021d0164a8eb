/** The page of an assignment: instructions and own work for students, tools for instructors. */

import { useParams } from "@tanstack/react-router";
import { type ReactElement, type ReactNode, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Assignment } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { AssignedTo } from "../../../shared/assign/assigned-to.tsx";
import { HiddenByModule } from "../../../shared/course/hidden-by-module.tsx";
import { IfOpen, UnlessLimited, useIsLimited, useIsOpen } from "../../../shared/course/if-open.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, PageHead } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { PreviewCourse } from "../../courses/course/preview-course.tsx";
import { AskTutor } from "../../tutor/chat/ask-button.tsx";
import { WorkMode } from "../../tutor/rules/work-mode.tsx";
import { Attachments } from "../attachments/attachments.tsx";
import { LateDeductions } from "../deadlines/late-deductions.tsx";
import { RubricView } from "../rubrics/rubric-view.tsx";
import { MyWork } from "../submissions/submit-assignment.tsx";
import { AssignmentFacts, Counts, MyStateBadge } from "./assignment-facts.tsx";
import { PeerReviewLink } from "./peer-review-link.tsx";
import "../messages.ts";

const ActionsMenu = lazyPart(async () => (await import("../../../shared/actions-menu.tsx")).ActionsMenu);
const ExtensionsDialog = lazyPart(async () => (await import("../deadlines/extensions.tsx")).ExtensionsDialog);

export function AssignmentPage() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const [isExtending, setExtending] = useState(false);
  const update = useCommand("assignments.updateAssignment");
  const course = useRead("courses.getCourse", { courseId });
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const mayTeach = course.data?.mayTeach === true;
  const isOpenCourse = useIsOpen();
  const isLimited = useIsLimited(assignmentId);
  return (
    <Loaded of={assignment}>
      {(found) => (
        <>
          <PageHead
            title={found.title}
            path={
              <Breadcrumbs>
                <PlaceLink href={`/courses/${courseId}`}>{course.data?.title ?? "…"}</PlaceLink>
                <PlaceLink href={places.assignments(courseId)}>{text("assignments.title")}</PlaceLink>
              </Breadcrumbs>
            }
            lead={
              <p className="row soft">
                <AssignmentFacts assignment={found} />
                {found.state === "draft" && <Badge>{text("assignments.draft")}</Badge>}
                {found.mine !== null && <MyStateBadge state={found.mine.state} />}
                {found.counts !== null && found.state === "published" && <Counts counts={found.counts} />}
              </p>
            }
            actions={
              !mayTeach ? (
                <>
                  <PeerReviewLink assignment={found} mayTeach={false} />
                  <AskTutor course={course.data} />
                </>
              ) : (
                <>
                  {found.state === "published" && <PreviewCourse courseId={courseId} />}
                  <PeerReviewLink assignment={found} mayTeach />
                  <IfOpen>
                    <Button onPress={() => setExtending(true)}>{text("extensions.title")}</Button>
                    <PlaceLink look="plain" href={`${places.assignment(courseId, assignmentId)}/edit`}>
                      {text("edit")}
                    </PlaceLink>
                  </IfOpen>
                  {found.state === "draft" ? (
                    <IfOpen>
                      <UnlessLimited activityId={assignmentId}>
                        <Button
                          look="primary"
                          isPending={update.isPending}
                          onPress={() =>
                            void update
                              .run({ assignmentId, version: found.version, published: true })
                              .then(() => toast(text("assignments.publishedNow", { title: found.title })))
                              .catch(() => undefined)
                          }
                        >
                          {text("assignments.publish")}
                        </Button>
                      </UnlessLimited>
                    </IfOpen>
                  ) : (
                    <PlaceLink
                      look="primary"
                      icon="grade"
                      href={`${places.assignment(courseId, assignmentId)}/submissions`}
                    >
                      {text("assignments.grade")}
                    </PlaceLink>
                  )}
                  <ActionsMenu kind="assignment" id={assignmentId} title={found.title} actions={[]} />
                </>
              )
            }
          />
          <div className="stack-wide">
            <AssignedTo courseId={courseId} id={assignmentId} />
            {mayTeach && <HiddenByModule courseId={courseId} id={assignmentId} />}
            {mayTeach && isOpenCourse && (
              <UnlessLimited>
                <LateDeductions assignmentId={assignmentId} />
              </UnlessLimited>
            )}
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
          </div>
          {isExtending && <ExtensionsDialog assignment={found} onClose={() => setExtending(false)} />}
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
