/** npm runs this at the end of `npm ci` and `npm install`, and before it packs a clone for an install from a git URL. */
import { dirname, join } from "node:path";
import { builtWeb } from "#app/web-build.ts";
import { precompileOnce } from "../bin/compile-cache.js";
import { isNpmsClone, prepareNpmsClone } from "./from-git.ts";
import { deleteUnusedFiles } from "./unused-files.ts";

const root = dirname(import.meta.dirname);

if (isNpmsClone(root)) await prepareNpmsClone(root);
else {
  // The first `npm start` then has nothing to build.
  precompileOnce();
  await Promise.all([builtWeb(console.log), deleteUnusedFiles(join(root, "node_modules"))]);
}
