/** A dialog with a form that closes once it's saved. */
import { type ReactNode, useState } from "react";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { DialogActions } from "../ui/forms/dialog-actions.tsx";
import { Form, type FormProps, notSent } from "../ui/forms/form.tsx";
import { submit } from "../ui/forms/submission.ts";

type FormDialogProps<Name, Values> = FormProps<Name, Values> & {
  readonly title: ReactNode;
  readonly submitLabel?: string;
  /** False while something is missing that no field asks for. */
  readonly canSubmit?: boolean;
  readonly children: ReactNode;
};

export function FormDialog<Name, Values>(
  props: FormDialogProps<Name, Values> & { readonly isOpen?: boolean; readonly onClose: () => void },
) {
  const { form, draft, version, refusals, title, isOpen = true, canSubmit = true, onClose } = props;
  async function send(values: Values, key: string) {
    const outcome = await submit<Name, Values>(props, values, key);
    if (outcome !== notSent) onClose();
    return outcome;
  }
  return (
    <Dialog title={title} isOpen={isOpen} onClose={onClose}>
      <Form<Name, Values> form={form} draft={draft} version={version} refusals={refusals} onSubmit={send}>
        {({ isPending }) => (
          <>
            {props.children}
            <DialogActions isPending={isPending} isDisabled={!canSubmit} onCancel={onClose}>
              {props.submitLabel}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}

/** A button with the dialog's title that opens it. */
export function FormDialogButton<Name, Values>(props: FormDialogProps<Name, Values>) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{props.title}</Button>
      <FormDialog<Name, Values> {...props} isOpen={isOpen} onClose={() => setOpen(false)} />
    </>
  );
}
