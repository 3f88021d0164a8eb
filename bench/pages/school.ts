/** The demo school of a checkout, started the way people start it. */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { untilDemoReady } from "#app/testing/until-demo-ready.ts";
import { present } from "#base/assert.ts";

export const password = "seven quiet otters";

export interface RunningSchool {
  readonly url: string;
  /** The resident memory of each process in MB, starting with the first. */
  megabytes(): readonly number[];
  stop(): Promise<void>;
}

/** Creates the school in `data` if it isn't there yet. */
export async function startSchool(checkout: string, data: string): Promise<RunningSchool> {
  const words = ["start", "--data", data, "--http-port", "0", "--grpc-port", "0"];
  // An older checkout only has the small school, and would refuse the setting.
  const size = existsSync(join(checkout, "src/app/demo/history")) ? { LYCEUM_DEMO_SIZE: "small" } : {};
  const child = spawn(process.execPath, [join(checkout, "bin", "lyceum.js"), ...words], {
    env: {
      PATH: process.env.PATH,
      LYCEUM_DEMO_PASSWORD: password,
      ...size,
      NODE_COMPILE_CACHE: `${data}-compiled`,
    },
  });
  let errors = "";
  child.stderr.on("data", (text) => {
    errors += text;
  });
  const ended = once(child, "close");
  for await (const line of createInterface(child.stdout)) {
    const url = /"publicUrl":"([^"]+)"/.exec(line)?.[1];
    if (url === undefined) continue;
    // An older checkout only listens once its demo is complete.
    if (existsSync(join(data, "demo-unfinished"))) await untilDemoReady(url);
    return {
      url,
      megabytes: () => megabytesFrom(present(child.pid, "the process's id")),
      async stop() {
        child.stdout.resume();
        child.kill();
        await ended;
      },
    };
  }
  await ended;
  throw new Error(`The school in ${checkout} didn't start: ${errors}`);
}

function megabytesFrom(first: number): readonly number[] {
  const rows = execFileSync("ps", ["-A", "-o", "pid=,ppid=,rss="], { encoding: "utf8" })
    .split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number));
  const withChildren = ([pid, , kibibytes = 0]: number[]): number[] => [
    (kibibytes * 1_024) / 1e6,
    ...rows.filter(([, parent]) => parent === pid).flatMap(withChildren),
  ];
  return rows.filter(([pid]) => pid === first).flatMap(withChildren);
}
