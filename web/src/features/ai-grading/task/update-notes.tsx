/** The notes and the model answer that proposals follow. */

import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { Task } from "./task.ts";

const form = formFor("ai-grading.updateNotes", ["notes", "reference"]);

export function EditNotes({ task }: { readonly task: Task }) {
  const { taskId, version } = task;
  return (
    <FormDialogButton
      form={form}
      title={text("ai.editNotes")}
      submitLabel={text("ai.saveNotes")}
      draft={`proposal-notes:${taskId}`}
      version={version}
      given={{ taskId, version }}
    >
      <TextField
        {...form.field("notes")}
        label={text("ai.notes")}
        hint={text("ai.notesHint")}
        rows={5}
        defaultValue={task.notes}
        autoFocus
      />
      <TextField
        {...form.field("reference")}
        label={text("ai.reference")}
        hint={text("ai.referenceHint")}
        rows={4}
        defaultValue={task.reference}
      />
      <p className="soft">{text("ai.notesEffect")}</p>
    </FormDialogButton>
  );
}
