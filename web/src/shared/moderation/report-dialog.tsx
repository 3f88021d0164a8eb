/** Reports a post or message to the people who teach the course. */
import { useState } from "react";
import type { CommandInput } from "../../client/contract.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { addMessages, text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import reports from "../en/reports.json";
import { FormDialog } from "../form-dialog.tsx";

const form = formFor("moderation.reportContent", ["reason", "note"]);

addMessages(reports);

declare module "../../ui/text.ts" {
  interface Catalogs {
    reports: typeof reports;
  }
}

type Reason = CommandInput<"moderation.reportContent">["reason"];

interface ReportDialogProps {
  readonly courseId: string;
  /** As the slice declares it with `moderatedContent`. */
  readonly kind: string;
  readonly id: string;
  readonly onClose: () => void;
}

export function ReportDialog({ courseId, kind, id, onClose }: ReportDialogProps) {
  const [reason, setReason] = useState<Reason>("abuse");
  return (
    <FormDialog
      form={form}
      title={text("reporting.title")}
      submitLabel={text("reporting.send")}
      draft={`report:${id}`}
      given={{ courseId, kind, contentId: id }}
      onDone={() => toast(text("reporting.done"))}
      onClose={onClose}
    >
      <Select
        {...form.choice("reason", (value) => text(`reporting.reason.${value}`))}
        label={text("reporting.reason")}
        value={reason}
        onChange={setReason}
      />
      <TextField {...form.field("note")} label={text("reporting.note")} rows={3} />
      <p className="soft">{text(reason === "distress" ? "reporting.hintDistress" : "reporting.hint")}</p>
    </FormDialog>
  );
}
