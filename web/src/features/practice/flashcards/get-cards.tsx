/** A session of flashcards. A card that was forgotten comes again before the end. */

import { Link, useParams, useSearch } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { command, readAnswer } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { refresh, useRead } from "../../../client/data.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Original } from "../../../shared/originals/original.tsx";
import { WeekRing } from "../../../shared/practice/week-ring.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, relativeText } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { AskAbout } from "../../tutor/chat/ask-button.tsx";
import { ReportProblem } from "../guide/report-problem.tsx";
import { PassageLink } from "../passage.tsx";
import { Finish, Footer, Screen, StepHeading, Waiting } from "../screen.tsx";

type Session = ReadOutput<"practice.getCards">;
type Card = Session["cards"][number] & { readonly isRepeat?: true };
type Rating = Card["intervals"][number]["rating"];

export function FlashcardsPage() {
  const { courseId = "" } = useParams({ strict: false });
  const [number, setNumber] = useState(0);
  return (
    <Flashcards key={`${courseId} ${number}`} courseId={courseId} onRestart={() => setNumber(number + 1)} />
  );
}

interface FlashcardsProps {
  readonly courseId: string;
  readonly onRestart: () => void;
}

function Flashcards({ courseId, onRestart }: FlashcardsProps) {
  const { skill: skillId } = useSearch({ strict: false });
  const [session, setSession] = useState<Session | null>(null);
  const [queue, setQueue] = useState<readonly Card[]>([]);
  const [turn, setTurn] = useState(0);
  const [error, setError] = useState<unknown>(null);
  // Read once, without the cache: each review changes what is due, and the cards must stay in place.
  useEffect(() => {
    const life = new AbortController();
    readAnswer(
      "practice.getCards",
      skillId === undefined ? { courseId } : { courseId, skillId },
      life.signal,
    ).then(
      ({ output }) => {
        setSession(output);
        setQueue(output.cards);
      },
      (failure: unknown) => life.signal.aborted || setError(failure),
    );
    return () => life.abort();
  }, [courseId, skillId]);

  async function rate(card: Card, rating: Rating) {
    if (!card.isRepeat) await command("practice.reviewCard", { courseId, cardId: card.cardId, rating });
    const rest = [...queue.slice(1), ...(rating === "again" ? [{ ...card, isRepeat: true } as const] : [])];
    if (rest.length === 0) await refresh();
    setQueue(rest);
    setTurn(turn + 1);
  }

  const [card] = queue;
  const total = session?.cards.length ?? 0;
  return (
    <Screen
      title={text("practice.cards.title")}
      exit={`/courses/${courseId}/practice`}
      progress={total === 0 ? undefined : { done: total - queue.length, total }}
    >
      {session === null ? (
        <Waiting error={error} onRetry={onRestart} />
      ) : card === undefined ? (
        <SessionEnd courseId={courseId} session={session} onRestart={onRestart} />
      ) : (
        <Flashcard key={turn} courseId={courseId} card={card} onRate={(rating) => rate(card, rating)} />
      )}
    </Screen>
  );
}

interface FlashcardProps {
  readonly courseId: string;
  readonly card: Card;
  readonly onRate: (rating: Rating) => Promise<void>;
}

function Flashcard({ courseId, card, onRate }: FlashcardProps) {
  const [isTurned, setTurned] = useState(false);
  const [isSending, setSending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  async function rate(rating: Rating) {
    if (isSending) return;
    setSending(true);
    await onRate(rating).catch((failure: unknown) => {
      askIfSignedOut(failure);
      setError(failure);
      setSending(false);
    });
  }
  // A card that is repeated within the session doesn't change its schedule, so it only offers "again" and "good".
  const choices = card.intervals.filter(
    ({ rating }) => !card.isRepeat || rating === "again" || rating === "good",
  );
  return (
    <div className="practice-step">
      <div className="practice-column practice-body">
        <div className="flashcard" data-turned={isTurned}>
          {(card.isRepeat || card.isNew) && (
            <Badge tone={card.isRepeat ? "warm" : "accent"}>
              {text(card.isRepeat ? "practice.tag.retry" : "practice.tag.new")}
            </Badge>
          )}
          <StepHeading>
            <bdi>{card.term}</bdi>
          </StepHeading>
          {isTurned ? (
            <>
              <div id="meaning" dir="auto" className="flashcard-back">
                {card.slide === null ? (
                  <Markdown source={card.meaning} />
                ) : (
                  <Original
                    {...card.slide}
                    passage={card.meaning}
                    matches={[]}
                    pixels={1_400}
                    alt={card.passage.quote || card.term}
                  >
                    {(picture) => (
                      <>
                        {(picture === null || !card.isAutomatic) && <Markdown source={card.meaning} />}
                        {picture}
                      </>
                    )}
                  </Original>
                )}
              </div>
              <PassageLink passage={card.passage} />
            </>
          ) : (
            <button type="button" className="flashcard-turn" onClick={() => setTurned(true)}>
              {text("practice.cards.think")}
            </button>
          )}
        </div>
        {isTurned && (
          <div className="practice-centered">
            <AskAbout courseId={courseId} about={card.passage.quote || card.term} />
          </div>
        )}
        {isTurned && (
          <ReportProblem about={{ courseId, cardId: card.cardId }} isAutomatic={card.isAutomatic} />
        )}
        <ErrorNotice error={error} />
      </div>
      <Footer>
        {isTurned ? (
          <fieldset className="bare">
            <legend className="flashcard-ask">{text("practice.cards.howWell")}</legend>
            <div className="practice-actions flashcard-ratings">
              {choices.map(({ rating, days }) => (
                <Button
                  key={rating}
                  {...(rating === "good"
                    ? { look: "primary", autoFocus: true, "aria-describedby": "meaning" }
                    : {})}
                  onPress={() => void rate(rating)}
                >
                  {text(`practice.cards.rating.${rating}`)}
                  {!card.isRepeat && (
                    <small>
                      {" "}
                      {rating === "again"
                        ? text("practice.cards.soon")
                        : text("practice.cards.days", { count: days })}
                    </small>
                  )}
                </Button>
              ))}
            </div>
          </fieldset>
        ) : (
          <div className="practice-actions">
            <Button look="primary" onPress={() => setTurned(true)}>
              {text("practice.cards.turn")}
            </Button>
          </div>
        )}
      </Footer>
    </div>
  );
}

function SessionEnd({ courseId, session, onRestart }: FlashcardsProps & { readonly session: Session }) {
  const overview = useRead("practice.getOverview", { courseId }).data;
  const { skill } = useSearch({ strict: false });
  const count = session.cards.length;
  const hasMore =
    skill === undefined && overview !== undefined && overview.cards.due + overview.cards.unseen > 0;
  const idle =
    session.nextDueAt === null
      ? text("practice.cards.none")
      : text("practice.cards.next", { when: relativeText(session.nextDueAt) });
  return (
    <>
      <Finish
        icon="check"
        title={count === 0 ? text("practice.cards.caughtUp") : text("practice.cards.reviewed", { count })}
        lead={count === 0 ? idle : text("practice.cards.comeBack")}
      >
        {overview?.week && <WeekRing week={overview.week} />}
      </Finish>
      <Footer>
        <div className="practice-actions">
          {hasMore && <Button onPress={onRestart}>{text("practice.cards.more")}</Button>}
          <Link
            to="/courses/$courseId/practice"
            params={{ courseId }}
            replace
            className="button"
            data-look="primary"
          >
            {text("practice.done")}
          </Link>
        </div>
      </Footer>
    </>
  );
}
