// Runs a command of `lyceum`. The memory settings only work when a process starts, so it replaces itself where it can.
import { fileURLToPath } from "node:url";
import { keepCompiledCode, precompileOnce } from "./compile-cache.js";
import { smallHeap, smallMalloc } from "./memory-settings.js";

const main = new URL("../src/app/main.ts", import.meta.url);
const setup = new URL("./setup.js", import.meta.url);
const words = process.argv.slice(2);

// Node would refuse the TypeScript in there with a stack trace.
if (/\/node_modules\/.*\.ts$/.test(main.pathname)) {
  process.stderr.write("Lyceum wasn't built: install it from its git URL again, without --ignore-scripts.\n");
  process.exit(69);
}
keepCompiledCode();
if (words[0] === "serve" || words[0] === "start") precompileOnce();
if (process.platform !== "win32")
  process.execve?.(
    process.execPath,
    [process.execPath, smallHeap, ...process.execArgv, `--import=${setup}`, fileURLToPath(main), ...words],
    { ...smallMalloc, ...process.env },
  );
await import(setup.href);
await import(main.href);
