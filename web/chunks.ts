/**
 * Decides which code goes into which file. A browser spends milliseconds on every file, even on one from its cache, so
 * code that loads together stays together. Everything else is split by the pages that use it.
 */
import { fileURLToPath } from "node:url";
import { normalizePath, type Plugin, type Rolldown } from "vite";

const source = (path: string) => normalizePath(fileURLToPath(new URL(path, import.meta.url)));
const entries = {
  headStart: source("./src/app/head-start/run.ts"),
  signIn: source("./src/features/identity/sessions/sign-in-entry.tsx"),
  app: source("./src/app/app.tsx"),
};
/** People who are signed in rarely need it. */
const signInForm = source("./src/features/identity/sessions/sign-in.tsx");
/** A module with less source code than this isn't worth a file of its own. */
const smallCharactersMax = 4_000;

/** Groups the code, and makes the head start the first script of the app's HTML. */
export function chunks(): Plugin {
  const loads = { headStart: new Set<string>(), signIn: new Set<string>(), app: new Set<string>() };
  let small = new Set<string>();
  // A module goes into the first group that takes it.
  const groups: Rolldown.CodeSplittingGroup[] = [
    { name: "client", test: (id) => loads.headStart.has(id) && loads.signIn.has(id) },
    { name: "head-start", test: (id) => loads.headStart.has(id) },
    { name: "base", test: (id) => loads.signIn.has(id) && id !== entries.signIn && id !== signInForm },
    { name: "app", test: (id) => loads.app.has(id) && id !== entries.app },
    { name: "small-parts", test: (id) => small.has(id), minShareCount: 2 },
  ];
  return {
    name: "lyceum-chunks",
    outputOptions: (options) => ({ ...options, codeSplitting: { groups } }),
    buildEnd() {
      for (const entry of ["headStart", "signIn", "app"] as const)
        loads[entry] = withImports(this, [entries[entry]]);
      const mainPages = [...loads.headStart].flatMap(
        (id) => this.getModuleInfo(id)?.dynamicallyImportedIds ?? [],
      );
      const isCheap = (id: string) =>
        loads.app.has(id) ||
        (!isLibrary(id) && (this.getModuleInfo(id)?.code?.length ?? 0) < smallCharactersMax);
      // The parts of the main pages that bring nothing large with them.
      small = new Set(
        [...withImports(this, mainPages)].filter((id) => [...withImports(this, [id])].every(isCheap)),
      );
    },
    transformIndexHtml(html, { bundle = {}, chunk }) {
      const first = Object.values(bundle).find(({ name }) => name === "head-start");
      if (chunk?.name !== "index" || first?.type !== "chunk") return html;
      const preload = (file: string) => `<link rel="modulepreload" crossorigin href="/${file}">`;
      // `async` runs it without waiting for the other scripts.
      const script = `<script type="module" async crossorigin src="/${first.fileName}"></script>`;
      return [first.fileName, ...first.imports]
        .reduce((rest, file) => rest.replace(preload(file), ""), html)
        .replace('<script type="module"', (app) =>
          [script, ...first.imports.map(preload), app].join("\n    "),
        );
    },
  };
}

const isLibrary = (id: string) => id.includes("/node_modules/");

/** These modules and all that they load at once. The bundler adds what libraries import, and knows which of that is unused. */
function withImports(build: Rolldown.PluginContext, roots: readonly string[]): Set<string> {
  const ids = new Set(roots);
  for (const id of ids)
    if (!isLibrary(id)) for (const imported of build.getModuleInfo(id)?.importedIds ?? []) ids.add(imported);
  return ids;
}
