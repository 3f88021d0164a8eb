/**
 * Writes limits and choices into the calls of `formFor` and `limitOf`. They come in a file from `src/app/web-build.ts`, which
 * has already loaded the schemas.
 */
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

export function inputRulesBuild(): Plugin {
  let calls: readonly (readonly [string, string])[] = [];
  return {
    name: "lyceum-input-rules",
    enforce: "pre",
    buildStart() {
      const file = process.env.FILLED_CALLS_FILE ?? this.error('Build the web app with "npm run build".');
      calls = JSON.parse(readFileSync(file, "utf8"));
    },
    transform: {
      filter: { code: /\b(formFor|limitOf)\(/ },
      handler: (code) => calls.reduce((rest, [call, filled]) => rest.replaceAll(call, () => filled), code),
    },
  };
}
