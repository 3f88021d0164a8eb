import type { ReactNode } from "react";
import { Button } from "../button.tsx";
import { text } from "../text.ts";

interface DialogActionsProps {
  readonly isPending: boolean;
  readonly onCancel: () => void;
  /** The label of the button that submits. Default: Save. */
  readonly children?: ReactNode;
}

/** The two buttons at the end of a form in a dialog. */
export function DialogActions({ isPending, onCancel, children }: DialogActionsProps) {
  return (
    <div className="dialog-actions">
      <Button onPress={onCancel}>{text("cancel")}</Button>
      <Button type="submit" look="primary" isPending={isPending}>
        {children ?? text("save")}
      </Button>
    </div>
  );
}
