/**
 * While people edit something, other people's changes to things with a version wait. Otherwise a form would send the
 * new version with the old values, and overwrite a change that no one has seen.
 */
import { useEffect } from "react";

let editors = 0;
let listener = { began() {}, ended() {} };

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

/** Whether `data` must stay as it is for now. */
export function isHeld(data: unknown): boolean {
  return editors > 0 && JSON.stringify(data ?? null).includes('"version":');
}

export function followEditing(follower: typeof listener): void {
  listener = follower;
}
