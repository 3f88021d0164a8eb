/** When to stop a server. One signal often arrives twice: a terminal or systemd sends it to both npm and the server, and npm forwards it. */

/** A second signal within this time is the same one again. Impatient people take longer. */
const sameSignalMs = 2_000;

export interface StopHandlers {
  /** Called once, with the reason. */
  readonly stop: (why: string) => void;
  /** Called if someone doesn't want to wait. */
  readonly stopAtOnce: (signal: NodeJS.Signals) => void;
}

export function onStopSignals({ stop, stopAtOnce }: StopHandlers): void {
  let toldAt: number | null = null;
  const signalled = (signal: NodeJS.Signals) => {
    const now = performance.now();
    if (toldAt === null) {
      toldAt = now;
      stop(signal);
    } else if (now - toldAt > sameSignalMs) stopAtOnce(signal);
  };
  process.on("SIGINT", signalled);
  process.on("SIGTERM", signalled);
}
