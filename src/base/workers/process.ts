/** Starts one of our programs as a child process, which can be limited, can be killed, and can crash without harm. */
import { type ChildProcess, type ForkOptions, fork } from "node:child_process";
import { once } from "node:events";
import { Socket } from "node:net";
import { Worker } from "node:worker_threads";

export interface ProcessOptions extends Pick<ForkOptions, "env" | "serialization"> {
  readonly args?: readonly string[];
  /** For Node. The child also gets the import hooks of this process. */
  readonly flags?: readonly string[];
  /** Whether it prints to our standard output and standard error. */
  readonly prints?: boolean;
  /** An open file, which the child gets as `givenFileDescriptor`. */
  readonly fileDescriptor?: number;
}

export interface StartedProcess {
  readonly child: ChildProcess;
  /** Resolves with the signal's name, with "exit code N", or with the reason why it couldn't start. */
  readonly ended: Promise<string>;
  /** Kills it, and keeps this process alive until it has ended. */
  end(): Promise<void>;
}

/** The descriptor after the standard three and the channel to the parent. */
export const givenFileDescriptor = 4;

/** If the process couldn't start, its `pid` is undefined. */
export function startProcess(program: URL | string, options: ProcessOptions = {}): StartedProcess {
  const { args = [], flags = [], prints = false, fileDescriptor, ...forkOptions } = options;
  const output = prints ? "inherit" : "ignore";
  const child = fork(program, args, {
    ...forkOptions,
    // Standard input is the lifeline: see `endWithParent`.
    stdio: ["pipe", output, output, "ipc", ...(fileDescriptor === undefined ? [] : [fileDescriptor])],
    execArgv: [...process.execArgv.filter((flag) => flag.startsWith("--import=")), ...flags],
  });
  if (child.stdin instanceof Socket) child.stdin.on("error", () => {}).unref();
  const ended = new Promise<string>((resolve) => {
    child.on("exit", (code, signal) => resolve(signal ?? `exit code ${code}`));
    child.on("error", ({ message }) => {
      // A process that never started has no exit event. One that can't be reached is useless.
      if (child.pid === undefined) resolve(message);
      else child.kill("SIGKILL");
    });
  });
  return {
    child,
    ended,
    async end() {
      child.ref();
      child.kill("SIGKILL");
      await ended;
    },
  };
}

/** In the child: from now on, this process ends when its parent does, however busy it is. */
export async function endWithParent(): Promise<void> {
  await once(new Worker(new URL("./lifeline.ts", import.meta.url)), "message");
}

/** In the child: ends this process after `ms`, however busy it is. */
export function endAfter(ms: number): void {
  new Worker(`setTimeout(() => process.kill(process.pid, "SIGKILL"), ${ms})`, { eval: true });
}
