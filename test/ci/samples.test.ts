import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { reachableFrom, root } from "../architecture/imports.ts";
import { proofFiles } from "../proofs/test-files/proof-files.ts";
import { changedSince } from "./changes.ts";
import { coveredBy, unaffectedBy } from "./samples.ts";

const runFor = (...files: string[]) =>
  Object.keys(coveredBy).filter((name) => !unaffectedBy(files).includes(name));

test("a change in a slice runs the sweeps over all operations, but no simulator and no crashes", () => {
  assert.deepEqual(runFor("src/slices/calendar/create-event.ts"), [
    "bench",
    "blocking",
    "erase",
    "fuzz",
    "live-reads",
    "parity",
    "read-cache",
  ]);
});

test("every proof has a sample in CI, or runs every night", () => {
  const workflow = readFileSync(join(root, ".github/workflows/nightly.yml"), "utf8");
  const nightly = workflow.match(/(?<=- proofs: ).+/g)?.flatMap((line) => line.split(" ")) ?? [];
  assert.deepEqual(
    proofFiles.filter(({ name, hasSample }) => !hasSample && !nightly.includes(name)).map(({ name }) => name),
    [],
    "Add them to the matrix in .github/workflows/nightly.yml.",
  );
  assert.deepEqual(
    nightly.filter((name) => !proofFiles.some((proof) => proof.name === name)),
    [],
    "These proofs don't exist.",
  );
});

test("a change in a guide or a test runs no sample", () => {
  assert.deepEqual(runFor("docs/start.md", "CHANGELOG.md", "src/raft/raft.test.ts"), []);
});

test("a change in Raft, in the dependencies or in an unknown place runs every sample", () => {
  for (const file of ["src/raft/raft.ts", "package-lock.json", ".ci/run", "new/folder.ts", "src/.hidden"])
    assert.deepEqual(unaffectedBy(["docs/start.md", file]), [], file);
});

test("the simulator and the proofs of the storage cover all the code that they import", () => {
  const programs = {
    simulator: "sim/run.ts",
    store: "test/proofs/store{-*,/*}.ts",
    blobs: "test/proofs/blobs{-*,/*}.ts",
  };
  for (const [name, pattern] of Object.entries(programs)) {
    const files = [...reachableFrom(globSync(pattern, { cwd: root }))];
    assert(files.length > 10, name);
    assert.deepEqual(
      files.filter((file) => unaffectedBy([file]).includes(name)),
      [],
      name,
    );
  }
});

test("every folder that a sample covers exists, so that renaming one can't turn a sample off", () => {
  const folders = Object.values(coveredBy)
    .flat()
    .flatMap((pattern) => {
      const [parent = "", names = ""] = pattern.replace(/\*.*/, "").split(/[{}]/);
      return names.split(",").map((name) => parent + name);
    });
  assert.deepEqual(
    folders.filter((folder) => !existsSync(join(root, folder))),
    [],
  );
});

test("moved and new files count as changed, and nothing is known without an earlier commit", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "lyceum-changes-"));
  // Without the developer's settings, and without the variables that a Git hook has.
  const options = { cwd: folder.path, env: { PATH: process.env.PATH }, stdio: "pipe" } as const;
  const git = (...words: string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...words], options);
  git("init");
  writeFileSync(join(folder.path, "old.ts"), "export {};");
  git("add", ".");
  git("commit", "-m", "first");
  assert.equal(changedSince("HEAD", folder.path), null);

  git("mv", "old.ts", "moved.ts");
  writeFileSync(join(folder.path, "new.ts"), "");
  assert.deepEqual(changedSince("HEAD", folder.path), ["moved.ts", "old.ts", "new.ts"]);
  for (const unknown of ["", "none", "0".repeat(40)]) assert.equal(changedSince(unknown, folder.path), null);
});
