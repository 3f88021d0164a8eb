/** Runs at the end of `npm ci` and `npm install`, so that the first `npm start` has nothing to build. */
import { builtWeb } from "#app/web-build.ts";
import { precompileOnce } from "../bin/compile-cache.js";

precompileOnce();
await builtWeb(console.log);
