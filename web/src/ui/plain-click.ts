import type { MouseEvent } from "react";

/** False if the browser should handle the click on a link itself, for example to open a new tab. */
export function isPlainClick(event: MouseEvent): boolean {
  const hasKey = event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
  return event.button === 0 && !hasKey && !event.defaultPrevented;
}
