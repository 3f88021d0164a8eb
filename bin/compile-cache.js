// Keeps compiled code, because compiling takes half the time of a short command.
import { spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { enableCompileCache } from "node:module";
import { dirname, join } from "node:path";

const root = dirname(import.meta.dirname);
const precompile = join(import.meta.dirname, "precompile.js");

/** Turns the cache on for this process and those that it starts. */
export function keepCompiledCode() {
  const folder = process.env.NODE_COMPILE_CACHE ?? defaultFolder();
  if (!folder) return;
  process.env.NODE_COMPILE_CACHE = folder;
  enableCompileCache(folder);
}

/** Compiles the server, unless that has been done since the last installation, and for this version of Node. */
export function precompileOnce() {
  // A release is JavaScript already, and doesn't have this program.
  if (!existsSync(precompile) || !claimPrecompiling()) return;
  const quickImports = `--import=${import.meta.resolve("./quick-imports.js")}`;
  spawnSync(process.execPath, [quickImports, precompile], { stdio: "ignore" });
}

/** In the program's folder if the user can write there, otherwise in the user's cache folder if there is one. */
function defaultFolder() {
  if (isWritable(root)) return join(root, ".cache", "compiled");
  const { XDG_CACHE_HOME, HOME } = process.env;
  const caches = XDG_CACHE_HOME || (HOME ? join(HOME, ".cache") : root);
  return isWritable(caches) ? join(caches, "lyceum") : null;
}

/** True only the first time, and only if the cache can be written. */
function claimPrecompiling() {
  const cache = process.env.NODE_COMPILE_CACHE;
  if (!cache) return false;
  try {
    const installedAt = Math.floor(statSync(join(root, "node_modules", ".package-lock.json")).mtimeMs);
    mkdirSync(cache, { recursive: true });
    writeFileSync(join(cache, `installed-${installedAt}-${process.version}`), "", { flag: "wx" });
    return true;
  } catch {
    return false;
  }
}

/** @param {string} folder */
function isWritable(folder) {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
