/**
 * Machines for testing the documentation. Each starts in seconds as a copy of this one, with its own files, users,
 * processes and systemd. They share a separate network and only exist in memory.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { openShell, type Shell } from "./shell.ts";

const network = "documents";
const groups = "/run/groups";
const boot = join(import.meta.dirname, "boot.sh");
const startMsMax = 60_000;

export interface Machine {
  /** Its files, so that another machine can start with them after this one is off. */
  readonly layers: string;
  /** The path of one of its files on this machine. */
  path(file: string): string;
  login(): Promise<Shell>;
  /** Makes a folder of this machine available there. Changes don't affect the original. */
  borrow(from: string, to: string): void;
  turnOff(): Promise<void>;
}

/**
 * Call this once, in separate namespaces. Mounts memory at `folder`, and creates a network with the addresses from the
 * pages.
 */
export function openNetwork(folder: string, addresses: readonly string[]): void {
  run("mount", "-t", "tmpfs", "-o", "size=90%", "tmpfs", folder);
  run("mount", "-t", "tmpfs", "tmpfs", "/run");
  run("ip", "netns", "add", network);
  run("ip", "-n", network, "link", "set", "lo", "up");
  for (const each of addresses) run("ip", "-n", network, "address", "add", `${each}/32`, "dev", "lo");
  mkdirSync(groups);
  run("mount", "-t", "cgroup2", "cgroup2", groups);
}

/** The machine writes its files to `folder`. */
export async function startMachine(name: string, folder: string, layers = "/"): Promise<Machine> {
  mkdirSync(folder);
  const [, ownGroup = "/"] = /^0::(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8")) ?? [];
  const group = join(groups, ownGroup, `lyceum-${name}-${Date.now()}`);
  mkdirSync(group);
  const enter = `echo $$ > '${group}/cgroup.procs' && exec nsenter --net=/run/netns/${network} unshare "$@"`;
  const apart = ["--mount", "--pid", "--fork", "--kill-child", "--uts", "--ipc", "--cgroup"];
  const child = spawn("bash", ["-c", enter, "bash", ...apart, "bash", boot, name, folder, layers], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  let said = "";
  child.stderr.on("data", (text) => {
    said += text;
  });
  const ended = once(child, "exit");
  const first = await firstProcess(child.pid ?? 0).catch((error: Error) => {
    throw new Error(`${name} did not start: ${error.message} ${said}`);
  });
  return {
    layers: `${folder}/changes:${layers}`,
    path: (file) => `/proc/${first}/root${file}`,
    login: () => openShell(first),
    borrow(from, to) {
      const [upper, work, target] = ["borrowed", "borrowing", `root${to}`].map((each) => join(folder, each));
      const options = `lowerdir=${from},upperdir=${upper},workdir=${work}`;
      const into = ["--target", String(first), "--mount"];
      run("nsenter", ...into, "mkdir", "-p", ...[upper, work, target].map(String));
      run("nsenter", ...into, "mount", "-t", "overlay", "overlay", "-o", options, String(target));
    },
    async turnOff() {
      process.kill(first, "SIGKILL");
      await ended;
      removeGroup(group);
    },
  };
}

/** The machine's systemd, once it has started everything. */
async function firstProcess(parent: number): Promise<number> {
  const until = Date.now() + startMsMax;
  for (; Date.now() < until; await sleep(100)) {
    const first = Number(readFileSync(`/proc/${parent}/task/${parent}/children`, "utf8"));
    if (first === 0 || !readFileSync(`/proc/${first}/cmdline`, "utf8").startsWith("/lib/systemd")) continue;
    const asked = ["--target", String(first), "--all", "--root", "--wd", "systemctl", "is-system-running"];
    const { stdout } = spawnSync("nsenter", asked, { encoding: "utf8" });
    if (/^(running|degraded)/.test(stdout)) return first;
  }
  throw new Error("systemd is not up.");
}

function removeGroup(group: string): void {
  for (const each of readdirSync(group, { withFileTypes: true }))
    if (each.isDirectory()) removeGroup(join(group, each.name));
  rmdirSync(group);
}

function run(command: string, ...words: string[]): void {
  const { status, stderr } = spawnSync(command, words, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} ${words.join(" ")}: ${stderr}`);
}
