/** A small form of the editor. It has nothing to do with the form that the editor is in. */
import type { ReactNode } from "react";
import { Form, FormContext } from "react-aria-components/Form";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { DraftContext } from "../../ui/forms/kept-field.tsx";
import { text } from "../../ui/text.ts";

export interface EditorDialogProps {
  readonly title: string;
  readonly submitLabel: string;
  readonly canSubmit?: boolean;
  /** Another button. */
  readonly action?: ReactNode;
  /** The dialog closes afterwards. */
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function EditorDialog(props: EditorDialogProps) {
  const { title, submitLabel, canSubmit = true, action, onSubmit, onClose, children } = props;
  return (
    <Dialog title={title} isOpen onClose={onClose}>
      {/* Otherwise React Aria also calls the `onSubmit` of the form around the editor. */}
      <FormContext value={null}>
        <Form
          className="stack"
          onSubmit={(event) => {
            event.preventDefault();
            // React's events bubble out of dialogs, to the form around the editor.
            event.stopPropagation();
            onSubmit();
            onClose();
          }}
        >
          <DraftContext value={null}>{children}</DraftContext>
          <div className="dialog-actions">
            {action}
            <Button onPress={onClose}>{text("cancel")}</Button>
            <Button type="submit" look="primary" isDisabled={!canSubmit}>
              {submitLabel}
            </Button>
          </div>
        </Form>
      </FormContext>
    </Dialog>
  );
}
