/** Where a presentation is. All windows of a browser that present the same deck stay together. */
import { useEffect, useRef, useState } from "react";

export interface ShownPage {
  readonly slide: number;
  /** Infinity for the last page of a slide, which may not be loaded yet. */
  readonly page: number;
}

export function usePlace(deckId: string, start: number): readonly [ShownPage, (place: ShownPage) => void] {
  const [place, setPlace] = useState<ShownPage>({ slide: start, page: 0 });
  const channel = useRef<BroadcastChannel>(null);
  useEffect(() => {
    const opened = new BroadcastChannel(`deck:${deckId}`);
    opened.onmessage = ({ data }: MessageEvent<ShownPage>) => setPlace(data);
    channel.current = opened;
    return () => opened.close();
  }, [deckId]);
  function go(next: ShownPage) {
    setPlace(next);
    channel.current?.postMessage(next);
  }
  return [place, go];
}
