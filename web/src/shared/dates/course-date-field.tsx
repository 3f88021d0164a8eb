/** A date and time in the course's time zone. It also shows the reader's own time, and warns of a clock change. */

import { useId, useState } from "react";
import { Input } from "react-aria-components/Input";
import { Label } from "react-aria-components/Label";
import { Text } from "react-aria-components/Text";
import { TextField } from "react-aria-components/TextField";
import { FieldProblem } from "../../ui/forms/fields.tsx";
import type { FieldName } from "../../ui/forms/form-for.ts";
import { useKeptField } from "../../ui/forms/kept-field.tsx";
import { text } from "../../ui/text.ts";
import { fullDateTimeIn } from "./course-dates.ts";
import { clockChangeAt, completeField, type DayMeans, fieldOf, instantOf, withDay } from "./course-time.ts";
import { ownTimeText } from "./own-time.ts";
import { TimeInput } from "./time-input.tsx";
import "../messages.ts";

export interface CourseDateFieldProps {
  readonly name: FieldName;
  readonly label: string;
  /** By default, the hint names the time zone. */
  readonly hint?: string;
  /** The date to begin with, in milliseconds UTC. */
  readonly at: number | null;
  readonly timeZone: string;
  readonly isRequired?: boolean;
  /** What a day without a time means. `form.field` takes it from the input schema. */
  readonly day?: DayMeans;
}

export function CourseDateField(props: CourseDateFieldProps) {
  const { name, label, hint, at, timeZone, isRequired = false, day = "end" } = props;
  const labelId = useId();
  const [entered, setEntered] = useState(() => fieldOf(at, timeZone));
  const { change: enter, keeper } = useKeptField({ field: name, value: entered, onChange: setEntered });
  const field = completeField(entered, day);
  const change = clockChangeAt(field, timeZone);
  // Browsers allow years with six digits. The server explains that they're too late.
  const isTooLate = /^\d{5}/.test(field);
  const meant = isTooLate ? Number.MAX_SAFE_INTEGER : instantOf(field, timeZone, at);
  const ownTime = isTooLate ? null : ownTimeText(meant, timeZone);
  const said =
    change === null || meant === null
      ? (hint ?? text("assignments.courseTime", { zone: timeZone }))
      : text(`assignments.clocks.${change}`, { when: fullDateTimeIn(meant, timeZone) });
  return (
    <TextField
      className="field"
      name={name}
      value={entered.split("T")[0] ?? ""}
      data-sends={meant ?? ""}
      onChange={(chosen) => enter(withDay(entered, chosen, day))}
      // A time without a day would be dropped.
      isRequired={isRequired || entered !== ""}
    >
      {keeper}
      <Label className="field-label">
        <span id={labelId}>{label}</span>{" "}
        {!isRequired && <span className="field-optional">{text("optional")}</span>}
      </Label>
      <div className="day-and-time">
        <Input className="input" type="date" min="2000-01-01" />
        <TimeInput entered={entered} labelId={labelId} onChange={enter} />
      </div>
      <Text slot="description" className="field-hint">
        {ownTime === null || change !== null ? said : `${said}\n${ownTime}`}
      </Text>
      <FieldProblem />
    </TextField>
  );
}
