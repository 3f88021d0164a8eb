/** A button that opens a small form in a dialog. */
import { type ReactNode, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { DialogActions } from "../../ui/forms/dialog-actions.tsx";
import { Form, type FormProps } from "../../ui/forms/form.tsx";

interface FormDialogButtonProps extends Omit<FormProps, "children"> {
  /** Of the button and the dialog. */
  readonly title: string;
  readonly submitLabel: string;
  readonly children: ReactNode;
}

export function FormDialogButton({ title, submitLabel, children, onSubmit, ...form }: FormDialogButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{title}</Button>
      <Dialog title={title} isOpen={isOpen} onClose={close}>
        <Form {...form} onSubmit={(fields, key) => onSubmit(fields, key).then(close)}>
          {({ isPending }) => (
            <>
              {children}
              <DialogActions isPending={isPending} onCancel={close}>
                {submitLabel}
              </DialogActions>
            </>
          )}
        </Form>
      </Dialog>
    </>
  );
}
