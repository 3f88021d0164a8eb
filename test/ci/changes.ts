/**
 * Prints the samples that `.ci/run` can skip, and explains why on standard error. It prints none if it can't tell what
 * changed. Its arguments are commits that are known to be good, of which it uses the first that fits.
 */
import { spawnSync } from "node:child_process";
import { unaffectedBy } from "./samples.ts";

/**
 * The files in the work tree that differ from this commit. Null if Git doesn't have the commit, and if nothing differs:
 * in a fresh clone, `origin/main` is the very commit that is being tested.
 */
export function changedSince(commit: string, folder: string): string[] | null {
  const list = (...words: string[]) => {
    const { status, stdout } = spawnSync("git", words, { cwd: folder, encoding: "utf8" });
    return status === 0 ? stdout.split("\0").filter(Boolean) : null;
  };
  // A file that was moved counts in both places.
  const changed = list("diff", "-z", "--name-only", "--no-renames", `${commit}^{commit}`, "--");
  const added = list("ls-files", "-z", "--others", "--exclude-standard");
  return changed === null || added === null || changed.length === 0 ? null : [...changed, ...added];
}

function skippedSamples(commits: readonly string[]): string[] {
  for (const commit of commits) {
    const files = changedSince(commit, process.cwd());
    if (files === null) continue;
    const skipped = unaffectedBy(files);
    console.error(
      `Files changed since ${commit}: ${files.length}. Skipped samples: ${skipped.join(", ") || "none"}.`,
    );
    return skipped;
  }
  console.error("There is no earlier commit to compare with, so all samples run.");
  return [];
}

if (import.meta.main) console.log(skippedSamples(process.argv.slice(2)).join(" "));
