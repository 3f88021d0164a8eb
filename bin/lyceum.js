#!/usr/bin/env node
// The command `lyceum`.
import { accessSync, constants } from "node:fs";
import { join } from "node:path";
import { root, runPinnedNode } from "./pinned-node.js";

// Left alone, V8 reserves up to 128 MB for new objects and doesn't give it back.
const smallHeap = "--max-semi-space-size=8";
// After one large block, such as for a password hash, glibc would keep that much memory for every thread.
const smallMalloc = {
  MALLOC_ARENA_MAX: "2",
  MALLOC_MMAP_THRESHOLD_: "1048576",
  MALLOC_TRIM_THRESHOLD_: "2097152",
};

const words = process.argv.slice(2);
runPinnedNode([smallHeap, join(root, "src", "app", "main.ts"), ...words], {
  environment: { ...smallMalloc, ...compileCache() },
  isServer: words[0] === "serve" || words[0] === "start",
});

/**
 * Keeps compiled code, because compiling takes half the time of a short command. It's in the program's folder if the user
 * can write there, otherwise in the user's cache folder if there is one.
 */
function compileCache() {
  const { NODE_COMPILE_CACHE, XDG_CACHE_HOME, HOME } = process.env;
  if (NODE_COMPILE_CACHE !== undefined) return {};
  if (isWritable(root)) return { NODE_COMPILE_CACHE: join(root, ".cache", "compiled") };
  const caches = XDG_CACHE_HOME || (HOME ? join(HOME, ".cache") : root);
  return isWritable(caches) ? { NODE_COMPILE_CACHE: join(caches, "lyceum") } : {};
}

function isWritable(folder) {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
