/** The app's own texts, by their keys: a test that finds things by them outlives a rewording. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInstance } from "i18next";

const folder = join(import.meta.dirname, "../src");
const catalogues = globSync("**/en/*.json", { cwd: folder }).map(
  (file) => JSON.parse(readFileSync(join(folder, file), "utf8")) as Record<string, string>,
);
const i18n = createInstance();
void i18n.init({
  lng: "en",
  initAsync: false,
  keySeparator: false,
  nsSeparator: false,
  interpolation: { escapeValue: false },
  resources: { en: { translation: Object.assign({}, ...catalogues) as Record<string, string> } },
});

/** What the app shows for `key`, with its values put in; `count` chooses the plural form. */
export function say(key: string, values: Readonly<Record<string, string | number>> = {}): string {
  const message = i18n.t(key, { ...values, defaultValue: "" }) as string;
  if (message === "") throw new Error(`The app has no message ${key}.`);
  return message;
}

/** What comes before the first value of a message: for texts whose values a test does not know. */
export function beginningOf(key: string): string {
  return (say(key, { skipInterpolation: 1, count: 5 }).split("{{")[0] ?? "").trim();
}
