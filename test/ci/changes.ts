/**
 * What has changed since the last run that passed. The repository itself records that run, so that a fresh clone knows
 * as much as the machine where it passed.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Holds the id of the last commit on which a whole `.ci/run` passed. */
export const recordFile = ".ci/last-passed";

/** The commit in the record. Null if there is no record. */
export function lastPassed(folder: string): string | null {
  const path = join(folder, recordFile);
  return existsSync(path) ? readFileSync(path, "utf8").trim() : null;
}

export function recordPassed(commit: string, folder: string): void {
  writeFileSync(join(folder, recordFile), `${commit}\n`);
}

/** How often the record has been committed. Each time, it's the turn of other proofs. */
export function recordedRuns(folder: string): number {
  return Number(git(folder, "rev-list", "--count", "HEAD", "--", recordFile) ?? 0);
}

/**
 * The files in the work tree that differ from this commit, whether they are committed or not, apart from the record. Null
 * if Git doesn't have the commit, as in a shallow clone or after a rebase.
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
