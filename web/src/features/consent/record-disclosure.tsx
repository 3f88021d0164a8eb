/** Lets admins and instructors record that they shared a student's records outside Lyceum. */

import { FormDialogButton } from "../../shared/form-dialog.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

const form = formFor("consent.recordDisclosure", ["recipient", "records", "reason", "basis", "day"]);

interface RecordDisclosureProps {
  readonly person: { readonly personId: string; readonly name: string };
  /** For instructors. */
  readonly courseId?: string;
}

export function RecordDisclosure({ person: { personId, name }, courseId }: RecordDisclosureProps) {
  return (
    <FormDialogButton
      form={form}
      title={text("privacy.record")}
      draft={`record-disclosure ${personId}`}
      given={{ personId, courseId }}
      onDone={() => toast(text("privacy.recorded"))}
    >
      <p className="soft">{text("privacy.recordText", { name })}</p>
      <TextField {...form.field("recipient")} label={text("privacy.recipient")} autoFocus />
      <TextField {...form.field("records")} label={text("privacy.records")} />
      <TextField {...form.field("reason")} label={text("privacy.reason")} />
      <Select
        {...form.choice("basis", (value) => text(`privacy.basis.${value}`))}
        label={text("privacy.basis")}
        defaultValue="consent"
      />
      <TextField
        {...form.field("day")}
        isRequired={false}
        type="date"
        label={text("privacy.day")}
        hint={text("privacy.dayHint")}
      />
    </FormDialogButton>
  );
}
