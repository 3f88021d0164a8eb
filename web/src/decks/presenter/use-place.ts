/** Where a presentation is. All windows of a browser that present the same deck stay together. */
import { useEffect, useRef, useState } from "react";

export interface Place {
  readonly slide: number;
  /** Infinity for the last page of a slide, which may not be loaded yet. */
  readonly page: number;
}

export function usePlace(deckId: string, start: number): readonly [Place, (place: Place) => void] {
  const [place, setPlace] = useState<Place>({ slide: start, page: 0 });
  const channel = useRef<BroadcastChannel>(null);
  useEffect(() => {
    const opened = new BroadcastChannel(`deck:${deckId}`);
    opened.onmessage = ({ data }: MessageEvent<Place>) => setPlace(data);
    channel.current = opened;
    return () => opened.close();
  }, [deckId]);
  function go(next: Place) {
    setPlace(next);
    channel.current?.postMessage(next);
  }
  return [place, go];
}
