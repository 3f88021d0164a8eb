/** The program in a folder that its user can't write to, like a service that someone else installed. */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, cp, mkdir, mkdtemp, readdir, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { withoutModel } from "../testing/environment.ts";
import { builtWeb } from "../web-build.ts";

const root = join(import.meta.dirname, "../../..");
const parts = ["bin", "src", "proto", "web", "docs", "package.json", "package-lock.json"];
/** Root can write everywhere. On Linux it can drop that right, and then file permissions apply. */
const asAnyone =
  process.platform === "linux" && process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-dac_override"] : [];
const limit = { timeout: 120_000 };

let folder: string;
let program: string;

before(async () => {
  await builtWeb(() => {});
  folder = await mkdtemp(join(tmpdir(), "lyceum-read-only-"));
  program = join(folder, "program");
  await mkdir(program);
  for (const part of parts) await cp(join(root, part), join(program, part), { recursive: true });
  await symlink(join(root, "node_modules"), join(program, "node_modules"));
});
after(async () => {
  await setWritable(true);
  await rm(folder, { recursive: true, force: true });
});

async function setWritable(isWritable: boolean): Promise<void> {
  const below = await readdir(program, { recursive: true, withFileTypes: true });
  const folders = below
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(entry.parentPath, entry.name));
  for (const each of [program, ...folders]) await chmod(each, isWritable ? 0o755 : 0o555);
}

function serve(): ChildProcess {
  const [command = "", ...words] = [...asAnyone, process.execPath, join(program, "bin/lyceum.js"), "serve"];
  const data = join(folder, "data");
  return spawn(command, [...words, "--data", data, "--http-port", "0", "--grpc-port", "0"], {
    env: { ...withoutModel, PATH: process.env.PATH },
    stdio: ["ignore", "pipe", "pipe"],
  });
}

test("a school is served from it, pages included", limit, async () => {
  await setWritable(false);
  const child = serve();
  assert.ok(child.stdout !== null);
  let page = "";
  for await (const line of createInterface(child.stdout)) {
    if (!line.includes('"listening"')) continue;
    const { http } = JSON.parse(line);
    page = await (await fetch(http.url, { headers: { accept: "text/html" } })).text();
    child.kill("SIGTERM");
  }
  assert.match(page, /<title>/);
});

test("where the web app was never built, it says who has to build it", limit, async () => {
  await setWritable(true);
  await rm(join(program, "web/dist"), { recursive: true });
  await setWritable(false);
  const child = serve();
  const said: string[] = [];
  child.stderr?.on("data", (chunk) => said.push(String(chunk)));
  const [status] = await once(child, "close");
  assert.equal(status, 78, said.join(""));
  assert.match(
    said.join(""),
    /^The web app is not built\. Run "npm run build" in .* as the user who installed it\.\n$/,
  );
});
