/** Scrolls to the `#` part of the address, even if that element appears later than the page. */
import { useEffect } from "react";

/** Scrolls to the element and moves the focus there. */
export function useArrival(isThere: boolean): void {
  useEffect(() => {
    if (!isThere) return;
    const arrive = () => {
      const target = document.getElementById(location.hash.slice(1).replace(/&.*/, ""));
      if (target === null) return;
      target.scrollIntoView({ block: "start" });
      target.focus({ preventScroll: true });
    };
    arrive();
    addEventListener("hashchange", arrive);
    return () => removeEventListener("hashchange", arrive);
  }, [isThere]);
}
