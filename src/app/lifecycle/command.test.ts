/** What the command `lyceum` does before it loads the program. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempDisposable, readdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { isThorough } from "#base/thorough.ts";

const root = join(import.meta.dirname, "../../..");

function node(words: readonly string[], environment: Readonly<Record<string, string | undefined>> = {}) {
  const env = { PATH: process.env.PATH, HOME: tmpdir(), ...environment };
  return promisify(execFile)(process.execPath, words, { cwd: root, env });
}

async function cacheWith(NODE_COMPILE_CACHE?: string): Promise<string> {
  const program = `await import("#app/version.ts"); console.log((await import("node:module")).getCompileCacheDir())`;
  const words = ["--import=./bin/setup.js", "--input-type=module", "--eval", program];
  return (await node(words, { NODE_COMPILE_CACHE })).stdout.trim();
}

test("compiled code is kept in the installation", async () => {
  const folder = await cacheWith();
  assert(folder.startsWith(join(root, ".cache", "compiled")), folder);
});

test("compiled code is kept where the environment says, and nowhere where that cannot be written", async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-command-"));
  await cacheWith(join(folder.path, "mine"));
  assert.notDeepEqual(await readdir(join(folder.path, "mine")), []);
  await writeFile(join(folder.path, "file"), "");
  assert.equal(await cacheWith(join(folder.path, "file", "below")), "undefined");
});

test("a server's first start doesn't load the TypeScript compiler", { skip: !isThorough }, async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-command-"));
  const listModules = `--import=data:text/javascript,process.on("exit", () => console.log(process.moduleLoadList.join()))`;
  const { stdout } = await node([listModules, "bin/lyceum.js", "serve", "--help"], {
    NODE_COMPILE_CACHE: folder.path,
  });
  assert.match(stdout, /internal\/modules\/typescript/);
  assert.doesNotMatch(stdout, /amaro/);
});

for (const [kind, flag, says] of [
  ["a Node without Temporal", "--no-harmony-temporal", "this one was built without Temporal"],
  [
    "an old Node",
    `--import=data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.1.0" })`,
    `this is ${process.version}`,
  ],
] as const)
  test(`${kind} gets one sentence`, () =>
    assert.rejects(node([flag, "bin/lyceum.js", "--version"]), {
      code: 69,
      stderr: `Lyceum needs Node.js 26 or later, but ${says}: install it from https://nodejs.org.\n`,
    }));
