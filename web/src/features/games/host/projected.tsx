/** What the projector shows after the lobby. */
import { text } from "../../../ui/text.ts";
import type { HostView, Question, Reveal, Stage } from "../game-types.ts";
import { AnswerView, DistributionView } from "../play/answer-views.tsx";
import { useSecondsLeft } from "../play/game-context.ts";
import { LongText, OptionText, QuestionCard } from "../play/rich-text.tsx";
import { Shape } from "../play/shapes.tsx";
import { Leaderboard, Podium, podiumCount, TeamBoard } from "../play/standings.tsx";
import { Timer } from "../play/timer.tsx";

interface ProjectedProps {
  readonly stage: Stage;
  readonly host: HostView;
}

export function Projected({ stage, host }: ProjectedProps) {
  const { phase, question, reveal, top, teams } = stage;
  if (phase === "podium")
    return (
      <div className="host-columns">
        <Podium top={top} />
        {(teams.length > 0 || top.length > podiumCount) && (
          <div className="host-aside">
            <TeamBoard teams={teams} />
            <Leaderboard
              top={top.slice(podiumCount).map((standing) => ({ ...standing, gained: 0, streak: 0 }))}
            />
          </div>
        )}
      </div>
    );
  if (question === null)
    return (
      <div className="host-columns">
        <Leaderboard top={top} />
        <TeamBoard teams={teams} />
      </div>
    );
  if (reveal !== null) return <Revealed question={question} reveal={reveal} />;
  if (phase === "question") return <Asked stage={stage} host={host} question={question} />;
  return (
    <>
      <p className="host-type">{text(`play.type.${question.type}`)}</p>
      <QuestionCard source={question.text} />
      <Timer startedAt={stage.startedAt} endsAt={stage.endsAt} isQuiet />
    </>
  );
}

function Asked({ stage, host, question }: ProjectedProps & { readonly question: Question }) {
  const { type, options } = question;
  const { answered, playerCount: count } = host;
  // The projector only shows the regular deadline, so it doesn't reveal that anyone has more time.
  const isTimeUp = useSecondsLeft(stage.endsAt) === 0;
  return (
    <>
      <div className="host-question">
        <div>
          <Timer startedAt={stage.startedAt} endsAt={stage.endsAt} />
        </div>
        <QuestionCard source={question.text} />
        <p className="host-count">
          <b key={answered}>{answered}</b> {text("host.ofAnswered", { count })}
        </p>
      </div>
      <p className="host-type">{text(isTimeUp ? "host.lastAnswers" : `play.type.${type}`)}</p>
      {options.length === 0 ? (
        <p className="host-typing">{text("host.typeOnPhone")}</p>
      ) : (
        <ul
          className="tiles"
          data-wide={options.length > 4 || options.some((option) => option.text.length > 60)}
        >
          {options.map((option, index) => (
            <li key={option.id} className="tile" data-color={index}>
              <Shape of={index} />
              <OptionText source={option.text} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Revealed({ question, reveal }: { readonly question: Question; readonly reveal: Reveal }) {
  const { solution, explanation, distribution } = reveal;
  if (distribution === null) return null;
  const { answered: count, correct } = distribution;
  return (
    <>
      <QuestionCard source={question.text} />
      <div className="host-columns">
        {distribution.counts.length > 0 && (
          <DistributionView question={question} distribution={distribution} />
        )}
        {(solution !== null || count === 0) && (
          <div className="panel host-aside" dir="auto">
            {solution !== null && question.options.length === 0 && (
              <>
                <h2>{text("play.solution")}</h2>
                <AnswerView question={question} answer={solution} />
              </>
            )}
            <p className="host-score">
              {count === 0 ? text("host.noAnswers") : text("host.gotIt", { correct, count })}
            </p>
            {explanation !== "" && <LongText source={explanation} />}
          </div>
        )}
      </div>
    </>
  );
}
