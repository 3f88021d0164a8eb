/**
 * For `npm install GIT_URL`, npm clones Lyceum into its cache, installs the libraries there, and packs that folder. We turn
 * the folder into a release first, because Node strips no types under `node_modules`. npm has read package.json before
 * that, and only its `bundleDependencies` keep it from fetching every library again, with a gigabyte for GPUs.
 */
import { execSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, realpathSync, renameSync, rmSync, unlinkSync } from "node:fs";
import { join, sep } from "node:path";
import { writePackage } from "./build.ts";

/** Whether this is the temporary clone, which npm deletes afterwards. No one's own work is ever in there. */
export function isNpmsClone(root: string): boolean {
  const clones = join(process.env.npm_config_cache ?? root, "_cacache", "tmp");
  return existsSync(clones) && root.startsWith(realpathSync(clones) + sep);
}

export async function prepareNpmsClone(root: string): Promise<void> {
  // npm calls us while it installs in the clone, and again before it packs. Only then is it done with the folder.
  if (!existsSync(process.env.npm_package_resolved ?? "")) return;
  if (!existsSync(join(root, "node_modules"))) repairGlobalInstall(root);
  const out = join(root, "dist");
  await writePackage(out, { bundlesNativeCode: true }, console.log);
  for (const name of readdirSync(root)) if (name !== "dist") rmSync(join(root, name), { recursive: true });
  for (const name of readdirSync(out)) renameSync(join(out, name), join(root, name));
}

/**
 * npm passes `--global` on to its install in the clone. That one installs no libraries, and replaces the folder where the
 * package belongs with a link to the clone.
 */
function repairGlobalInstall(root: string): void {
  const folder = join(execSync("npm root --global", { encoding: "utf8" }).trim(), "lyceum");
  if (existsSync(folder) && realpathSync(folder) === root) {
    unlinkSync(folder);
    mkdirSync(folder);
  }
  execSync("npm ci --global=false --location=project --ignore-scripts --no-audit --no-fund", {
    cwd: root,
    stdio: "inherit",
  });
}
