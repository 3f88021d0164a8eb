/** Installs the tools in this folder's package.json, unless they're there. `npm ci` leaves them out: see `.npmrc`. */
import { execSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import tools from "./package.json" with { type: "json" };

const root = dirname(import.meta.dirname);

function isInstalled([name, version]: readonly [string, string]): boolean {
  const manifest = join(root, "node_modules", name, "package.json");
  // TypeScript has an alias. Under its own name, npm would always install it, as an optional peer of two libraries.
  const wanted = version.replace(/^npm:.*@/, "");
  return existsSync(manifest) && JSON.parse(readFileSync(manifest, "utf8")).version === wanted;
}

if (!Object.entries(tools.devDependencies).every(isInstalled)) {
  console.error("Installing the development tools (once)…");
  // Standard output belongs to the command that needs them.
  execSync(
    "npm install --workspaces --include-workspace-root --ignore-scripts --no-save --no-audit --no-fund",
    {
      cwd: root,
      stdio: ["ignore", process.stderr, process.stderr],
    },
  );
}
