/** A choice about the layout, such as which panel is open, that this browser remembers. */
import { useState } from "react";

/** The value is empty until it's first set. */
export function useRemembered(name: string): readonly [string, (value: string) => void] {
  const key = `lyceum-${name}`;
  const [value, setValue] = useState(() => {
    try {
      return localStorage.getItem(key) ?? "";
    } catch {
      return "";
    }
  });
  function remember(next: string) {
    setValue(next);
    try {
      localStorage.setItem(key, next);
    } catch {
      // Browsers can block storage. Then the choice lasts as long as the page.
    }
  }
  return [value, remember];
}
