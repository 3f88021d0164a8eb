/** `npm test` must not succeed if tests are missing. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

const runner = join(import.meta.dirname, "run.ts");
const good = `import { test } from "node:test"; test("good", () => {});`;

let folder: string;
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-runner-"));
  await writeFile(join(folder, "good.test.ts"), good);
});
after(() => rm(folder, { recursive: true, force: true }));

const cases: readonly { readonly name: string; readonly text: string; readonly says: RegExp | null }[] = [
  { name: "tests that pass", text: good, says: null },
  { name: "a test that fails", text: `${good} test("bad", () => { throw new Error("x"); });`, says: /✖ bad/ },
  { name: "a file without tests", text: "console.log('no test');", says: /ran no test/ },
  {
    name: "a file with skipped tests only",
    text: `${good.replace('",', '", { skip: "not today" },')}`,
    says: /ran no test/,
  },
  {
    name: "a process that ends during its tests",
    text: `${good} test("bad", () => process.exit(0));`,
    says: /ended before its tests did/,
  },
  {
    name: "an error that no test catches",
    text: `${good} test("bad", () => new Promise(() => setInterval(() => { throw new Error("uncaught"); }, 1)));`,
    says: /Error: uncaught/,
  },
  {
    name: "a process that ends in a hook",
    text: `import { before } from "node:test"; ${good} before(() => process.exit(0));`,
    says: /ended before its tests did/,
  },
];

for (const { name, text, says } of cases)
  test(`the run ${says === null ? "passes" : "fails"} with ${name}`, async () => {
    const file = join(folder, `${name.replaceAll(" ", "-")}.test.ts`);
    await writeFile(file, text);
    const { NODE_TEST_CONTEXT: _ours, ...env } = process.env;
    const { status, stdout } = spawnSync(process.execPath, [runner, join(folder, "good.test.ts"), file], {
      env,
      encoding: "utf8",
    });
    assert.equal(status, says === null ? 0 : 1, stdout);
    if (says === null) return;
    assert.match(stdout, says);
    assert(stdout.includes(`To repeat it alone: npm test ${file}`), stdout);
  });

test("without a browser, one line says what was skipped and what to install, and only CI fails", async () => {
  const file = join(folder, "page.test.ts");
  await writeFile(file, `${good} // launchBrowser`);
  const { NODE_TEST_CONTEXT: _ours, ...env } = process.env;
  for (const [expected, CI] of ["", "true"].entries()) {
    const { status, stdout } = spawnSync(process.execPath, [runner, join(folder, "good.test.ts"), file], {
      env: { ...env, CI, LYCEUM_TEST_BROWSER: join(folder, "no-browser") },
      encoding: "utf8",
    });
    assert.equal(status, expected, stdout);
    assert.match(stdout, /^The browser tests were skipped \(1 of 2 files\)\. .*Install one/m);
  }
});

for (const { kind, mark, status } of [
  { kind: "a browser test passes, and is reported as flaky", mark: "// launchBrowser", status: 0 },
  { kind: "any other test fails", mark: "", status: 1 },
])
  test(`after failing once, ${kind}`, async () => {
    const file = join(folder, `once-${status}.test.ts`);
    const seen = JSON.stringify(`${file}.seen`);
    await writeFile(
      file,
      `import { existsSync, writeFileSync } from "node:fs"; ${good}
      test("once", () => { if (existsSync(${seen})) return; writeFileSync(${seen}, ""); throw new Error("x"); }); ${mark}`,
    );
    const { NODE_TEST_CONTEXT: _ours, ...env } = process.env;
    const run = spawnSync(process.execPath, [runner, file], { env, encoding: "utf8" });
    assert.equal(run.status, status, run.stdout);
    assert.equal(run.stdout.includes("is flaky"), status === 0);
  });

test("a misspelled file or tier is refused, even next to a right one", () => {
  for (const words of [
    [join(folder, "good.test.ts"), "typo.test.ts"],
    ["--tier", "fast", "--tier", "typo"],
  ]) {
    const { status, stderr } = spawnSync(process.execPath, [runner, ...words], { encoding: "utf8" });
    assert.equal(status, 64);
    assert.match(stderr, /typo/);
  }
});
