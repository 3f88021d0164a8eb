/** Finds and reads catalogs. The translations of `X/en/NAME.json` are `X/LANGUAGE/NAME.json`. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Catalog } from "#shared/catalog.ts";
import type { Language } from "#shared/languages.ts";

/** The server's English catalogs. `npm run write` generates them from the code. */
export const serverCatalogs = join(import.meta.dirname, "catalogs", "en");

export function translationPath(englishPath: string, language: Language): string {
  return join(dirname(englishPath), "..", language, basename(englishPath));
}

/** Empty if there is no such file. Throws `SyntaxError`, with the path, if it isn't JSON. */
export function readCatalog(path: string): Catalog {
  if (!existsSync(path)) return {};
  try {
    return JSON.parse(readFileSync(path, "utf8")) as Catalog;
  } catch (cause) {
    throw new SyntaxError(`${path} isn't valid JSON.`, { cause });
  }
}
