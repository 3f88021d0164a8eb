/**
 * All text comes from the message catalogs. English comes with the code, and a missing English text doesn't compile.
 * Another language is one more file, and what it lacks is shown in English. There are two locales for tests: `en-XA`
 * makes every text longer and adds accents, and `ar-XB` also reads from right to left.
 */
import { createInstance } from "i18next";
import { directionOf, isolated } from "../../../src/shared/languages.ts";
import { language } from "../client/language.ts";
import basic from "./en/basic.json";

type PluralFree<Key extends string> =
  Key extends `${infer Stem}_${"zero" | "one" | "two" | "few" | "many" | "other"}` ? Stem : Key;
/** The catalogs by name. The file that loads one adds it here, so that the compiler knows its keys. */
export interface Catalogs {
  basic: typeof basic;
}
export type MessageKey = PluralFree<{ [Name in keyof Catalogs]: keyof Catalogs[Name] }[keyof Catalogs]>;
export type MessageValues = Readonly<Record<string, string | number>>;
type Catalogue = Readonly<Record<string, string>>;

const pseudoLocales = ["en-XA", "ar-XB"] as const;
const localeKey = "lyceum-locale";
const accents = new Map(
  [..."aàeéiîoöuûcçnñsšyýAÀEÉIÎOÖUÛCÇNÑSŠ"].flatMap((letter, at, all) =>
    at % 2 === 0 ? [[letter, all[at + 1] ?? letter] as const] : [],
  ),
);
const i18n = createInstance();

/** The locale for `Intl`, as BCP 47: the language, with the region that the browser names for it. */
export const locale = chosenLocale();

/** Small numbers have no separators, because they can be years or line numbers. */
const numbers = new Intl.NumberFormat(locale, { useGrouping: "min2", maximumSignificantDigits: 15 });

void i18n.init({
  lng: isPseudo(locale) ? locale : language,
  fallbackLng: "en",
  // We load the catalogs ourselves, so there's nothing to wait for.
  initAsync: false,
  keySeparator: false,
  nsSeparator: false,
  interpolation: { escapeValue: false },
  resources: {},
});
addMessages(basic);

/** Each entry waits for this before it draws anything. */
export const translationsLoaded = loadTranslations();

/** Each page adds the catalogs it needs. */
export function addMessages(english: Catalogue): void {
  i18n.addResourceBundle("en", "translation", english, true, true);
  if (isPseudo(locale))
    i18n.addResourceBundle(
      locale,
      "translation",
      Object.fromEntries(Object.entries(english).map(([key, message]) => [key, pseudo(message)])),
      true,
      true,
    );
}

/** Fills in `values`. `count` selects the plural form. */
export function text(key: MessageKey, values: MessageValues = {}): string {
  return i18n.t(key, optionsFor(values)) as string;
}

/**
 * The text for a kind that a slice declares, from its `en/labels.json`. A test checks these keys, because the compiler
 * can't. A page that was open during an upgrade shows new kinds by their names.
 */
export function labelOf(key: `${string}.${string}`, values: MessageValues = {}): string {
  const defaultValue = key.slice(key.lastIndexOf(".") + 1).replaceAll("_", " ");
  return i18n.t(key, { ...optionsFor(values), defaultValue }) as string;
}

/** For helpers that are tested without a browser, and so take `text` as a parameter. */
export type Text = typeof text;

/** Sets the page's language and direction. */
export function markPage(): void {
  document.documentElement.lang = new Intl.Locale(locale).baseName;
  document.documentElement.dir = locale === "ar-XB" ? "rtl" : directionOf(language);
}

/** The build names each language's file in the HTML. If it can't be loaded, the page still works in English. */
async function loadTranslations(): Promise<void> {
  const file = document.querySelector<HTMLMetaElement>(`meta[name=catalog-${language}]`)?.content;
  if (file === undefined) return;
  const translations: unknown = await fetch(file)
    .then((response) => (response.ok ? response.json() : {}))
    .catch(() => ({}));
  i18n.addResourceBundle(language, "translation", translations);
}

/** i18next selects the plural form by `count`, and fills in what `replace` has. */
function optionsFor(values: MessageValues): Record<string, unknown> {
  const shown = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === "number" ? numbers.format(value) : isolated(value, language),
  ]);
  return { ...values, replace: Object.fromEntries(shown) };
}

function chosenLocale(): string {
  const asked = new URLSearchParams(location.search).get("locale");
  if (asked !== null && isPseudo(asked)) sessionStorage.setItem(localeKey, asked);
  const kept = asked ?? sessionStorage.getItem(localeKey);
  if (kept !== null && isPseudo(kept)) return kept;
  // Some systems return names that aren't valid BCP 47.
  const regional = new RegExp(`^${language}(-[a-z\\d]+)*$`, "i");
  const tag = navigator.languages.find((each) => regional.test(each)) ?? language;
  // Arabic gets Western digits and the Gregorian calendar, to match titles, course codes and the server's texts.
  return new Intl.Locale(
    tag,
    language === "ar" ? { numberingSystem: "latn", calendar: "gregory" } : {},
  ).toString();
}

function isPseudo(name: string): boolean {
  return (pseudoLocales as readonly string[]).includes(name);
}

/** Makes the text a third longer, with accents and brackets. Keeps the placeholders. */
function pseudo(message: string): string {
  const accented = message
    .split(/(\{\{[^{}]*\}\})/)
    .map((part) =>
      part.startsWith("{{") ? part : [...part].map((letter) => accents.get(letter) ?? letter).join(""),
    )
    .join("");
  return `[${accented}${" ~".repeat(Math.ceil(message.length / 6))}]`;
}
