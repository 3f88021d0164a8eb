#!/usr/bin/env node
// The command `lyceum`.
import { fileURLToPath } from "node:url";
import { smallHeap, smallMalloc } from "./memory-settings.js";
import { runPinnedNode } from "./pinned-node.js";

const words = process.argv.slice(2);
runPinnedNode([smallHeap, fileURLToPath(new URL("../src/app/main.ts", import.meta.url)), ...words], {
  environment: smallMalloc,
  isServer: words[0] === "serve" || words[0] === "start",
});
