/** A dialog with a form that closes once it's saved. */
import type { ReactNode } from "react";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Form, type FormProps } from "../ui/forms/form.tsx";
import { useText } from "../ui/text.ts";

interface FormDialogProps extends Pick<FormProps, "draft" | "onSubmit"> {
  readonly title: ReactNode;
  readonly submitLabel?: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function FormDialog({ title, submitLabel, draft, onSubmit, onClose, children }: FormDialogProps) {
  const text = useText();
  return (
    <Dialog title={title} isOpen onClose={onClose}>
      <Form draft={draft} onSubmit={(fields, key) => onSubmit(fields, key).then(onClose)}>
        {({ isPending }) => (
          <>
            {children}
            <div className="dialog-actions">
              <Button onPress={onClose}>{text("cancel")}</Button>
              <Button type="submit" look="primary" isPending={isPending}>
                {submitLabel ?? text("save")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </Dialog>
  );
}
