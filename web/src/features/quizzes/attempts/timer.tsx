/** The time left by the server's clock. Screen readers only hear the thresholds, even if it's hidden. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "./messages.ts";

/** In seconds. */
const thresholds = [0, 30, 60, 300, 600];
const hiddenKey = "lyceum-timer-hidden";

export interface AttemptClock {
  readonly endsAt: number | null;
  /** The server's time. */
  now(): number;
  /** Asks the server again. */
  check(): void;
}

export function Timer({ clock, endsAt }: { readonly clock: AttemptClock; readonly endsAt: number }) {
  const [now, setNow] = useState(clock.now);
  const [isHidden, setHidden] = useState(() => sessionStorage.getItem(hiddenKey) === "true");
  const tick = useEffectEvent(() => {
    const next = clock.now();
    // A jump means that the device has slept, or its clock was changed.
    if (Math.abs(next - now) > 5_000 || (now < endsAt && next >= endsAt)) clock.check();
    setNow(next);
  });
  useEffect(() => {
    const ticking = setInterval(() => tick(), 250);
    return () => clearInterval(ticking);
  }, []);
  const known = useRef(endsAt);
  useEffect(() => {
    if (endsAt > known.current) toast(text("take.moreTime"));
    known.current = endsAt;
  }, [endsAt]);
  function toggle() {
    setHidden(!isHidden);
    sessionStorage.setItem(hiddenKey, String(!isHidden));
  }
  const seconds = Math.max(0, (endsAt - now) / 1_000);
  // Until the last day, the date at the top of the page is enough.
  if (seconds >= 86_400) return null;
  const threshold = thresholds.find((each) => seconds <= each);
  return (
    <>
      <div className="take-timer" data-urgent={seconds <= 60}>
        <Icon name="clock" />
        {!isHidden && seconds > 0 && (
          <span role="timer" aria-label={text("take.timeLeft")} className="number">
            {new Date(seconds * 1_000).toISOString().slice(seconds < 3_600 ? 14 : 11, 19)}
          </span>
        )}
        <span role="status" className={isHidden || seconds === 0 ? undefined : "visually-hidden"}>
          {threshold !== undefined && warningAt(threshold)}
        </span>
        <Button look="link" onPress={toggle}>
          {text(isHidden ? "take.showTimer" : "take.hideTimer")}
        </Button>
      </div>
      {/* The fields stay open, because the student may have more time than this page has heard of. */}
      {seconds === 0 && (
        <p role="alert" className="take-waiting">
          {text("take.afterTime")}
        </p>
      )}
    </>
  );
}

function warningAt(seconds: number): string {
  if (seconds === 0) return text("take.timeUp");
  return seconds < 60
    ? text("take.secondsLeft", { count: seconds })
    : text("take.minutesLeft", { count: seconds / 60 });
}
