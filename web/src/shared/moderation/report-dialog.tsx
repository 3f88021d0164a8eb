/** Reports a post or message to the people who teach the course. */
import { useState } from "react";
import type { CommandInput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { addMessages, text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import reports from "../en/reports.json";
import { FormDialog } from "../form-dialog.tsx";

addMessages(reports);

declare module "../../ui/text.ts" {
  interface Catalogs {
    reports: typeof reports;
  }
}

type Reason = CommandInput<"moderation.reportContent">["reason"];
const reasons: readonly Reason[] = ["abuse", "distress", "cheating", "spam", "other"];

interface ReportDialogProps {
  readonly courseId: string;
  /** As the slice declares it with `moderatedContent`. */
  readonly kind: string;
  readonly id: string;
  readonly onClose: () => void;
}

export function ReportDialog({ courseId, kind, id, onClose }: ReportDialogProps) {
  const { run } = useCommand("moderation.reportContent");
  const [reason, setReason] = useState<Reason>("abuse");
  async function send({ note = "" }: Readonly<Record<string, string>>, key: string) {
    await run({ courseId, kind, contentId: id, reason, note }, key);
    toast(text("reporting.done"));
  }
  return (
    <FormDialog
      title={text("reporting.title")}
      submitLabel={text("reporting.send")}
      draft={`report:${id}`}
      onSubmit={send}
      onClose={onClose}
    >
      <Select
        label={text("reporting.reason")}
        name="reason"
        options={reasons.map((value) => ({ value, label: text(`reporting.reason.${value}`) }))}
        value={reason}
        onChange={setReason}
      />
      <TextField label={text("reporting.note")} name="note" rows={3} maxLength={500} />
      <p className="soft">{text(reason === "distress" ? "reporting.hintDistress" : "reporting.hint")}</p>
    </FormDialog>
  );
}
