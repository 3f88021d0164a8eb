/**
 * The service worker is built apart from the app, as one file without imports. Its address never changes, and is at the
 * root so that it can serve every page.
 */
import { build, type InlineConfig, type Plugin } from "vite";

/** Adds `service-worker.js` to the app's build. */
export function serviceWorkerBuild(): Plugin {
  let config: InlineConfig = {};
  return {
    name: "lyceum-service-worker-build",
    apply: "build",
    configResolved({ root, logLevel = "info", build: { outDir, target } }) {
      const rolldownOptions = {
        checks: { bundlerTimings: false },
        input: `${root}/src/service-worker/main.ts`,
        output: { format: "iife", entryFileNames: "service-worker.js" },
      } as const;
      const output = { outDir, target, emptyOutDir: false, modulePreload: false, rolldownOptions };
      config = { root, logLevel, configFile: false, publicDir: false, build: output };
    },
    async writeBundle() {
      await build(config);
    },
  };
}
