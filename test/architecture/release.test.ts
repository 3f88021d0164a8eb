/** Building a release takes minutes, so this finds the libraries and files that would break it. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { isAllowed, productionLibraries } from "../../release/libraries.ts";
import { copyAssets } from "../../release/sources.ts";

const root = join(import.meta.dirname, "../..");

const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));

test("every library of a release may be distributed, and is installed if it's bundled", () => {
  for (const { name, path, license, isNative } of productionLibraries(packages)) {
    assert.ok(isAllowed(license, name), `${name} has the license ${license}.`);
    assert.ok(
      isNative || existsSync(join(root, path)),
      `npm doesn't install ${name}, so it can't be bundled.`,
    );
  }
});

test("no library brings what an empty package stands in for", () => {
  const { devDependencies } = packages[""];
  const replaced = Object.keys(devDependencies).filter((name) => devDependencies[name].startsWith("file:"));
  assert(replaced.includes("@node-llama-cpp/linux-x64-cuda"));
  assert.deepEqual(
    Object.keys(packages).filter((path) => replaced.some((name) => path.endsWith(`/node_modules/${name}`))),
    [],
    "Give its package in tools/empty a version that the library accepts.",
  );
});

test("an install from a git URL fetches no library a second time", () => {
  const { bundleDependencies, dependencies } = packages[""];
  assert.deepEqual(
    Object.keys(dependencies).filter((name) => !bundleDependencies.includes(name)),
    [],
    'Set "bundleDependencies" in package.json to true again, and run npm install.',
  );
});

test("a release gets the files next to the code, and no source, even from a folder with a dot in its name", async (t) => {
  const out = temporaryFolder(t);
  await copyAssets(root, out);
  assert.ok(existsSync(join(out, "src/slices/tutor/prompts/teach.md")));
  assert.ok(!existsSync(join(out, "src/app/migrations/grades-of-0.4")));
});
