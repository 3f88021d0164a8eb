/** What the parts of a game's screens need, whether it's live or homework. */
import { createContext, useContext, useEffect, useState } from "react";

export interface GameSurroundings {
  /** The server's time in milliseconds UTC. */
  readonly now: () => number;
  readonly imageUrl: (imageId: string) => string | null;
}

export const GameContext = createContext<GameSurroundings>({ now: Date.now, imageUrl: () => null });

/** The whole seconds until `endsAt` on the server's clock, rounded up. Null without a limit. */
export function useSecondsLeft(endsAt: number | null): number | null {
  const { now } = useContext(GameContext);
  const [, setTicks] = useState(0);
  const leftMs = endsAt === null ? null : Math.max(0, endsAt - now());
  useEffect(() => {
    if (leftMs === null || leftMs === 0) return;
    const timer = setTimeout(() => setTicks((ticks) => ticks + 1), (leftMs % 1_000) + 10);
    return () => clearTimeout(timer);
  });
  return leftMs === null ? null : Math.ceil(leftMs / 1_000);
}
