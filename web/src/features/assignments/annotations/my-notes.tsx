/** The page where students read the notes on their work. */
import { useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { MySubmission } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { EmptyState, PageTitle } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { AnnotatedWork } from "./annotated-work.tsx";
import { usePapers } from "./annotation.ts";
import "../../../shared/files/reader.css";
import "./messages.ts";

export function MyNotesPage() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const mine = useRead("assignments.getMySubmission", { assignmentId });
  return (
    <div className="reader">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={places.assignment(courseId, assignmentId)}>
          {text("notes.back")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">{assignment.data?.title}</p>
          <PageTitle title={text("notes.mine")} />
        </div>
      </header>
      <Loaded of={mine}>
        {({ submission }) =>
          submission?.grade ? (
            <GradedAttempts
              submission={submission}
              graded={submission.grade.attempts.at(-1)?.attempt ?? submission.grade.attempt}
            />
          ) : (
            <EmptyState icon="grade" title={text("notes.notGraded")} hint={text("notes.notGradedHint")} />
          )
        }
      </Loaded>
    </div>
  );
}

interface GradedAttemptsProps {
  readonly submission: NonNullable<MySubmission["submission"]>;
  readonly graded: number;
}

function GradedAttempts({ submission, graded }: GradedAttemptsProps) {
  const papers = usePapers(submission.attempts.filter(({ attempt }) => attempt <= graded));
  const attempts = submission.attempts.filter(({ withdrawnAt }) => withdrawnAt === null);
  return (
    papers && (
      <AnnotatedWork
        submissionId={submission.submissionId}
        papers={papers}
        mayAnnotate={false}
        attempts={attempts.map(({ attempt }) => attempt).toReversed()}
      />
    )
  );
}
