/** A button that opens a small form in a dialog. */
import { type ReactNode, useState } from "react";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Form, type FormProps } from "../ui/forms/form.tsx";
import { useText } from "../ui/text.ts";

interface FormDialogProps extends Omit<FormProps, "children"> {
  /** Of the button and the dialog. */
  readonly title: string;
  readonly submitLabel: string;
  readonly children: ReactNode;
}

export function FormDialog({ title, submitLabel, children, onSubmit, ...form }: FormDialogProps) {
  const text = useText();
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
              <div className="dialog-actions">
                <Button onPress={close}>{text("cancel")}</Button>
                <Button type="submit" look="primary" isPending={isPending}>
                  {submitLabel}
                </Button>
              </div>
            </>
          )}
        </Form>
      </Dialog>
    </>
  );
}
