/** What a player sees from the first question to the podium, live or in homework. */
import type { ReactNode } from "react";
import { text } from "../../../ui/text.ts";
import type { Answer, Player, Question, Reveal, Stage } from "../game-types.ts";
import { AnswerView, DistributionView } from "./answer-views.tsx";
import { Ask } from "./ask.tsx";
import { useSecondsLeft } from "./game-context.ts";
import { pointsText } from "./messages.ts";
import { LongText, QuestionCard } from "./rich-text.tsx";
import { type Problem, Scene } from "./scene.tsx";
import { Emblem, Shape, type SymbolName } from "./shapes.tsx";
import { Leaderboard, Podium, podiumCount, streakMin, TeamBoard, TeamMark } from "./standings.tsx";
import { Timer } from "./timer.tsx";

interface PlayerScreenProps {
  readonly stage: Stage;
  readonly player: Player;
  /** Graded homework doesn't say whether an answer was right. */
  readonly hidesMarks?: boolean;
  readonly onAnswer: (answer: Answer) => Promise<Problem | null>;
  /** Buttons and links below a reveal or the podium. */
  readonly actions: ReactNode;
}

export const numberText = ({ number, questionCount: count }: Stage) => text("play.number", { number, count });

/** When this player's time for the open question is up, or null. */
export function ownDeadline({ startedAt, endsAt }: Stage, { timeFactor }: Player): number | null {
  return endsAt === null ? null : startedAt + (endsAt - startedAt) * timeFactor;
}

export function PlayerScreen(props: PlayerScreenProps) {
  const { stage, player, hidesMarks } = props;
  return (
    <>
      <Phase key={`${stage.phase} ${stage.number}`} {...props} />
      <footer className="player-bar">
        {player.team !== null && <TeamMark team={player.team} />}
        <span className="board-name" dir="auto">
          {player.name}
        </span>
        {hidesMarks ? (
          <span>{text("play.pointsLater")}</span>
        ) : (
          <b>{text("play.points", { points: pointsText(player.points), count: player.points })}</b>
        )}
      </footer>
    </>
  );
}

function Phase(props: PlayerScreenProps) {
  const { stage, player, actions } = props;
  const { phase, question, reveal } = stage;
  if (question === null) return <Standings stage={stage} player={player} actions={actions} />;
  if (reveal !== null)
    return <Outcome question={question} reveal={reveal} player={player} actions={actions} />;
  if (phase === "question") return <OpenQuestion {...props} question={question} />;
  return (
    <Scene kind="countdown" title={numberText(stage)}>
      <QuestionCard source={question.text} />
      <Timer startedAt={stage.startedAt} endsAt={stage.endsAt} isQuiet />
      <p className="hint">{text(`play.type.${question.type}`)}</p>
    </Scene>
  );
}

function OpenQuestion({
  stage,
  player,
  question,
  onAnswer,
}: PlayerScreenProps & { readonly question: Question }) {
  const endsAt = ownDeadline(stage, player);
  const isTimeUp = useSecondsLeft(endsAt) === 0;
  const { answer } = player;
  if (answer === null && !isTimeUp) {
    const timer = <Timer startedAt={stage.startedAt} endsAt={endsAt} />;
    return <Ask question={question} title={numberText(stage)} timer={timer} onAnswer={onAnswer} />;
  }
  return (
    <Scene kind="waiting" title={text(answer === null ? "play.timeUp" : "play.answered")} top={<Emblem />}>
      {answer !== null && <AnswerView question={question} answer={answer} />}
      {answer !== null && <p className="hint">{text("play.waitForOthers")}</p>}
    </Scene>
  );
}

const symbols = {
  correct: "correct",
  partial: "partial",
  wrong: "wrong",
  unanswered: "clock",
  voted: "correct",
} as const satisfies Record<string, SymbolName>;

const colors = { correct: 3, partial: 2, wrong: 0, unanswered: 4, voted: 1 };

function verdictOf({ answer, outcome }: Player): keyof typeof symbols {
  if (answer === null) return "unanswered";
  if (outcome === null) return "voted";
  if (outcome.fraction === 1) return "correct";
  return outcome.fraction > 0 ? "partial" : "wrong";
}

type ScreenProps = Pick<PlayerScreenProps, "player" | "actions">;

function Outcome({
  question,
  reveal,
  player,
  actions,
}: ScreenProps & { readonly question: Question; readonly reveal: Reveal }) {
  const { outcome, streak, answer } = player;
  const { solution, explanation, distribution } = reveal;
  const verdict = verdictOf(player);
  const medal = (
    <span className="verdict" data-color={colors[verdict]}>
      <Shape of={symbols[verdict]} />
    </span>
  );
  return (
    <Scene kind="outcome" title={text(`play.${verdict}`)} top={medal}>
      <div id="lead" className="gain">
        {outcome !== null && outcome.points > 0 && (
          <b>{text("play.gained", { points: pointsText(outcome.points) })}</b>
        )}
        {outcome !== null && streak >= streakMin && (
          <p className="streak">
            <Shape of="flame" />
            {text(outcome.bonus > 0 ? "play.streakBonus" : "play.streak", {
              count: streak,
              bonus: outcome.bonus,
            })}
          </p>
        )}
      </div>
      <div className="panel" dir="auto">
        <div className="hint">
          <LongText source={question.text} />
        </div>
        {solution !== null && answer !== null && verdict !== "correct" && (
          <>
            <h2>{text("play.yourAnswer")}</h2>
            <AnswerView question={question} answer={answer} />
          </>
        )}
        {outcome?.feedback && <LongText source={outcome.feedback} />}
        {solution !== null && (
          <>
            <h2>{text("play.solution")}</h2>
            <AnswerView question={question} answer={solution} />
          </>
        )}
        {explanation !== "" && <LongText source={explanation} />}
        {solution === null && distribution !== null && (
          <DistributionView question={question} distribution={distribution} />
        )}
      </div>
      {actions}
    </Scene>
  );
}

/** The standings. `player` is null for someone who didn't play, and opens the homework after it has closed. */
export function Standings({
  stage,
  player,
  actions,
}: {
  readonly stage: Stage;
  readonly player: Player | null;
  readonly actions: ReactNode;
}) {
  const isFinal = stage.phase === "podium";
  const hasWon = player?.place === 1 && player.points > 0 && player.playerCount > 1;
  const title = isFinal ? (hasWon ? "play.won" : "play.podium") : "play.leaderboard";
  return (
    <Scene kind="standings" title={text(title)}>
      {player?.place != null && (
        <p id="lead" className="own-place">
          <b>{text("play.place", { place: player.place, count: player.playerCount })}</b>
          {!isFinal &&
            text(player.behind === 0 ? "play.leading" : "play.behind", {
              points: pointsText(player.behind),
              count: player.behind,
            })}
        </p>
      )}
      {isFinal && <Podium top={stage.top} />}
      <TeamBoard teams={stage.teams} />
      <Leaderboard top={stage.top.slice(isFinal ? podiumCount : 0)} ownName={player?.name} />
      {actions}
    </Scene>
  );
}
