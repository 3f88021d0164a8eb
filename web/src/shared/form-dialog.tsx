/** A dialog with a form that closes once it's saved. */
import type { ReactNode } from "react";
import { Dialog } from "../ui/dialog.tsx";
import { DialogActions } from "../ui/forms/dialog-actions.tsx";
import { Form, type FormProps } from "../ui/forms/form.tsx";

interface FormDialogProps extends Pick<FormProps, "draft" | "onSubmit"> {
  readonly title: ReactNode;
  readonly submitLabel?: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function FormDialog({ title, submitLabel, draft, onSubmit, onClose, children }: FormDialogProps) {
  return (
    <Dialog title={title} isOpen onClose={onClose}>
      <Form draft={draft} onSubmit={(fields, key) => onSubmit(fields, key).then(onClose)}>
        {({ isPending }) => (
          <>
            {children}
            <DialogActions isPending={isPending} onCancel={onClose}>
              {submitLabel}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
