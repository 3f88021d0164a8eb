/** What has changed. Git alone tells, so a fresh clone knows as much as any other. */
import { spawnSync } from "node:child_process";

/** Commits that land together have nearly the same date, because a rebase sets it. */
const latestRunSeconds = 6 * 60 * 60;

/**
 * The commit to compare with: where this branch left its upstream, or main. If nothing differs from that, as on main
 * itself, the one before the latest run of commits. Null if Git has none, as in a shallow clone.
 */
export function baseOf(folder: string): string | null {
  const fork = ["@{upstream}", "origin/main", "main"]
    .map((branch) => git(folder, "merge-base", "HEAD", branch)?.trim())
    .find((commit) => commit !== undefined && changedSince(commit, folder)?.length);
  if (fork !== undefined) return fork;
  const before = Number(git(folder, "log", "-1", "--format=%ct")) - latestRunSeconds;
  return git(folder, "rev-list", "-1", "--first-parent", `--min-age=${before}`, "HEAD")?.trim() || null;
}

/** The files in the work tree that differ from this commit, whether they are committed or not. Null if Git doesn't have the commit. */
export function changedSince(commit: string, folder: string): string[] | null {
  // A file that was moved counts in both places.
  const changed = git(folder, "diff", "-z", "--name-only", "--no-renames", `${commit}^{commit}`, "--");
  const added = git(folder, "ls-files", "-z", "--others", "--exclude-standard");
  if (changed === null || added === null) return null;
  return (changed + added).split("\0").filter((file) => file !== "");
}

/** Decides which of the proofs that take turns are next. */
export const commitCount = (folder: string) => Number(git(folder, "rev-list", "--count", "HEAD"));

/** What Git prints, or null if it fails. */
function git(folder: string, ...words: string[]): string | null {
  const { status, stdout } = spawnSync("git", words, { cwd: folder, encoding: "utf8" });
  return status === 0 ? stdout : null;
}
