// Fills Node's compile cache with all of the server's code, without running any of it. A server that has to compile
// TypeScript itself keeps the compiler in memory until it stops, which costs 50 MB.
import { globSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { saveStripped } from "./stripped-sources.js";

const root = dirname(import.meta.dirname);
const files = globSync("src/**/*.ts", { cwd: root, exclude: ["**/*.test.ts", "**/testing/**"] });
saveStripped(files.map((file) => join(root, file)));
/** @param {string} source */
const moduleOf = (source) => `data:text/javascript,${encodeURIComponent(source)}`;
// Node compiles all imports before it runs the first one, and that one ends the process.
const urls = [moduleOf("process.exit()"), ...files.map((file) => pathToFileURL(join(root, file)).href)];
await import(moduleOf(urls.map((url) => `import ${JSON.stringify(url)};`).join("")));
