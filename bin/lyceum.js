#!/usr/bin/env node
// The command `lyceum`.
import { fileURLToPath } from "node:url";
import { runPinnedNode } from "./pinned-node.js";

// Left alone, V8 reserves up to 128 MB for new objects and doesn't give it back.
const smallHeap = "--max-semi-space-size=8";
// After one large block, such as for a password hash, glibc would keep that much memory for every thread.
const smallMalloc = {
  MALLOC_ARENA_MAX: "2",
  MALLOC_MMAP_THRESHOLD_: "1048576",
  MALLOC_TRIM_THRESHOLD_: "2097152",
};

const words = process.argv.slice(2);
runPinnedNode([smallHeap, fileURLToPath(new URL("../src/app/main.ts", import.meta.url)), ...words], {
  environment: smallMalloc,
  isServer: words[0] === "serve" || words[0] === "start",
});
