/** A server that this process starts, waits for and stops: a node, or an engine that nodes use. */
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/** Enough to create the demo school on a slow machine. */
const readyMsMax = 300_000;
const betweenMs = 50;
/** Longer than a node needs to finish its requests. */
const stopMsMax = 25_000;
const shownBytesMax = 2_000;

export interface ChildServer {
  readonly name: string;
  readonly pid: number;
  readonly hasEnded: boolean;
  /** How it ended, in words. Never rejects. */
  readonly ended: Promise<string>;
  /** Resolves when it accepts requests. If it ends first, rejects with its output. */
  ready(): Promise<void>;
  /** Stops it after its current requests. Returns whether that worked in time. */
  stop(): Promise<boolean>;
}

export interface ChildServerOptions {
  readonly name: string;
  readonly command: readonly [program: string, ...arguments: string[]];
  readonly logFile: string;
  readonly spawnOptions?: Pick<SpawnOptions, "env" | "cwd" | "uid" | "gid">;
  /** Default: SIGTERM. */
  readonly stopSignal?: NodeJS.Signals;
  readonly isReady: () => Promise<boolean>;
}

export function startChildServer(options: ChildServerOptions): ChildServer {
  const { name, logFile, isReady, stopSignal = "SIGTERM" } = options;
  const [program, ...words] = options.command;
  const log = openSync(logFile, "a", 0o600);
  // Uses its own process group. Ctrl-C only reaches the parent, which then stops its children in order.
  const child = spawn(program, words, {
    ...options.spawnOptions,
    stdio: ["ignore", log, log],
    detached: true,
  });
  closeSync(log);
  let hasEnded = false;
  const ended = endOf(child).then((how) => {
    hasEnded = true;
    return how;
  });
  return {
    name,
    pid: child.pid ?? 0,
    ended,
    get hasEnded() {
      return hasEnded;
    },
    async ready() {
      const giveUpAt = performance.now() + readyMsMax;
      while (!(await isReady())) {
        if (hasEnded) throw new Error(`${name} ended: ${await ended}. Its last output:\n${tailOf(logFile)}`);
        if (performance.now() > giveUpAt)
          throw new Error(`${name} wasn't ready in time. Its last output:\n${tailOf(logFile)}`);
        await sleep(betweenMs);
      }
    },
    async stop() {
      if (hasEnded) return true;
      child.kill(stopSignal);
      // Wakes the process, in case a test has paused it.
      child.kill("SIGCONT");
      const impatient = setTimeout(() => child.kill("SIGKILL"), stopMsMax);
      await ended;
      clearTimeout(impatient);
      return child.exitCode === 0;
    },
  };
}

/** Whether a program accepts connections on this port. */
export async function isListening(port: number, host = "127.0.0.1"): Promise<boolean> {
  const socket = connect(port, host);
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

async function endOf(child: ChildProcess): Promise<string> {
  try {
    const [status, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
    return signal === null ? `with the status ${status}` : `by ${signal}`;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Whether the address answers with a success. */
export function answers(url: string): Promise<boolean> {
  return fetch(url).then(
    async (response) => {
      await response.body?.cancel();
      return response.ok;
    },
    () => false,
  );
}

function tailOf(file: string): string {
  return readFileSync(file, "utf8").slice(-shownBytesMax);
}
