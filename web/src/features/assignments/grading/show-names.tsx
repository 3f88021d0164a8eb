/** Ends anonymous grading. The reason stays on record. */

import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

const form = formFor("assignments.showNames", ["reason"]);

export interface ShowNamesDialogProps {
  readonly assignmentId: string;
  readonly onClose: () => void;
}

export function ShowNamesDialog({ assignmentId, onClose }: ShowNamesDialogProps) {
  return (
    <FormDialog
      form={form}
      title={text("grading.showNamesTitle")}
      onClose={onClose}
      submitLabel={text("grading.showNames")}
      draft={`show-names:${assignmentId}`}
      given={{ assignmentId }}
    >
      <p>{text("grading.showNamesText")}</p>
      <TextField {...form.field("reason")} label={text("reason")} />
    </FormDialog>
  );
}
