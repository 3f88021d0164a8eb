/** The late policy, in the form of any work that has a due date. */
import { useState } from "react";
import type { Activity } from "../../client/contract.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import "./late-messages.ts";

export type LateSettings = Pick<Activity, "latePolicy" | "latePercent" | "lateFloorPercent">;

const form = formFor("assignments.createAssignment", ["latePolicy", "latePercent"], {
  latePercentMax: "number",
});

/** The surrounding form must have the fields `latePolicy`, `latePercent` and `latePercentMax`. */
export function LatePolicyFields({ saved }: { readonly saved: LateSettings | undefined }) {
  const [latePolicy, setLatePolicy] = useState(saved?.latePolicy ?? "none");
  return (
    <>
      <Select
        {...form.choice("latePolicy", (value) => text(`assignments.late.${value}`))}
        label={text("assignments.latePolicy")}
        value={latePolicy}
        onChange={setLatePolicy}
      />
      {latePolicy !== "none" && (
        <div className="setting-pair">
          <NumberField
            {...form.field("latePercent")}
            // The schema's 0 is for no late policy.
            min={1}
            isRequired
            label={text("assignments.latePercent")}
            defaultValue={String(saved?.latePercent || 10)}
          />
          {latePolicy === "per_day" && (
            <NumberField
              {...form.field("latePercentMax")}
              min={1}
              max={100}
              label={text("assignments.latePercentMax")}
              defaultValue={String(100 - (saved?.lateFloorPercent ?? 0))}
            />
          )}
        </div>
      )}
    </>
  );
}

/** People say how much is deducted at most, and the API takes what always remains. */
export const floorPercentOf = (latePolicy: string | undefined, latePercentMax: number) =>
  latePolicy === "per_day" ? 100 - latePercentMax : 0;
