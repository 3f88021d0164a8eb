/** The time that is left, as a ring. Screen readers only hear it at 30, 10 and 5 seconds. */
import { text } from "../../../ui/text.ts";
import { useSecondsLeft } from "./game-context.ts";

const announcedSeconds = [5, 10, 30];
const urgentSeconds = 5;

interface TimerProps {
  readonly startedAt: number;
  readonly endsAt: number | null;
  /** For the countdown, where announcements would drown out the question. */
  readonly isQuiet?: boolean;
}

export function Timer({ startedAt, endsAt, isQuiet = false }: TimerProps) {
  const seconds = useSecondsLeft(endsAt);
  if (seconds === null || endsAt === null) return null;
  const total = Math.max(1, (endsAt - startedAt) / 1_000);
  const announced = announcedSeconds.find(
    (count) => seconds <= count && count < total && seconds > count - 2,
  );
  return (
    <div className="timer" data-urgent={!isQuiet && seconds <= urgentSeconds}>
      <svg viewBox="0 0 40 40" aria-hidden="true">
        <circle cx="20" cy="20" r="17.500" />
        <circle
          cx="20"
          cy="20"
          r="17.500"
          pathLength="1"
          style={{ strokeDashoffset: `${1 - Math.min(1, seconds / total)}px` }}
        />
      </svg>
      <span role="timer" data-long={seconds > 99} aria-label={text("play.secondsLeft", { count: seconds })}>
        {seconds}
      </span>
      <span className="visually-hidden" aria-live="polite">
        {!isQuiet && announced !== undefined && text("play.secondsLeft", { count: announced })}
      </span>
    </div>
  );
}
