/** A compact date field for rows whose dates the page keeps itself. In a form of its own, use `CourseDateField`. */
import { useContext, useId, useState } from "react";
import { FieldErrorsContext, scrollHere } from "../../ui/forms/plain-form.tsx";
import { completeField, type DayMeans, fieldOf, instantOf, withDay } from "./course-time.ts";
import { ownTimeText } from "./own-time.ts";
import { TimeInput } from "./time-input.tsx";

interface DateInputProps {
  /** Lets it show the error that its form has for this name. */
  readonly name?: string;
  readonly label: string;
  readonly at: number | null;
  /** What a day without a time means. */
  readonly day: DayMeans;
  readonly timeZone: string;
  readonly onChange: (at: number | null) => void;
}

export function DateInput({ name, label, at, day, timeZone, onChange }: DateInputProps) {
  const id = useId();
  const problem = useContext(FieldErrorsContext)[name ?? ""];
  const ownTime = ownTimeText(at, timeZone);
  // What is half typed stays on the screen, until the page sets another date.
  const [typed, setTyped] = useState({ at, entered: fieldOf(at, timeZone) });
  const entered = typed.at === at ? typed.entered : fieldOf(at, timeZone);
  function enter(next: string) {
    const meant = instantOf(completeField(next, day), timeZone, at);
    setTyped({ at: meant, entered: next });
    onChange(meant);
  }
  return (
    <div className="date-input">
      <label id={`${id}-label`} htmlFor={id}>
        {label}
      </label>
      <div className="day-and-time">
        <input
          id={id}
          name={name}
          className="input"
          type="date"
          max="2999-12-31"
          value={entered.split("T")[0]}
          aria-invalid={problem !== undefined}
          data-invalid={problem === undefined ? undefined : ""}
          aria-describedby={
            problem !== undefined ? `${id}-problem` : ownTime === null ? undefined : `${id}-own`
          }
          onChange={({ target }) => enter(withDay(entered, target.value, day))}
        />
        <TimeInput entered={entered} labelId={`${id}-label`} onChange={enter} />
      </div>
      {ownTime !== null && <span id={`${id}-own`}>{ownTime}</span>}
      {problem !== undefined && (
        <p id={`${id}-problem`} className="field-error" ref={scrollHere}>
          {problem}
        </p>
      )}
    </div>
  );
}
