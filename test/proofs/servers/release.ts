/**
 * The release installs in an empty folder and runs the demo school there. It then uses everything that is loaded late or
 * runs in another thread or process, because that is where a file can be missing. Needs npm's registry and `tar`.
 */

import assert from "node:assert/strict";
import { execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, statSync } from "node:fs";
import { chmod, copyFile, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { untilDemoReady } from "#app/testing/until-demo-ready.ts";
import { buildRelease } from "../../../release/build.ts";
import type { ProofOptions } from "../run.ts";
import { demoJourney } from "./release/demo-journey.ts";

export const hasSample = false;

const password = "only for this proof";
/** `nobody`. Root could read and write what a school's own user can't. */
const ordinaryUser = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};

export async function prove({ print }: ProofOptions): Promise<void> {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-release-"));
  try {
    const [program, home] = [join(parent, "program"), join(parent, "home")];
    await Promise.all([mkdir(program), mkdir(home)]);
    await Promise.all([chmod(parent, 0o755), chmod(home, 0o777)]);
    await copyFile(await buildRelease(join(parent, "dist"), print), join(program, "lyceum.tgz"));
    await writeFile(join(program, "package.json"), "{}");
    // Without the settings that `npm run` passes on.
    const env = Object.fromEntries(
      Object.entries(process.env).filter(
        ([name]) => !/^npm_(config_(include|local_prefix)|package)/.test(name),
      ),
    );
    execSync("npm install --ignore-scripts --no-audit --no-fund ./lyceum.tgz", {
      cwd: program,
      env,
      stdio: "inherit",
    });
    const files = globSync("**", { cwd: program }).filter((file) => file !== "lyceum.tgz");
    const megabytes = (some: readonly string[]) =>
      Math.round(some.reduce((sum, file) => sum + statSync(join(program, file)).size, 0) / 1e6);
    print(`installed: ${megabytes(files)} MB`);

    const first = await start(program, home);
    print(`the first start, until its port is open: ${first.seconds} s`);
    await untilDemoReady(first.url)
      .then(() => demoJourney({ url: first.url, password, print }))
      .finally(first.stop);
    const second = await start(program, home);
    print(`the second start: ${second.seconds} s`);
    await second.stop();
  } finally {
    await rm(parent, { recursive: true, force: true });
  }
}

/** Runs `lyceum start` as a user who can't write to the program's folder. */
async function start(program: string, home: string) {
  const began = performance.now();
  const lyceum = join(program, "node_modules", "lyceum", "bin", "lyceum.js");
  const child = spawn(process.execPath, [lyceum, "start", "--http-port", "0", "--grpc-port", "0"], {
    ...ordinaryUser,
    cwd: home,
    env: { PATH: process.env.PATH, HOME: home, LYCEUM_DEMO_PASSWORD: password },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const ended = once(child, "exit");
  const errors: string[] = [];
  createInterface(child.stdout).on("line", (line) => line.includes('"level":"error"') && errors.push(line));
  const said: string[] = [];
  for await (const line of createInterface(child.stderr)) {
    said.push(line);
    const url = /running at +(\S+)/.exec(line)?.[1];
    if (url === undefined) continue;
    child.stderr.resume();
    return {
      url,
      seconds: ((performance.now() - began) / 1_000).toFixed(1),
      async stop() {
        child.kill("SIGTERM");
        const [status] = await ended;
        assert.deepEqual(errors, []);
        // Windows has no signals, and ends the process.
        if (process.platform !== "win32") assert.equal(status, 0);
      },
    };
  }
  throw new Error(`The release didn't start:\n${[...said, ...errors].join("\n")}`);
}
