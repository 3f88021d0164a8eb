/** Builds the web app. There are two entries, so that the sign-in page stays small. */

import { fileURLToPath } from "node:url";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { chunks } from "./chunks.ts";
import { inputRulesBuild } from "./input-rules-build.ts";
import { playBuild } from "./play-build.ts";
import { reloadIfIncomplete } from "./reload-if-incomplete.ts";
import { serviceWorkerBuild } from "./service-worker-build.ts";
import { spokenLocales } from "./spoken-locales.ts";
import { translationsBuild } from "./translations-build.ts";

const root = fileURLToPath(new URL(".", import.meta.url));

export default defineConfig({
  root,
  plugins: [
    inputRulesBuild(),
    react(),
    chunks(),
    spokenLocales(),
    reloadIfIncomplete(),
    translationsBuild(),
    playBuild(),
    serviceWorkerBuild(),
  ],
  build: {
    outDir: "dist",
    emptyOutDir: true,
    // The licenses of the libraries that pages contain must come with them.
    license: { fileName: "licenses.md" },
    target: "es2023",
    // Our content security policy only allows separate files, so nothing is inlined.
    assetsInlineLimit: 0,
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 900,
    rolldownOptions: {
      // On a busy machine, it would warn people who are only installing.
      checks: { bundlerTimings: false },
      input: { index: `${root}index.html`, "sign-in": `${root}sign-in.html` },
    },
  },
});
