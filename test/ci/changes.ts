/**
 * What has changed since the last run that passed. The repository itself records that run, so that a fresh clone knows
 * as much as the machine where it passed.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";

/** Has the `PassedRun` of the last `.ci/run` that passed with all its parts. */
export const recordFile = ".ci/last-passed.json";

const PassedRun = z.object({
  commit: z.string(),
  /** Which of the proofs that take turns are next. It counts up from 0. */
  turn: z.int().min(0),
});
export type PassedRun = z.output<typeof PassedRun>;

/** How far back to look for a record that is still of use. */
const recordsMax = 20;

/**
 * The newest recorded run whose commit Git has. A squash or a rebase replaces commits, and then an earlier version of the
 * record counts. Null if there is none, as in a shallow clone.
 */
export function lastPassed(folder: string): PassedRun | null {
  const path = join(folder, recordFile);
  const revisions =
    git(folder, "log", `-${recordsMax}`, "--format=%H", "--", recordFile)?.match(/\w+/g) ?? [];
  const versions = [
    existsSync(path) ? readFileSync(path, "utf8") : null,
    ...revisions.map((revision) => git(folder, "show", `${revision}:${recordFile}`)),
  ];
  const runs = versions.flatMap((text) => parsedRun(text) ?? []);
  return runs.find(({ commit }) => git(folder, "cat-file", "-e", `${commit}^{commit}`) !== null) ?? null;
}

/** Null if the file is missing, or has the marks of a merge conflict. */
function parsedRun(text: string | null): PassedRun | null {
  try {
    return PassedRun.parse(JSON.parse(text ?? ""));
  } catch {
    return null;
  }
}

export function recordPassed(run: PassedRun, folder: string): void {
  writeFileSync(join(folder, recordFile), `${JSON.stringify(run, null, 2)}\n`);
}

/**
 * The files in the work tree that differ from this commit, whether they are committed or not, apart from the record. Null
 * if Git doesn't have the commit.
 */
export function changedSince(commit: string, folder: string): string[] | null {
  // A file that was moved counts in both places.
  const changed = git(folder, "diff", "-z", "--name-only", "--no-renames", `${commit}^{commit}`, "--");
  const added = git(folder, "ls-files", "-z", "--others", "--exclude-standard");
  if (changed === null || added === null) return null;
  return (changed + added).split("\0").filter((file) => file !== "" && file !== recordFile);
}

/** The id of the commit that is checked out. Null if the work tree differs from it. */
export function exactCommit(folder: string): string | null {
  if (changedSince("HEAD", folder)?.length !== 0) return null;
  return git(folder, "rev-parse", "HEAD")?.trim() ?? null;
}

/** What Git prints, or null if it fails. */
function git(folder: string, ...words: string[]): string | null {
  const { status, stdout } = spawnSync("git", words, { cwd: folder, encoding: "utf8" });
  return status === 0 ? stdout : null;
}
