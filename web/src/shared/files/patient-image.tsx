/** An image that loads again if it fails. Browsers only try once, and the server may have been down at that moment. */
import { type ComponentProps, useEffect, useState } from "react";
import { callPausesMs, pause, spread } from "../../client/patience.ts";

export interface PatientImageProps extends Omit<ComponentProps<"img">, "onError"> {
  readonly src: string;
  readonly alt: string;
}

export function PatientImage({ src, alt, ...others }: PatientImageProps) {
  const [attempt, setAttempt] = useState(0);
  const [failed, setFailed] = useState(-1);
  useEffect(() => {
    const pauseMs = callPausesMs[failed];
    if (pauseMs === undefined) return;
    const leaving = new AbortController();
    pause(spread(pauseMs), leaving.signal).then(
      () => setAttempt(failed + 1),
      () => undefined,
    );
    return () => leaving.abort();
  }, [failed]);
  // A new key creates a new element, which loads the image again.
  return <img key={attempt} {...others} src={src} alt={alt} onError={() => setFailed(attempt)} />;
}
