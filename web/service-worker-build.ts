/**
 * The service worker is built apart from the app, as one file without imports. Its address never changes, and is at the
 * root so that it can serve every page.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { build, type InlineConfig, type Plugin, type Rolldown } from "vite";

/** Only some documents need these fonts, character maps and programming languages. */
const rareFile = /\.(bcmap|ttf|woff2)(\?url)?$|@codemirror\/(lang-|legacy-modes)/;

/** Adds `service-worker.js` to the app's build, and `app-files.json`, which says what a device saves to work offline. */
export function serviceWorkerBuild(): Plugin {
  let config: InlineConfig = {};
  return {
    name: "lyceum-service-worker-build",
    apply: "build",
    configResolved({ root, logLevel = "info", build: { outDir, target } }) {
      const rolldownOptions = {
        checks: { bundlerTimings: false },
        input: `${root}/src/app/service-worker/main.ts`,
        output: { format: "iife", entryFileNames: "service-worker.js" },
      } as const;
      const output = { outDir, target, emptyOutDir: false, modulePreload: false, rolldownOptions };
      config = { root, logLevel, configFile: false, publicDir: false, build: output };
    },
    async writeBundle({ dir = "" }, bundle) {
      const files = Object.values(bundle).filter(({ fileName }) => fileName.startsWith("assets/"));
      const lists = Object.groupBy(files, (file) => (isNeeded(file) ? "needed" : "optional"));
      const paths = (list: typeof files = []) => list.map(({ fileName }) => `/${fileName}`);
      const appFiles = { needed: paths(lists.needed), optional: paths(lists.optional) };
      await writeFile(join(dir, "app-files.json"), JSON.stringify(appFiles));
      await build(config);
    },
  };
}

/** All code is needed, so that no link leads to a page that can't load. Of the translations, a device only saves its own. */
function isNeeded(file: Rolldown.OutputAsset | Rolldown.OutputChunk): boolean {
  if (file.type === "chunk") return !rareFile.test(file.facadeModuleId ?? "");
  return (
    /\.(css|m?js|pfb|wasm)$|noto-sans-math|dejavu-sans/.test(file.fileName) &&
    !file.fileName.includes("quickjs")
  );
}
