/** Ends anonymous grading. The reason stays on record. */
import { useCommand } from "../../../client/data.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export interface ShowNamesDialogProps {
  readonly assignmentId: string;
  readonly onClose: () => void;
}

export function ShowNamesDialog({ assignmentId, onClose }: ShowNamesDialogProps) {
  const show = useCommand("assignments.showNames");
  return (
    <Dialog title={text("grading.showNamesTitle")} isOpen onClose={onClose}>
      <Form
        draft={`show-names:${assignmentId}`}
        onSubmit={async ({ reason = "" }, key) => {
          await show.run({ assignmentId, reason }, key);
          onClose();
        }}
      >
        {({ isPending }) => (
          <>
            <p>{text("grading.showNamesText")}</p>
            <TextField label={text("reason")} name="reason" maxLength={2_000} isRequired />
            <DialogActions isPending={isPending} onCancel={onClose}>
              {text("grading.showNames")}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
