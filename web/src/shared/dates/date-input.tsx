/** A compact date field for rows whose dates the page keeps itself. In a form of its own, use `CourseDateField`. */
import { useId } from "react";
import { fieldOf, instantOf } from "./course-time.ts";
import { ownTimeText } from "./own-time.ts";

interface DateInputProps {
  readonly label: string;
  readonly at: number | null;
  readonly timeZone: string;
  readonly onChange: (at: number | null) => void;
}

export function DateInput({ label, at, timeZone, onChange }: DateInputProps) {
  const id = useId();
  const ownTime = ownTimeText(at, timeZone);
  return (
    <div className="date-input">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="input"
        type="datetime-local"
        max="2999-12-31T23:59"
        value={fieldOf(at, timeZone)}
        aria-describedby={ownTime === null ? undefined : `${id}-own`}
        onChange={({ target }) => onChange(instantOf(target.value, timeZone))}
      />
      {ownTime !== null && <span id={`${id}-own`}>{ownTime}</span>}
    </div>
  );
}
