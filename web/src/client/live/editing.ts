/**
 * While people edit something, other people's changes to things with a version wait. Otherwise a form would send the
 * new version with the old values, and overwrite a change that no one has seen.
 */
import { useEffect } from "react";

let editors = 0;
let dialogs = 0;
let listener = { began() {}, ended() {}, dialogsClosed() {} };

/** Dialogs and forms with a version already use this. */
export function useEditing(isEditing: boolean): void {
  useEffect(() => {
    if (!isEditing) return;
    if (editors++ === 0) listener.began();
    return () => {
      if (--editors === 0) listener.ended();
    };
  }, [isEditing]);
}

/** Keeps the page from disappearing while a dialog is open. The dialog may be reporting that it has deleted what the page shows. */
export function useOpenDialog(isOpen: boolean): void {
  useEffect(() => {
    if (!isOpen) return;
    dialogs++;
    return () => {
      if (--dialogs === 0) listener.dialogsClosed();
    };
  }, [isOpen]);
}

export function isDialogOpen(): boolean {
  return dialogs > 0;
}

/** Whether `data` must stay as it is for now. */
export function isHeld(data: unknown): boolean {
  return editors > 0 && JSON.stringify(data ?? null).includes('"version":');
}

export function followEditing(follower: typeof listener): void {
  listener = follower;
}
