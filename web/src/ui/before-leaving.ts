/** Has the browser ask before a reload or a closed tab would lose someone's work. */
import { useEffect, useEffectEvent } from "react";

/** `wouldLoseWork` is called at the moment when the page is about to be left. */
export function useAskBeforeLeaving(wouldLoseWork: () => boolean): void {
  const ask = useEffectEvent((event: BeforeUnloadEvent) => {
    if (wouldLoseWork()) event.preventDefault();
  });
  useEffect(() => {
    addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, []);
}
