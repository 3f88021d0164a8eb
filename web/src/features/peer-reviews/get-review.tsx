/** One review next to the work, laid out like the grader. Its reviewer writes it here, and others read it. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen, useIsOpen } from "../../shared/course/if-open.tsx";
import { RubricResult } from "../../shared/grading/rubric-result.tsx";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { ReportDialog } from "../../shared/moderation/report-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { PageTitle } from "../../ui/elements.tsx";
import { listText } from "../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { AnnotatedPapers } from "../assignments/annotations/annotated-work.tsx";
import { usePapers } from "../assignments/annotations/annotation.ts";
import { UnsentNotes } from "../assignments/annotations/unsent-notes.tsx";
import { type Review, roundPath } from "./round.ts";
import { ReviewForm } from "./submit-review.tsx";
import "../../shared/grading/grading.css";
import "./messages.ts";

export function ReviewPage() {
  const { courseId = "", reviewId = "" } = useParams({ strict: false });
  const found = useRead("reviews.getReview", { reviewId });
  return (
    <Loaded of={found}>
      {(review) => <Desk key={review.reviewId} courseId={courseId} review={review} />}
    </Loaded>
  );
}

interface DeskProps {
  readonly courseId: string;
  readonly review: Review;
}

function Desk({ courseId, review }: DeskProps) {
  const { reviewId, round, authorNames, reviewerName } = review;
  const isWriting = useIsOpen() && review.state === "started";
  const papers = usePapers([{ ...review, attempt: 1 }]);
  const heading =
    review.reader === "reviewer"
      ? text("peer.yours")
      : reviewerName === null
        ? text("peer.byClassmate")
        : text("peer.by", { name: reviewerName });
  return (
    <div className="grade-page grader">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={roundPath(courseId, round.roundId)}>
          {text("peer.back")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">{round.title}</p>
          <PageTitle title={listText(authorNames) || text("peer.classmatesWork")} />
        </div>
        <UnsentNotes />
      </header>
      <div className="grade-desk">
        <div className="grade-work">
          {review.isPreparing && <Notice>{text("peer.preparing")}</Notice>}
          {review.withheld > 0 && (
            <Notice tone="warm" title={text("peer.withheld")}>
              {text("peer.fileTypes")}
            </Notice>
          )}
          {papers && (
            <AnnotatedPapers
              target={{ reviewId }}
              saved={review.annotations}
              papers={papers}
              mayAnnotate={isWriting}
            />
          )}
        </div>
        <aside className="grade-side stack" aria-label={heading}>
          <h2>{heading}</h2>
          {isWriting ? (
            <ReviewForm courseId={courseId} review={review} />
          ) : (
            <Submitted courseId={courseId} review={review} />
          )}
        </aside>
      </div>
    </div>
  );
}

function Submitted({ courseId, review: { reviewId, state, reader, levels, comment } }: DeskProps) {
  const [isReporting, setReporting] = useState(false);
  const hide = useCommand("reviews.hideReview");
  const isHidden = state === "hidden";
  return (
    <>
      {isHidden && <Notice tone="warm">{text("peer.hiddenHint")}</Notice>}
      {levels.length > 0 && <RubricResult levels={levels} />}
      <p className="preserve" dir="auto">
        {comment}
      </p>
      <ErrorNotice error={hide.error} />
      <IfOpen>
        <div>
          {reader === "author" && <Button onPress={() => setReporting(true)}>{text("peer.report")}</Button>}
          {reader === "staff" && (
            <Button
              isPending={hide.isPending}
              onPress={() => void hide.run({ reviewId, hidden: !isHidden }).catch(() => undefined)}
            >
              {text(isHidden ? "peer.unhide" : "peer.hide")}
            </Button>
          )}
        </div>
      </IfOpen>
      {isReporting && (
        <ReportDialog
          courseId={courseId}
          kind="peer_review"
          id={reviewId}
          onClose={() => setReporting(false)}
        />
      )}
    </>
  );
}
