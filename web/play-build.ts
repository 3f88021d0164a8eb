/**
 * The pages under `/play` are built apart from the app, because a whole hall opens them at the same moment on slow
 * phones. They get their own style sheet, and Preact, which runs the same components at a seventh of React's size.
 */

import react from "@vitejs/plugin-react";
import { build, type InlineConfig, type Plugin } from "vite";
import { inputRulesBuild } from "./input-rules-build.ts";
import { reloadIfIncomplete } from "./reload-if-incomplete.ts";
import { translationsBuild } from "./translations-build.ts";

const preact = [
  { find: /^react(-dom)?$/, replacement: "preact/compat" },
  { find: "react-dom/client", replacement: "preact/compat/client" },
  { find: "react/jsx-runtime", replacement: "preact/compat/jsx-runtime" },
];

/** Adds `play.html` and its files to the app's build. */
export function playBuild(): Plugin {
  let config: InlineConfig = {};
  return {
    name: "lyceum-play-build",
    apply: "build",
    configResolved({
      root,
      logLevel = "info",
      build: { outDir, target, assetsInlineLimit, chunkSizeWarningLimit },
    }) {
      config = {
        root,
        logLevel,
        configFile: false,
        publicDir: false,
        plugins: [inputRulesBuild(), react(), reloadIfIncomplete(), translationsBuild()],
        resolve: { alias: preact },
        build: {
          outDir,
          target,
          assetsInlineLimit,
          chunkSizeWarningLimit,
          emptyOutDir: false,
          modulePreload: { polyfill: false },
          rolldownOptions: {
            checks: { bundlerTimings: false },
            input: { play: `${root}/play.html` },
            // One file, because each request costs a slow phone more than its bytes.
            output: { codeSplitting: { groups: [{ name: "player", tags: ["$initial"] }] } },
          },
        },
      };
    },
    async writeBundle() {
      await build(config);
    },
  };
}
