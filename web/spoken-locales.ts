/** React Aria has its own texts in 34 locales. Pages only ever use the languages that Lyceum speaks. */
import type { Plugin } from "vite";
import { isLanguage } from "../src/shared/languages.ts";

const localeFile = /\/node_modules\/react-(?:aria|aria-components|stately)\/.*\/([a-z]{2})-[A-Z]{2}\.mjs$/;

/** Leaves the other locales out. React Aria skips those that are undefined. */
export function spokenLocales(): Plugin {
  return {
    name: "lyceum-spoken-locales",
    load: {
      filter: { id: localeFile },
      handler: (id) => (isLanguage(localeFile.exec(id)?.[1]) ? null : "export default undefined;"),
    },
  };
}
