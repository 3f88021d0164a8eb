/**
 * A terminal on a machine. A page uses the same one throughout, because commands depend on the folder and variables of
 * earlier ones.
 */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

/** `npm ci` may come first. */
const serverStartMsMax = 1_200_000;
const searched = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** Everything up to the line with the addresses of the nodes. */
const untilUp = /^.*?("listening"|"adminToken")[^\n]*/s;

export interface Outcome {
  readonly status: number;
  /** Everything it printed, including errors, in order. */
  readonly said: string;
}

export interface Shell {
  /** Runs the text unchanged. `typed` has the person's answers to its questions. */
  run(text: string, typed?: string): Promise<Outcome>;
  /** Runs a server until `interrupt`. Returns what it prints until it listens. */
  serve(text: string): Promise<Outcome>;
  /** Waits until the server prints this, and returns it. */
  hear(wanted: RegExp): Promise<string>;
  /** Presses Ctrl-C. The server must stop cleanly. */
  interrupt(): Promise<void>;
}

/** `machine` is its first process. */
export async function openShell(machine: number): Promise<Shell> {
  const enter = ["--target", String(machine), "--all", "--root", "--wd", "bash", "--norc"];
  const child = spawn("nsenter", enter, {
    env: { PATH: searched, HOME: "/home/reader", LANG: "C.UTF-8" },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
  const folder = (await ask("mktemp -d")).trim();
  const files = `/proc/${machine}/root${folder}`;

  async function ask(text: string): Promise<string> {
    child.stdin.write(`${text}\n`);
    const { value, done } = await answers.next();
    if (done) throw new Error(`The shell ended at: ${text}`);
    return value;
  }
  async function hear(wanted: RegExp): Promise<string> {
    for (const end = Date.now() + serverStartMsMax; ; await sleep(200)) {
      // Start reading first, to include what it prints while it stops.
      const isRunning = (await ask("jobs -r | wc -l")) !== "0";
      const said = readFileSync(`${files}/served`, "utf8");
      const [found] = wanted.exec(said) ?? [];
      if (found !== undefined) return found;
      if (!isRunning || Date.now() > end) throw new Error(`The server does not say ${wanted}: ${said}`);
    }
  }
  await ask("set -m; shopt -s expand_aliases; mkdir -p ~; cd; echo ready");
  return {
    async run(text, typed = "") {
      writeFileSync(`${files}/typed`, typed);
      const status = await ask(`{ ${text}\n} <${folder}/typed >${folder}/said 2>&1; echo $?`);
      return { status: Number(status), said: readFileSync(`${files}/said`, "utf8") };
    },
    async serve(text) {
      writeFileSync(`${files}/served`, "");
      await ask(`{ ${text}\n} </dev/null >${folder}/served 2>&1 & echo $!`);
      const said = await hear(untilUp);
      if (said.includes("Creating the demo school")) await hear(/demo school is complete/);
      return { status: 0, said };
    },
    hear,
    async interrupt() {
      const status = await ask("kill -INT -- -$!; wait $! 2>/dev/null; echo $?");
      // npm also reports that it was interrupted.
      if (status !== "0" && status !== "130")
        throw new Error(`It ended with ${status}: ${readFileSync(`${files}/served`, "utf8")}`);
    },
  };
}
