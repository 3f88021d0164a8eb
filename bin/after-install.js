// Runs at the end of `npm ci` and `npm install`.
import { existsSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { pinnedNode, precompileOnce, root } from "./pinned-node.js";

const node = pinnedNode();
if (node !== null) {
  linkPinnedNode();
  // Otherwise the first `npm start` would spend several seconds on it.
  precompileOnce(node);
}

/**
 * Makes `npx node FILE.ts` use the pinned Node. npm 11 creates this link itself. npm 10 removes it again with the packages
 * for other platforms, which have the same command.
 */
function linkPinnedNode() {
  const commands = join(root, "node_modules", ".bin");
  if (!existsSync(commands)) return;
  const target = relative(commands, node);
  if (process.platform === "win32") {
    writeFileSync(join(commands, "node.cmd"), `@"%~dp0${target}" %*\r\n`);
    return;
  }
  if (existsSync(join(commands, "node"))) return;
  rmSync(join(commands, "node"), { force: true });
  symlinkSync(target, join(commands, "node"));
}
