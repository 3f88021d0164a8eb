/** Asks what happens to the grades when the maximum of graded work changes. */
import { numberIn } from "../../../../src/shared/text/typed-number.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import { pointsText } from "../numbers.ts";
import "./grading-messages.ts";

/** Whether going from `before` to what is `typed` leaves a choice. Extra credit has no maximum to scale by. */
export const canScale = (before: number, typed: string) =>
  before > 0 && numberIn(typed) > 0 && numberIn(typed) !== before;

interface ScaleChoiceProps {
  readonly before: number;
  readonly typed: string;
  readonly scales: boolean;
  /** Replaces the example, where that isn't true of every grade. */
  readonly hint?: string | undefined;
  readonly onChange: (scales: boolean) => void;
}

export function ScaleChoice({ before, typed, scales, hint, onChange }: ScaleChoiceProps) {
  const now = numberIn(typed);
  const example = {
    points: pointsText(0.8 * before),
    before: pointsText(before),
    after: pointsText(0.8 * (scales ? now : before)),
    now: pointsText(now),
  };
  return (
    <div className="stack-tight">
      <Select
        label={text("grading.scale")}
        options={(["yes", "no"] as const).map((value) => ({ value, label: text(`grading.scale.${value}`) }))}
        value={scales ? "yes" : "no"}
        onChange={(value) => onChange(value === "yes")}
      />
      <p className="field-hint">{hint ?? text("grading.scale.example", example)}</p>
    </div>
  );
}
