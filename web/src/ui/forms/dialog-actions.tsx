import type { ReactNode } from "react";
import { Button } from "../button.tsx";
import { text } from "../text.ts";

interface DialogActionsProps {
  readonly isPending: boolean;
  readonly isDisabled?: boolean;
  readonly onCancel: () => void;
  /** The label of the button that submits. Default: Save. */
  readonly children?: ReactNode;
}

/** The two buttons at the end of a form in a dialog that also has other steps or parts. Otherwise use `FormDialog`. */
export function DialogActions({ isPending, isDisabled = false, onCancel, children }: DialogActionsProps) {
  return (
    <div className="dialog-actions">
      <Button onPress={onCancel}>{text("cancel")}</Button>
      <Button type="submit" look="primary" isPending={isPending} isDisabled={isDisabled}>
        {children ?? text("save")}
      </Button>
    </div>
  );
}
