/** The receipt for an attempt, with as much of its grade, answers and feedback as the quiz shows. */

import { useParams } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { draftOf, forgetDraft } from "../../../client/drafts.ts";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import { MyRegradeRequests } from "../../../shared/grading/regrade-requests.tsx";
import { RubricResult } from "../../../shared/grading/rubric-result.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { pointsText } from "../../../shared/numbers.ts";
import { Badge, DateTime, dateTimeText, PageHead } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { GradeOrigin } from "../../ai-grading/decisions/get-grade-origin.tsx";
import { ItemInput } from "../../question-bank/inputs/item-input.tsx";
import { MistakeHelp } from "../../tutor/chat/mistake-help.tsx";
import { QuitExamBrowser } from "../exams/exam-browser.tsx";
import { AnswerFileList } from "./answer-files.tsx";
import { BackToQuiz, Feedback, QuestionCard } from "./attempt-elements.tsx";
import { outcomeText } from "./my-attempts.tsx";
import { draftNameOf } from "./this-tab.ts";

type Review = ReadOutput<"quizzes.reviewAttempt">;

export function ReviewPage() {
  const params = useParams({ from: "/frame/column/courses/$courseId/quizzes/$quizId/attempts/$attemptId" });
  const { attemptId } = params;
  const found = useRead("quizzes.reviewAttempt", { attemptId });
  const isSubmitted = found.data?.submittedAt != null;
  const [numbers] = useState(() =>
    Object.keys(draftOf(draftNameOf(attemptId)))
      .map((position) => Number(position) + 1)
      .join(", "),
  );
  // An attempt that ran out of time can be reopened, and then these answers are still sent.
  const isFinal = isSubmitted && found.data?.ranOutOfTime === false;
  useEffect(() => {
    if (isFinal) forgetDraft(draftNameOf(attemptId));
  }, [isFinal, attemptId]);
  return (
    <Loaded of={found}>
      {(review) => (
        <>
          <PageHead
            title={review.title}
            path={<BackToQuiz {...params} />}
            lead={
              <p className="soft">
                {review.studentName} · {text("take.attempt", { number: review.number })}
              </p>
            }
          />
          <div className="stack take-column">
            {isSubmitted && numbers !== "" && (
              <Notice tone="warm" title={text("take.unconfirmed", { numbers })} />
            )}
            <Receipt review={review} />
            <QuitExamBrowser quizId={params.quizId} />
            {review.canContinue && (
              <div>
                <PlaceLink look="primary" href={`${quizPath(params)}/take/${attemptId}`}>
                  {text("take.continue")}
                </PlaceLink>
              </div>
            )}
            {review.questions.map((question) => (
              <ReviewedQuestion key={question.position} review={review} question={question} />
            ))}
          </div>
        </>
      )}
    </Loaded>
  );
}

function Receipt({ review }: { readonly review: Review }) {
  return (
    <section className="card stack">
      <h2 aria-live="polite">{review.isTimeUp ? text("take.submitting") : outcomeText(review)}</h2>
      {review.submittedAt !== null && review.showsGrade && review.points === null && (
        <p>{text("take.ungradedHint")}</p>
      )}
      {review.unscaled !== null && (
        <p>
          {text(review.unscaled.pointsMax === 0 ? "take.allDropped" : "take.scaled", {
            earned: text("take.pointsOf", {
              points: pointsText(review.unscaled.points),
              count: review.unscaled.pointsMax,
            }),
            total: pointsText(review.pointsMax),
          })}
        </p>
      )}
      <dl className="facts">
        <dt>{text("take.questions")}</dt>
        <dd>{text("take.progress", { answered: review.answeredCount, total: review.questionCount })}</dd>
        <dt>{text("take.started")}</dt>
        <dd>
          <DateTime at={review.startedAt} />
        </dd>
        {review.submittedAt !== null && (
          <>
            <dt>{text("take.submitted")}</dt>
            <dd>
              <DateTime at={review.submittedAt} /> {review.ranOutOfTime && `(${text("take.automatically")})`}
            </dd>
            <dt>{text("take.receipt")}</dt>
            <dd>
              <details>
                <summary>{text("show")}</summary>
                <span className="mono">{review.attemptId}</span>
              </details>
            </dd>
          </>
        )}
      </dl>
      {review.hiddenUntil !== null && !review.isTimeUp && (
        <p className="soft">
          {text(review.questions.length === 0 ? "take.answersHidden" : "take.solutionsHidden")}{" "}
          {review.hiddenUntil === "close" && review.closesAt === null
            ? text("take.hiddenUntil.last")
            : text(`take.hiddenUntil.${review.hiddenUntil}`, {
                when: review.closesAt === null ? "" : dateTimeText(review.closesAt),
              })}
        </p>
      )}
    </section>
  );
}

function ReviewedQuestion({
  review: { images, scoring },
  question,
}: {
  readonly review: Review;
  readonly question: Review["questions"][number];
}) {
  const { answerId, response, result, correction, levels, comment, gradedBy: name } = question;
  // The automatic verdict is hidden if a person graded the answer, because it could contradict their grade.
  const score = name === null ? (result?.score ?? null) : null;
  // It would also contradict the points of a question that was dropped, or that everyone gets.
  const hidesVerdict = correction !== null;
  const { courseId = "", quizId = "" } = useParams({ strict: false });
  const isMissed =
    correction === null &&
    result?.points != null &&
    (score?.fraction ?? result.points / question.pointsMax) < 1;
  const corner = (
    <>
      {response === null && <Badge>{text("take.unanswered")}</Badge>}
      {response !== null && scoring.asksCertainty && !question.isGradedByHand && (
        <Badge>{text(`take.certainty.${(question.certainty ?? 1) as 1 | 2 | 3}`)}</Badge>
      )}
      {result !== null && result.triesUsed > 1 && (
        <Badge>{text("take.bestTry", { count: result.triesUsed })}</Badge>
      )}
      {result?.points === null && <Badge tone="warm">{text("take.ungraded")}</Badge>}
    </>
  );
  return (
    <QuestionCard
      question={question}
      points={result?.points}
      isDropped={correction === "dropped"}
      corner={corner}
    >
      {correction !== null && <Notice title={text(`take.correction.${correction}`)} />}
      <ItemInput
        item={question.item}
        images={images}
        response={response}
        score={hidesVerdict ? null : score}
        readings={result?.score}
      />
      <AnswerFileList files={question.files} response={response} />
      {name !== null && (
        <div className="stack-tight take-feedback">
          {levels.length > 0 && <RubricResult levels={levels} />}
          <DeductionList {...question} />
          {comment !== "" && <Markdown source={comment} />}
          <p className="faint">{text("take.gradedBy", { name })}</p>
          <GradeOrigin answerId={answerId} />
        </div>
      )}
      {result !== null && (
        <Feedback
          question={question}
          result={{ ...result, score }}
          images={images}
          hidesVerdict={hidesVerdict}
        />
      )}
      {result?.points === null && result.triesUsed > 0 && score?.fraction != null && (
        <Notice>{text("take.earlierTryWaits")}</Notice>
      )}
      {isMissed && (
        <MistakeHelp
          courseId={courseId}
          subjectId={quizId}
          answerId={answerId}
          number={question.position + 1}
          question={question.item.text}
        />
      )}
      <MyRegradeRequests
        id={answerId}
        requests={question.regradeRequests}
        until={question.regradeRequestUntil}
        onRequest={(reason, key) => runCommand("quizzes.requestAnswerRegrade", { answerId, reason }, key)}
      />
    </QuestionCard>
  );
}
