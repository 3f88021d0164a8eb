/** Every start uses the pinned Node without help from npm, and keeps compiled code for the next start. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { isThorough } from "#base/thorough.ts";

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);

async function version(environment: Readonly<Record<string, string>>): Promise<string> {
  const env = { PATH: process.env.PATH, HOME: tmpdir(), ...environment };
  const program = `require(${JSON.stringify(join(root, "src/app/version.ts"))}).version`;
  const { stdout } = await run(process.execPath, [join(root, "bin", "node.js"), "--print", program], { env });
  return stdout;
}

test("compiled code is kept in the installation", async () => {
  const said = await version({});
  assert.match(said, /^\d+\.\d+\.\d+/);
  assert.notDeepEqual(await readdir(join(root, ".cache", "compiled")), []);
});

test("compiled code is kept where the environment says, and nowhere where that cannot be written", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-launcher-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const said = await version({ NODE_COMPILE_CACHE: join(folder, "mine") });
  assert.notDeepEqual(await readdir(join(folder, "mine")), []);
  await writeFile(join(folder, "file"), "");
  assert.equal(await version({ NODE_COMPILE_CACHE: join(folder, "file", "below") }), said);
});

test("a server's first start doesn't load the TypeScript compiler", { skip: !isThorough }, async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-launcher-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const env = { PATH: process.env.PATH, NODE_COMPILE_CACHE: folder };
  const program = `await import("#app/lifecycle/serve.ts"); console.log(process.moduleLoadList.join())`;
  const launcher = `(await import("./bin/pinned-node.js")).runPinnedNode(process.argv.slice(1), { isServer: true })`;
  const asModule = ["--input-type=module", "--eval"];
  const { stdout } = await run(process.execPath, [...asModule, launcher, "--", ...asModule, program], {
    cwd: root,
    env,
  });
  assert.match(stdout, /internal\/modules\/typescript/);
  assert.doesNotMatch(stdout, /amaro/);
});

test("without the pinned Node, one that was built without Temporal is refused", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-launcher-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  await cp(join(root, "bin"), join(folder, "bin"), { recursive: true });
  await writeFile(join(folder, "package.json"), '{ "type": "module" }');
  await assert.rejects(
    run(process.execPath, ["--no-harmony-temporal", join(folder, "bin", "node.js"), "--version"]),
    { code: 69, stderr: /without Temporal/ },
  );
});

test("no command of package.json needs npm to link the pinned Node", async () => {
  const { scripts } = JSON.parse(await readFile(join(root, "package.json"), "utf8")) as {
    readonly scripts: Readonly<Record<string, string>>;
  };
  const commands = Object.values(scripts).flatMap((script) => script.split("&&").map((each) => each.trim()));
  // A plain `node FILE.ts` uses the system's Node where npm 10 was used for the installation.
  const onAnyNode = commands.filter((command) => /^node (?!bin\/)/.test(command));
  assert.deepEqual(onAnyNode, []);
});

test("programs that a script starts run on the pinned Node too", async () => {
  const program = `console.log(process.version, require("node:child_process").execSync("node --version", { encoding: "utf8" }).trim())`;
  // The machine's own Node comes first in the path.
  const env = { ...process.env, PATH: ["/usr/local/bin", "/usr/bin", process.env.PATH].join(delimiter) };
  const { stdout } = await run(process.execPath, [join(root, "bin", "node.js"), "--eval", program], { env });
  assert.equal(stdout.trim(), `${process.version} ${process.version}`);
});
