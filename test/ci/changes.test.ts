import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { present } from "#base/assert.ts";
import { changedSince, exactCommit, lastPassed, recordFile, recordPassed } from "./changes.ts";

/** A repository with one commit, which is deleted after the test. */
function repositoryFor(t: TestContext) {
  const parent = mkdtempDisposableSync(join(tmpdir(), "lyceum-changes-"));
  t.after(() => parent.remove());
  const folder = join(parent.path, "original");
  mkdirSync(join(folder, ".ci"), { recursive: true });
  // Without the developer's settings, and without the variables that a Git hook has.
  const options = { cwd: folder, env: { PATH: process.env.PATH }, stdio: "pipe" } as const;
  const git = (...words: string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...words], options);
  function commit(...files: string[]): void {
    for (const file of files) writeFileSync(join(folder, file), "export {};");
    git("add", ".");
    git("commit", "-m", "a change");
  }
  git("init");
  commit("old.ts");
  return { folder, git, commit };
}

test("moved and new files count as changed, and nothing is known about a commit that Git doesn't have", (t) => {
  const { folder, git } = repositoryFor(t);
  assert.deepEqual(changedSince("HEAD", folder), []);
  git("mv", "old.ts", "moved.ts");
  writeFileSync(join(folder, "new.ts"), "");
  assert.deepEqual(changedSince("HEAD", folder), ["moved.ts", "old.ts", "new.ts"]);
  assert.equal(exactCommit(folder), null);
  for (const unknown of ["", "none", "0".repeat(40)]) assert.equal(changedSince(unknown, folder), null);
});

test("a fresh clone knows what has changed since the recorded run, also in the commit of the record", (t) => {
  const { folder, git, commit } = repositoryFor(t);
  assert.equal(lastPassed(folder), null);
  const passed = { commit: present(exactCommit(folder), "the work tree is clean"), turn: 3 };
  recordPassed(passed, folder);
  commit("with-the-record.ts");
  commit("later.ts");
  const clone = join(folder, "../clone");
  git("clone", folder, clone);
  assert.deepEqual(lastPassed(clone), passed);
  assert.deepEqual(changedSince(passed.commit, clone), ["later.ts", "with-the-record.ts"]);
});

test("if the recorded commit was squashed away, or the record is damaged, the record before it counts", (t) => {
  const { folder, commit } = repositoryFor(t);
  const passed = { commit: present(exactCommit(folder), "the work tree is clean"), turn: 0 };
  recordPassed(passed, folder);
  commit();
  recordPassed({ commit: "1".repeat(40), turn: 1 }, folder);
  commit();
  writeFileSync(join(folder, recordFile), "<<<<<<< HEAD");
  assert.deepEqual(lastPassed(folder), passed);
});
