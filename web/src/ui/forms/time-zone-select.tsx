/** Lets people choose from all time zones of the browser. Their own is near the top. */
import { useMemo } from "react";
import { text } from "../text.ts";
import { timeZoneText } from "../time-zone-text.ts";
import { Select } from "./choices.tsx";

interface TimeZoneSelectProps {
  readonly label: string;
  /** Null if `none` is selected. */
  readonly value: string | null;
  /** The label of an extra first option for no time zone, such as "The school's". Without it, people must choose one. */
  readonly none?: string;
  readonly onChange: (timeZone: string | null) => void;
}

const noZone = "";

export function TimeZoneSelect({ label, value, none, onChange }: TimeZoneSelectProps) {
  const options = useMemo(() => {
    const { timeZone: here } = new Intl.DateTimeFormat().resolvedOptions();
    // Browsers can spell the current time zone differently, so add it.
    const zones = new Set([
      here,
      ...(value === null ? [] : [value]),
      "UTC",
      ...Intl.supportedValuesOf("timeZone"),
    ]);
    const named = [...zones].map((zone) => {
      const name = timeZoneText(zone);
      return { value: zone, label: zone === here ? text("timeZone.here", { zone: name }) : name };
    });
    return none === undefined ? named : [{ value: noZone, label: none }, ...named];
  }, [value, none]);
  return (
    <Select
      label={label}
      options={options}
      value={value ?? noZone}
      onChange={(zone) => onChange(zone === noZone ? null : zone)}
    />
  );
}
