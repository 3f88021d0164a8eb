// Lyceum's TypeScript without its types, for the processes that read people's files. Those may write nowhere, so Node
// turns its compile cache off for them, and each would spend half of its time on stripping the same types again.
import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";

/** Those processes may read `node_modules`. */
const folder = new URL("../node_modules/.cache/lyceum-stripped/", import.meta.url);

/**
 * Named by the content, so a file that has changed since the installation is never replaced by its old version.
 * @param {string | Buffer} source
 */
const strippedUrlOf = (source) => new URL(`${hash("sha256", source)}.js`, folder);

/**
 * Saves these files without their types. If the folder is read-only, the processes strip them themselves.
 * @param {readonly string[]} paths
 */
export function saveStripped(paths) {
  try {
    mkdirSync(folder, { recursive: true });
    // No process may find half a file.
    const unfinished = new URL(`${process.pid}.unfinished`, folder);
    for (const path of paths) {
      const source = readFileSync(path, "utf8");
      if (existsSync(strippedUrlOf(source))) continue;
      writeFileSync(unfinished, stripTypeScriptTypes(source));
      renameSync(unfinished, strippedUrlOf(source));
    }
  } catch (error) {
    const code = error instanceof Error && "code" in error ? String(error.code) : "";
    if (!["EACCES", "EPERM", "EROFS", "ENOSPC"].includes(code)) throw error;
  }
}

/** @type {import("node:module").LoadHookSync} */
export function loadStripped(url, context, load) {
  if (!url.startsWith("file:") || !url.endsWith(".ts")) return load(url, context);
  const stripped = strippedUrlOf(readFileSync(new URL(url)));
  if (!existsSync(stripped)) return load(url, context);
  return { format: "module", source: readFileSync(stripped, "utf8"), shortCircuit: true };
}
