/** The grader: a student's work next to the grading form. */

import { useParams, useRouter, useSearch } from "@tanstack/react-router";
import { useCallback, useEffect, useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { commandOnce, isNotFound } from "../../../client/client.ts";
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { BeforeDeadline } from "../../../shared/grading/before-deadline.tsx";
import { type Claim, ClaimNotice, claimNext, useClaimed } from "../../../shared/grading/claims.tsx";
import { usePagingKeys } from "../../../shared/grading/keys.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Badge, EmptyState, PageTitle, Skeleton } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ReleaseWhenGraded } from "../../activities/page/release-button.tsx";
import { GraderResults, useTestTerms } from "../../autograders/tests-on-page.ts";
import { AnnotatedWork } from "../annotations/annotated-work.tsx";
import { usePapers } from "../annotations/annotation.ts";
import { UnsentNotes } from "../annotations/unsent-notes.tsx";
import { StaffSubmission } from "../submissions/staff-submission.tsx";
import { ChooseAttempt } from "./choose-attempt.tsx";
import { FeedbackFiles } from "./feedback-files.tsx";
import { draftIdOf, GradeForm } from "./grade-form.tsx";
import { GradeHistory } from "./grade-history.tsx";
import { ProvisionalGrades } from "./provisional-grades.tsx";
import "../../materials/messages.ts";
import "../../../shared/grading/grading-messages.ts";
import "../../../shared/files/reader.css";
import "../../../shared/grading/grading.css";

function useSubmissionClaim(courseId: string, assignmentId: string): Claim {
  const { sectionId } = useSectionFilter(courseId);
  return useCallback(
    (submissionId) => commandOnce("assignments.claimSubmission", { assignmentId, sectionId, submissionId }),
    [assignmentId, sectionId],
  );
}

/** Opens the submission from `?submission=`, or else the first ungraded one that no other grader has, or else the first. */
export function GradePage() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const { submission } = useSearch({ strict: false });
  const section = useSectionFilter(courseId);
  const claim = useSubmissionClaim(courseId, assignmentId);
  const claimed = useClaimed(submission === undefined ? claim : null);
  const first = useRead(
    "assignments.listSubmissions",
    { assignmentId, filter: claimed?.withOthers ? "to_grade" : "work", limit: 1, ...section },
    { enabled: claimed?.claimedId === null, live: false },
  );
  const { history } = useRouter();
  // The first ungraded submission changes as people grade, so the address must name it.
  const firstId = claimed && (claimed.claimedId ?? first.data?.items[0]?.submissionId);
  useEffect(() => {
    if (firstId) history.replace(places.grade(courseId, assignmentId, firstId));
  }, [firstId, history, courseId, assignmentId]);
  // The key resets everything below for each student.
  if (submission !== undefined) return <OneSubmission key={submission} submissionId={submission} />;
  if (first.data?.items.length === 0) return <NotHere courseId={courseId} assignmentId={assignmentId} />;
  return <Waiting error={first.error} onRetry={() => void first.refetch()} />;
}

function OneSubmission({ submissionId }: { readonly submissionId: string }) {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const section = useSectionFilter(courseId);
  const [attempt, setAttempt] = useState<number>();
  const found = useRead("assignments.getSubmission", { submissionId, attempt, filter: "work", ...section });
  const { data } = found;
  const isElsewhere =
    isNotFound(found.error) || (data !== undefined && data.assignment.assignmentId !== assignmentId);
  if (isElsewhere) return <NotHere courseId={courseId} assignmentId={assignmentId} />;
  // Never show the previous student's work while the next one loads.
  if (data === undefined || data.work.submissionId !== submissionId)
    return <Waiting error={found.error} onRetry={() => void found.refetch()} />;
  return <Desk found={data} onStale={found.refetch} onOpen={setAttempt} />;
}

function Waiting({ error, onRetry }: { readonly error: unknown; readonly onRetry: () => void }) {
  return (
    <div className="page grader">
      <UnsentNotes />
      <ErrorNotice error={error} onRetry={onRetry} />
      {error === null && <Skeleton lines={6} />}
    </div>
  );
}

function NotHere({ courseId, assignmentId }: { readonly courseId: string; readonly assignmentId: string }) {
  return (
    <div className="page">
      <EmptyState icon="grade" title={text("grading.notFound")} hint={text("grading.notFoundHint")}>
        <PlaceLink look="plain" href={places.submissions(courseId, assignmentId)}>
          {text("grading.back")}
        </PlaceLink>
      </EmptyState>
    </div>
  );
}

interface DeskProps {
  readonly found: SubmissionToGrade;
  readonly onStale: () => Promise<unknown>;
  /** Opens another attempt, or the one that waits for a grader. */
  readonly onOpen: (attempt?: number) => void;
}

function Desk({ found, onStale, onOpen }: DeskProps) {
  const isOpenCourse = useIsOpen();
  const router = useRouter();
  const me = useMe();
  const { assignment, grading, work } = found;
  const { courseId, assignmentId } = assignment;
  const goTo = (other: string | null) =>
    other === null ? null : () => router.history.push(places.grade(courseId, assignmentId, other));
  const previous = goTo(found.previousSubmissionId);
  const next = goTo(found.nextSubmissionId);
  usePagingKeys(previous, next);
  const isTested = useTestTerms(assignment) !== null;
  const tests = useRead(
    "autograders.getTestResults",
    { submissionId: work.submissionId, attempt: work.attempt },
    { enabled: isTested },
  ).data;
  const claim = useSubmissionClaim(courseId, assignmentId);
  async function openNextToGrade() {
    const { claimedId, withOthers } = await claimNext(claim, found.nextInQueueId);
    if (claimedId === null && withOthers > 0) toast(text("grading.restTaken"));
    goTo(claimedId)?.();
  }
  // Saving leads to the next submission in the same queue.
  const following = found.queue === null ? next : goTo(found.nextInQueueId);
  const names = listText(work.members.map(({ name }) => name)) || work.studentName;
  const afterSaving = following && found.queue === "to_grade" ? () => void openNextToGrade() : following;

  return (
    <div className="grade-page grader">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={places.submissions(courseId, assignmentId)}>
          {text("grading.back")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">{assignment.title}</p>
          <PageTitle
            title={names}
            documentTitle={`${text("grading.gradeOf", { name: names })} · ${assignment.title}`}
          />
        </div>
        <UnsentNotes />
        {found.queue !== "to_grade" && <ReleaseWhenGraded activityId={assignmentId} />}
        <div className="row">
          <IconButton
            icon="back"
            label={text("grading.previous")}
            isDisabled={previous === null}
            onPress={() => previous?.()}
          />
          {found.place > 0 && (
            <span className="number">{text("grading.place", { at: found.place, count: found.count })}</span>
          )}
          <IconButton
            icon="next"
            label={text("grading.next")}
            isDisabled={next === null}
            onPress={() => next?.()}
          />
        </div>
      </header>
      <div className="grade-desk">
        <Work
          found={found}
          mainFile={tests?.run?.mainFile ?? null}
          mayAnnotate={isOpenCourse && !found.isWithdrawn}
        />
        <aside className="grade-side stack" aria-label={text("grading.gradeOf", { name: names })}>
          <div className="grade-who">
            <p className="item-title">
              {grading.hidesNames || assignment.groupSetId !== null ? (
                names
              ) : (
                <StudentName personId={work.studentId} name={work.studentName} />
              )}
            </p>
            <p className="faint grow">
              {!grading.hidesNames && text("grading.attempt", { count: work.attempt })}
              {work.receivedAt !== 0 && ` · ${dateTimeIn(work.receivedAt, assignment.timeZone)}`}
            </p>
            {work.late && <Badge tone="danger">{text("grading.late")}</Badge>}
          </div>
          {found.queue === "to_grade" && !found.isWithdrawn && (
            <ClaimNotice claim={claim} id={work.submissionId} />
          )}
          {work.grade === null && assignment.resubmission === "until_graded" && (
            <BeforeDeadline dueAt={assignment.dueAt} />
          )}
          <ChooseAttempt found={found} onOpen={onOpen} />
          {found.needsRegrading && <Notice tone="warm" title={text("grading.needsRegrading")} />}
          {found.hasMoreToRegrade && <p className="soft">{text("grading.moreToRegrade")}</p>}
          {found.waitingAttempt !== null && (
            <Notice tone="warm" title={text(`attempts.waits.${found.waitingAttempt}`)}>
              {text("attempts.waitsHint")}
            </Notice>
          )}
          {found.membersToGrade.map(({ name, attempt }) => (
            <Notice
              key={`${attempt} ${name}`}
              tone="warm"
              title={text("attempts.memberWaits", { name, attempt })}
            >
              {text("attempts.memberWaitsHint")}
            </Notice>
          ))}
          {typeof work.queuedAt === "number" && (
            <Notice
              title={text("grading.queuedAt", { when: dateTimeIn(work.queuedAt, assignment.timeZone) })}
            >
              <p>{text("grading.queuedAtHint")}</p>
            </Notice>
          )}
          {work.byStaff && <StaffSubmission record={work.byStaff} timeZone={assignment.timeZone} />}
          {isTested && (
            <GraderResults
              submissionId={work.submissionId}
              attempt={work.attempt}
              isReplaced={found.rubric?.testPoints === 0}
            />
          )}
          <ProvisionalGrades found={found} />
          <fieldset className="bare" disabled={!isOpenCourse}>
            <GradeForm
              key={draftIdOf(work)}
              found={found}
              testScore={tests?.run?.score ?? null}
              newGrade={tests?.newGrade ?? null}
              extraCredit={tests?.extraCredit ?? 0}
              graderId={me.person.id}
              onStale={onStale}
              onNext={found.hasMoreToRegrade ? () => onOpen() : afterSaving}
            />
          </fieldset>
          <FeedbackFiles
            submissionId={work.submissionId}
            studentId={work.studentId}
            files={found.feedbackFiles}
          />
          <GradeHistory submissionId={work.submissionId} />
        </aside>
      </div>
    </div>
  );
}

interface WorkProps {
  readonly found: SubmissionToGrade;
  readonly mainFile: string | null;
  readonly mayAnnotate: boolean;
}

/** The graded attempt: its text or one of its files, with the notes on it. */
function Work({ found, mainFile, mayAnnotate }: WorkProps) {
  const { work, grading } = found;
  const papers = usePapers([work]);
  return (
    <div className="grade-work">
      {papers && (
        <AnnotatedWork
          submissionId={work.submissionId}
          papers={papers}
          mayAnnotate={mayAnnotate}
          attempts={work.attempts.map(({ attempt }) => attempt)}
          hidesNames={grading.hidesNames}
          mainFile={mainFile}
        />
      )}
    </div>
  );
}
