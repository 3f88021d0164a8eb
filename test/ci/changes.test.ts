import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { baseOf, changedSince } from "./changes.ts";

/** A fresh clone of a repository with one commit on one day, and two on the next. It's deleted after the test. */
function cloneFor(t: TestContext, ...cloneOptions: string[]) {
  const parent = mkdtempDisposableSync(join(tmpdir(), "lyceum-changes-"));
  t.after(() => parent.remove());
  let folder = join(parent.path, "original");
  mkdirSync(folder);
  // Without the developer's settings, and without the variables that a Git hook has.
  const env = { PATH: process.env.PATH, GIT_COMMITTER_DATE: "" };
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
  const git = (...words: string[]) =>
    execFileSync("git", [...author, ...words], { cwd: folder, env, stdio: "pipe" });
  function commit(file: string, at: string): void {
    writeFileSync(join(folder, file), "export {};");
    env.GIT_COMMITTER_DATE = `2030-01-${at}:00Z`;
    git("add", ".");
    git("commit", "-m", "a change");
  }
  git("init", "--initial-branch=main");
  commit("old.ts", "01T10:00");
  commit("morning.ts", "02T10:00");
  commit("noon.ts", "02T12:00");
  git("clone", ...cloneOptions, `file://${folder}`, "../clone");
  folder = join(parent.path, "clone");
  return { folder, git, commit, changed: () => changedSince(baseOf(folder) ?? "", folder) };
}

test("in a fresh clone of main, the latest run of commits is what has changed", (t) => {
  assert.deepEqual(cloneFor(t).changed(), ["morning.ts", "noon.ts"]);
});

test("on a branch, only its own commits count, also once it's pushed", (t) => {
  const { git, commit, changed } = cloneFor(t);
  git("switch", "--create", "mine");
  commit("first.ts", "02T13:00");
  commit("second.ts", "09T13:00");
  assert.deepEqual(changed(), ["first.ts", "second.ts"]);
  git("push", "--set-upstream", "origin", "mine");
  assert.deepEqual(changed(), ["first.ts", "second.ts"]);
});

test("files that are moved or new count before they are committed", (t) => {
  const { folder, git, changed } = cloneFor(t);
  git("mv", "old.ts", "moved.ts");
  writeFileSync(join(folder, "new.ts"), "");
  assert.deepEqual(changed(), ["moved.ts", "old.ts", "new.ts"]);
});

test("nothing is known in a shallow clone, or about a commit that Git doesn't have", (t) => {
  const { folder } = cloneFor(t, "--depth=1");
  assert.equal(baseOf(folder), null);
  for (const unknown of ["", "none", "0".repeat(40)]) assert.equal(changedSince(unknown, folder), null);
});
