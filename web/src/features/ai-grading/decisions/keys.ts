import { useEffect } from "react";

/** Hears keys wherever the focus is, before fields and buttons do. */
export function useKeys(onKeyDown: (event: KeyboardEvent) => void): void {
  useEffect(() => {
    addEventListener("keydown", onKeyDown, true);
    return () => removeEventListener("keydown", onKeyDown, true);
  }, [onKeyDown]);
}
