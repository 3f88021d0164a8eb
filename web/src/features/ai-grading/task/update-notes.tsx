/** The notes and the model answer that proposals follow. */
import { useCommand } from "../../../client/data.ts";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import { FormDialogButton } from "../form-dialog-button.tsx";
import type { Task } from "./task.ts";

export function EditNotes({ task }: { readonly task: Task }) {
  const { run } = useCommand("ai-grading.updateNotes");
  const { taskId, version } = task;
  return (
    <FormDialogButton
      title={text("ai.editNotes")}
      submitLabel={text("ai.saveNotes")}
      draft={`proposal-notes:${taskId}`}
      version={version}
      onSubmit={({ notes = "", reference = "" }, key) => run({ taskId, version, notes, reference }, key)}
    >
      <TextField
        name="notes"
        label={text("ai.notes")}
        hint={text("ai.notesHint")}
        rows={5}
        maxLength={4_000}
        defaultValue={task.notes}
        autoFocus
      />
      <TextField
        name="reference"
        label={text("ai.reference")}
        hint={text("ai.referenceHint")}
        rows={4}
        maxLength={4_000}
        defaultValue={task.reference}
      />
      <p className="soft">{text("ai.notesEffect")}</p>
    </FormDialogButton>
  );
}
