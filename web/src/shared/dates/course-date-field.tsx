/** A date and time in the course's time zone. It also shows the reader's own time, and warns of a clock change. */

import { useState } from "react";
import { TextField } from "../../ui/forms/fields.tsx";
import type { FieldName } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { fullDateTimeIn } from "./course-dates.ts";
import { clockChangeAt, fieldOf, instantOf } from "./course-time.ts";
import { ownTimeText } from "./own-time.ts";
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
}

export function CourseDateField({ name, label, hint, at, timeZone, isRequired }: CourseDateFieldProps) {
  const [field, setField] = useState(() => fieldOf(at, timeZone));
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
      label={label}
      hint={ownTime === null || change !== null ? said : `${said}\n${ownTime}`}
      name={name}
      type="datetime-local"
      value={field}
      data-sends={meant ?? ""}
      onChange={setField}
      isRequired={isRequired === true}
    />
  );
}
