/** The server's texts in each language. A language is only read when its first reader comes. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Catalog } from "#shared/catalog.ts";
import type { Language } from "#shared/languages.ts";
import { readCatalog, serverCatalogs, translationPath } from "./catalog-files.ts";
import { createTranslator, type Translate } from "./translator.ts";

export type { Translate } from "./translator.ts";

const translators = new Map<Language, Translate>([["en", (english) => english]]);

export function translator(language: Language): Translate {
  const translate = translators.get(language) ?? createTranslator(language, load("en"), load(language));
  translators.set(language, translate);
  return translate;
}

/** Synchronous, because a read may only wait for its own queries. It takes a few milliseconds, once. */
function load(language: Language): Catalog {
  const paths = readdirSync(serverCatalogs).map((name) =>
    translationPath(join(serverCatalogs, name), language),
  );
  return Object.assign({}, ...paths.map(readCatalog)) as Catalog;
}
