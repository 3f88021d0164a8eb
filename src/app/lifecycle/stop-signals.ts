/**
 * When to stop a server. One signal often arrives twice: a terminal or systemd sends it to both the launcher and the
 * server, and the launcher forwards it. If the launcher is killed, it can't forward anything, so its end also counts.
 */
import { isRunning } from "#base/workers/is-running.ts";

/** A second signal within this time is the same one again. Impatient people take longer. */
const sameSignalMs = 2_000;
const lookMs = 1_000;
/** The ids of the processes that launched this one, set by `bin/pinned-node.js`: its own id, or npm's if this process has replaced it. */
const launchers = (process.env.LYCEUM_LAUNCHER_PID ?? "")
  .split(",")
  .map(Number)
  .filter((pid) => pid > 0);
const isChildOfLauncher = process.ppid === launchers[0];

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
  onLauncherEnd(() => {
    if (toldAt !== null) return;
    toldAt = performance.now();
    stop("the process that started this one has ended");
  });
}

function onLauncherEnd(then: () => void): void {
  // Without a launcher, a server can outlive the shell that started it.
  if (launchers.length === 0) return;
  const look = setInterval(() => {
    if (launchers.every(isRunning) && (process.ppid === launchers[0] || !isChildOfLauncher)) return;
    clearInterval(look);
    then();
  }, lookMs);
  look.unref();
}
