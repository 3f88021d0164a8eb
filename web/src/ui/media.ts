/** Whether a media query matches. Updates when that changes. */
import { useSyncExternalStore } from "react";

/** False on phones and tablets, where Enter starts a new line and the focus brings up the keyboard. */
export function hasKeyboard(): boolean {
  return !matchMedia("(pointer: coarse)").matches;
}

export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (listener) => {
      const list = matchMedia(query);
      list.addEventListener("change", listener);
      return () => list.removeEventListener("change", listener);
    },
    () => matchMedia(query).matches,
  );
}
