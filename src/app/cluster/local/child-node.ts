/** A node of a cluster on this machine, as its own process: `lyceum serve` with its folder. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { NodeFolder } from "./node-folder.ts";

/** Through the launcher, so that a node has the same memory settings as anywhere else. */
const program = join(import.meta.dirname, "../../../../bin/lyceum.js");
const readyMsMax = 120_000;
const betweenMs = 50;
/** Longer than a node needs to finish its requests. */
const stopMsMax = 20_000;
const shownBytesMax = 2_000;

export interface ChildNode {
  readonly folder: NodeFolder;
  readonly pid: number;
  readonly url: string;
  readonly hasEnded: boolean;
  /** How it ended, in words. Never rejects. */
  readonly ended: Promise<string>;
  /** Resolves when the node accepts requests. If it ends first, rejects with its output. */
  ready(): Promise<void>;
  /** Stops the node after its current requests. Returns whether that worked in time. */
  stop(): Promise<boolean>;
}

/** Starts the node. Its log goes to a file next to its folder. `environment` has more settings. */
export function startChildNode(folder: NodeFolder, environment: NodeJS.ProcessEnv = {}): ChildNode {
  const logFile = `${folder.path}.log`;
  const log = openSync(logFile, "a", 0o600);
  // Uses its own process group. Ctrl-C only reaches the parent, which then stops the nodes in order.
  const child = spawn(process.execPath, [program, "serve", "--data", folder.path], {
    stdio: ["ignore", log, log],
    env: { ...environmentOfChild(), ...environment },
    detached: true,
  });
  closeSync(log);
  const { host, httpPort } = folder.config;
  const url = `http://${host}:${httpPort}`;
  let hasEnded = false;
  const ended = endOf(child).then((how) => {
    hasEnded = true;
    return how;
  });
  return {
    folder,
    pid: child.pid ?? 0,
    url,
    ended,
    get hasEnded() {
      return hasEnded;
    },
    async ready() {
      const giveUpAt = performance.now() + readyMsMax;
      while (!(await answers(`${url}/readyz`))) {
        if (hasEnded)
          throw new Error(`${folder.name} ended: ${await ended}. Its last output:\n${tailOf(logFile)}`);
        if (performance.now() > giveUpAt)
          throw new Error(`${folder.name} wasn't ready in time. Its last output:\n${tailOf(logFile)}`);
        await new Promise((resolve) => setTimeout(resolve, betweenMs));
      }
    },
    async stop() {
      if (hasEnded) return true;
      child.kill("SIGTERM");
      // Wakes the process, in case a test has paused it.
      child.kill("SIGCONT");
      const impatient = setTimeout(() => child.kill("SIGKILL"), stopMsMax);
      await ended;
      clearTimeout(impatient);
      return child.exitCode === 0;
    },
  };
}

/** The nodes don't get the settings of the shell, because their folders have their own. Only the model is passed on. */
function environmentOfChild(): NodeJS.ProcessEnv {
  const others = Object.entries(process.env).filter(
    ([name]) => !name.startsWith("LYCEUM_") || name.startsWith("LYCEUM_EMBEDDING_"),
  );
  // The nodes share this machine.
  return { ...Object.fromEntries(others), LYCEUM_PROCESSES: "1", LYCEUM_EMBEDDING_THREADS: "1" };
}

async function endOf(child: ChildProcess): Promise<string> {
  try {
    const [status, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
    return signal === null ? `with the status ${status}` : `by ${signal}`;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function answers(url: string): Promise<boolean> {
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
