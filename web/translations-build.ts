/**
 * Gives each HTML page one file per language, with the translations of the catalogs that its code can load. The page
 * names these files in `meta` elements, so its scripts are the same for everyone, and no one loads a second language.
 */
import { hash } from "node:crypto";
import type { Plugin, Rolldown } from "vite";
import { readCatalog, translationPath } from "../src/engines/translations/catalog-files.ts";
import { usableTranslations } from "../src/shared/catalog.ts";
import { type Language, languages } from "../src/shared/languages.ts";

export function translationsBuild(): Plugin {
  return {
    name: "lyceum-translations",
    generateBundle: {
      // After Vite has written the HTML.
      order: "post",
      handler(_options, bundle) {
        const emitted = new Set<string>();
        for (const entry of Object.values(bundle)) {
          const page = bundle[`${entry.name}.html`];
          if (entry.type !== "chunk" || !entry.isEntry || page?.type !== "asset") continue;
          const catalogs = catalogsOf(entry, bundle);
          const elements = languages.slice(1).map((language) => {
            const source = translationsOf(catalogs, language);
            const fileName = `assets/language-${language}-${hash("sha256", source).slice(0, 8)}.json`;
            // Pages with the same texts share a file, so that people only download it once.
            if (!emitted.has(fileName)) this.emitFile({ type: "asset", fileName, source });
            emitted.add(fileName);
            return `\n    <meta name="catalog-${language}" content="/${fileName}" />`;
          });
          page.source = String(page.source).replace("</title>", `$&${elements.join("")}`);
        }
      },
    },
  };
}

/** The paths of the English catalogs in an entry, and in everything that it imports now or later. */
function catalogsOf(entry: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): string[] {
  const chunks = new Set([entry]);
  for (const { imports, dynamicImports } of chunks)
    for (const imported of [...imports, ...dynamicImports].map((name) => bundle[name]))
      if (imported?.type === "chunk") chunks.add(imported);
  const modules = [...chunks].flatMap(({ moduleIds }) => moduleIds);
  return modules.filter((id) => /\/en\/[^/]+\.json$/.test(id)).sort();
}

/** Broken translations are left out here, so browsers fall back to English without checking anything. */
function translationsOf(catalogs: readonly string[], language: Language): string {
  const usable = catalogs.map((path) =>
    usableTranslations(readCatalog(path), readCatalog(translationPath(path, language))),
  );
  return JSON.stringify(Object.assign({}, ...usable));
}
