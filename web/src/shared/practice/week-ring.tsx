/** The time practiced in the last 7 days. It only ever shows what was done, never what is missing. */
import type { ReadOutput } from "../../client/contract.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function WeekRing({
  week: { minutes, goalMinutes: goal },
}: Pick<ReadOutput<"practice.getNextStep">, "week">) {
  if (minutes === 0) return null;
  return (
    <p className="week-ring">
      {goal !== null && (
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="12" cy="12" r="9" />
          <circle cx="12" cy="12" r="9" pathLength={goal} strokeDasharray={`${minutes} ${goal}`} />
        </svg>
      )}
      {goal === null || minutes > goal
        ? text("nextStep.week", { minutes })
        : text("nextStep.weekOf", { minutes, goal })}
    </p>
  );
}
