/**
 * The release and a git URL both install in an empty folder, and run the demo school there. It then uses everything that is
 * loaded late or runs in another thread or process, because that is where a file can be missing. Needs npm's registry, Git and `tar`.
 */

import assert from "node:assert/strict";
import { execFileSync, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, statSync } from "node:fs";
import { chmod, mkdir, mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { untilDemoReady } from "#app/testing/until-demo-ready.ts";
import { present } from "#base/assert.ts";
import { buildRelease } from "../../../release/build.ts";
import { root } from "../../architecture/imports.ts";
import type { ProofOptions } from "../run.ts";
import { demoJourney } from "./release/demo-journey.ts";

export const hasSample = false;

const password = "only for this proof";
/** `nobody`. Root could read and write what a school's own user can't. */
const ordinaryUser = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};

export async function prove({ print }: ProofOptions): Promise<void> {
  await using parent = await mkdtempDisposable(join(tmpdir(), "lyceum-release-"));
  await chmod(parent.path, 0o755);
  const tarball = await buildRelease(join(parent.path, "dist"), print);
  const gitUrl = commitWorkTree(join(parent.path, "repository"));
  for (const [name, words] of [
    ["the release", `--ignore-scripts "${tarball}"`],
    ["a git URL", `--allow-git=all "${gitUrl}"`],
    ["a git URL, globally", `--global --prefix . --allow-git=all "${gitUrl}"`],
  ] as const) {
    await using folder = await mkdtempDisposable(join(parent.path, "install-"));
    await installAndUse(folder.path, words, (line) => print(`${name}: ${line}`));
  }
}

/** Makes a repository of this checkout, with what isn't committed yet. Returns its URL. */
function commitWorkTree(folder: string): string {
  execFileSync("git", ["init", "--quiet", "--bare", folder]);
  const git = (...words: string[]) =>
    execFileSync("git", ["--git-dir", folder, "--work-tree", ".", ...words], { cwd: root });
  git("add", "--all");
  git(
    "-c",
    "user.name=Proof",
    "-c",
    "user.email=proof@example.org",
    "commit",
    "--quiet",
    "--no-gpg-sign",
    "-m",
    "Lyceum",
  );
  return `git+${pathToFileURL(folder)}`;
}

async function installAndUse(folder: string, words: string, print: ProofOptions["print"]): Promise<void> {
  const [program, home] = [join(folder, "program"), join(folder, "home")];
  await Promise.all([mkdir(program), mkdir(home)]);
  await Promise.all([chmod(folder, 0o755), chmod(home, 0o777)]);
  await writeFile(join(program, "package.json"), "{}");
  // Without the settings that `npm run` passes on.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^npm_(config_(include|local_prefix)|package)/.test(name),
    ),
  );
  execSync(`npm install --no-audit --no-fund ${words}`, { cwd: program, env, stdio: "inherit" });
  const files = globSync("**", { cwd: program });
  const bytes = files.reduce((sum, file) => sum + statSync(join(program, file)).size, 0);
  print(`${Math.round(bytes / 1e6)} MB installed`);
  assert.deepEqual(
    files.filter((file) => /@node-llama-cpp.*(cuda|vulkan)/.test(file)),
    [],
  );

  const first = await start(program, home);
  print(`the first start, until its port is open: ${first.seconds} s`);
  await untilDemoReady(first.url)
    .then(() => demoJourney({ url: first.url, password, print }))
    .finally(first.stop);
  const second = await start(program, home);
  print(`the second start: ${second.seconds} s`);
  await second.stop();
}

/** Runs `lyceum start` as a user who can't write to the program's folder. */
async function start(program: string, home: string) {
  const began = performance.now();
  const [command] = globSync("{,lib/}node_modules/lyceum/bin/lyceum.js", { cwd: program });
  const lyceum = join(program, present(command, "npm has installed the command"));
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
