/** A round: one question at a time, then how it went. A reload continues at the first open question. */

import { Link, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { CallError } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useOutbox } from "../../../client/offline/outbox/outbox.ts";
import { RoundLink, type StartAddress } from "../../../shared/practice/round-link.tsx";
import { WeekRing } from "../../../shared/practice/week-ring.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { Finish, Footer, Screen, Waiting } from "../screen.tsx";
import { AnswerQuestion } from "./answer-question.tsx";
import { answeredPositions, roundPath } from "./offline-rounds.ts";

type Round = ReadOutput<"practice.getRound">;

export function RoundPage() {
  const { courseId = "", roundId = "" } = useParams({ strict: false });
  const read = useRead("practice.getRound", { courseId, roundId });
  /** The question whose feedback is on the screen. */
  const [held, setHeld] = useState<number | null>(null);
  // If an exam begins, the round must leave the screen. A lost connection must not take it away.
  const round = read.error instanceof CallError && !read.error.isPassing ? undefined : read.data;
  const questions = round?.questions ?? [];
  const queued = answeredPositions(useOutbox(roundPath(courseId, roundId)));
  const unscored = questions.filter(({ result }) => result === null);
  const open = unscored.filter(({ position }) => !queued.has(position));
  const question = questions.find(({ position }) => position === held) ?? open[0];
  const done = questions.length - open.length;
  return (
    <Screen
      title={text(`practice.kind.${round?.kind ?? "practice"}`)}
      exit={`/courses/${courseId}/practice`}
      progress={round && { done, total: questions.length }}
    >
      {round === undefined ? (
        <Waiting error={read.error} onRetry={() => void read.refetch()} />
      ) : question === undefined && unscored.length > 0 ? (
        <Queued courseId={courseId} count={unscored.length} />
      ) : question === undefined ? (
        <Summary courseId={courseId} round={round} />
      ) : (
        <AnswerQuestion
          key={`${roundId} ${question.position}`}
          address={{ courseId, roundId, position: question.position }}
          question={question}
          comesBack={round.kind === "practice" && question.reason !== "retry"}
          onAnswer={() => setHeld(question.position)}
          onContinue={() => setHeld(null)}
        />
      )}
    </Screen>
  );
}

function Summary({ courseId, round }: { readonly courseId: string; readonly round: Round }) {
  const week = useRead("practice.getOverview", { courseId }).data?.week;
  const firstTries = round.questions.filter(({ reason }) => reason !== "retry");
  const correct = firstTries.filter(({ result }) => result?.score.fraction === 1).length;
  const onTrack = round.skills.filter(({ isOnTrack }) => isOnTrack).length;
  const ending = endingOf(round, { isPerfect: correct === firstTries.length, onTrack });
  const values = { correct, total: firstTries.length, count: onTrack, title: round.skills[0]?.title ?? "" };
  const wish = round.skillId === null || onTrack > 0 ? {} : { skill: round.skillId };
  return (
    <>
      <Finish
        icon={onTrack > 0 ? "grade" : "check"}
        title={text(`practice.end.${ending}`, values)}
        lead={text(`practice.end.${ending}.lead`, values)}
      >
        {round.skills.length > 0 && (
          <ul className="list">
            {round.skills.map(({ skillId, title, isMastered, isOnTrack, ...counts }) => (
              <li key={skillId}>
                <bdi className="grow item-title">{title}</bdi>
                {isMastered ? (
                  <Badge tone="good">{text("practice.level.mastered")}</Badge>
                ) : isOnTrack ? (
                  <span className="faint">{text("practice.end.onTrack")}</span>
                ) : (
                  <span className="faint">
                    {text(counts.correct === 0 ? "practice.end.later" : "practice.end.skill", counts)}
                  </span>
                )}
              </li>
            ))}
          </ul>
        )}
        {week && <WeekRing week={week} />}
      </Finish>
      <Onward
        courseId={courseId}
        wish={wish}
        label={text(round.kind === "practice" ? "practice.again" : "practice.start")}
      />
    </>
  );
}

/** The end of a round whose answers are still in the outbox. */
function Queued({ courseId, count }: { readonly courseId: string; readonly count: number }) {
  return (
    <>
      <Finish icon="clock" title={text("practice.queued", { count })} lead={text("practice.queuedLead")} />
      <Onward courseId={courseId} wish={{}} label={text("practice.again")} />
    </>
  );
}

function Onward(props: { readonly courseId: string; readonly wish: StartAddress; readonly label: string }) {
  const { courseId, wish, label } = props;
  return (
    <Footer>
      <div className="practice-actions">
        <Link to="/courses/$courseId/home" params={{ courseId }} replace className="button" data-look="plain">
          {text("practice.done")}
        </Link>
        <RoundLink courseId={courseId} wish={wish} look="primary" replace>
          {label}
        </RoundLink>
      </div>
    </Footer>
  );
}

function endingOf(
  { kind, questions }: Round,
  { isPerfect, onTrack }: { isPerfect: boolean; onTrack: number },
) {
  if (questions.length === 0) return "withdrawn";
  if (kind === "placement") return onTrack > 0 ? "placed" : "beginning";
  if (kind === "test_out") return onTrack > 0 ? "testedOut" : "notYet";
  return isPerfect ? "perfect" : "complete";
}
