/** Lets admins and instructors record that they shared a student's records outside Lyceum. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

const bases = [
  "consent",
  "directory",
  "transfer",
  "financial_aid",
  "authority",
  "legal_order",
  "emergency",
  "other",
] as const;

interface RecordDisclosureProps {
  readonly person: { readonly personId: string; readonly name: string };
  /** For instructors. */
  readonly courseId?: string;
}

export function RecordDisclosure({ person: { personId, name }, courseId }: RecordDisclosureProps) {
  const { run } = useCommand("consent.recordDisclosure");
  const [isOpen, setOpen] = useState(false);
  const [basis, setBasis] = useState<(typeof bases)[number]>("consent");

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const { recipient = "", records = "", reason = "", day } = fields;
    const optional = { ...(day && { day }), ...(courseId && { courseId }) };
    await run({ personId, recipient, records, reason, basis, ...optional }, key);
    toast(text("privacy.recorded"));
  }

  return (
    <>
      <Button onPress={() => setOpen(true)}>{text("privacy.record")}</Button>
      {isOpen && (
        <FormDialog
          title={text("privacy.record")}
          draft={`record-disclosure ${personId}`}
          onSubmit={save}
          onClose={() => setOpen(false)}
        >
          <p className="soft">{text("privacy.recordText", { name })}</p>
          <TextField
            name="recipient"
            label={text("privacy.recipient")}
            maxLength={200}
            isRequired
            autoFocus
          />
          <TextField name="records" label={text("privacy.records")} maxLength={300} isRequired />
          <TextField name="reason" label={text("privacy.reason")} maxLength={300} isRequired />
          <Select
            label={text("privacy.basis")}
            options={bases.map((value) => ({ value, label: text(`privacy.basis.${value}`) }))}
            value={basis}
            onChange={setBasis}
          />
          <TextField name="day" type="date" label={text("privacy.day")} hint={text("privacy.dayHint")} />
        </FormDialog>
      )}
    </>
  );
}
