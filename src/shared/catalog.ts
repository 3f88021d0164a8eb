/**
 * The rules of a message catalog: flat i18next JSON v4, https://www.i18next.com/misc/json-format. The web build, the
 * server and the check of translations all use them.
 */

/** Texts by key. Each plural form has a key of its own, such as `files_one`. */
export type Catalog = Readonly<Record<string, string>>;

/** One text with all its plural forms, by their keys. */
export type Forms = ReadonlyMap<string, string>;

export const placeholder = /\{\{([^{}]*)\}\}/g;
const pluralSuffix = /_(?:zero|one|two|few|many|other)$/;

/** The key without its plural suffix. */
export function baseKey(key: string): string {
  return key.replace(pluralSuffix, "");
}

/** The texts of a catalog by their base keys. Empty ones are left out, because that's how Weblate says "missing". */
export function formsByKey(catalog: Catalog): ReadonlyMap<string, Forms> {
  const texts = new Map<string, Map<string, string>>();
  for (const [key, text] of Object.entries(catalog))
    if (text !== "") texts.set(baseKey(key), (texts.get(baseKey(key)) ?? new Map()).set(key, text));
  return texts;
}

/** Why a translation can't be used, or null if it can. */
export function defectOf(english: Forms, key: string, translation: unknown): string | null {
  if (typeof translation !== "string") return "isn't a text";
  const rest = translation.replaceAll(placeholder, "");
  const strays = ["{{", "}}", "$t("].filter((mark) => rest.includes(mark));
  const stray = strays.find(
    (mark) => ![...english.values()].some((text) => withoutPlaceholders(text).includes(mark)),
  );
  if (stray !== undefined) return `has a stray ${stray}`;

  const used = placeholdersIn(translation);
  const ofForms = [...english.values()].map(placeholdersIn);
  const isPlural = !english.has(baseKey(key));
  const known = [...ofForms.flat(), ...(isPlural ? ["count"] : [])];
  const unknown = used.find((name) => !known.includes(name));
  if (unknown !== undefined) return `has the unknown placeholder {{${unknown}}}`;
  // Plural forms other than `_other` may leave out the count, because languages can say "one file" or "two files" in words.
  const mayOmitCount = isPlural && !key.endsWith("_other");
  const lacking = known
    .filter((name) => ofForms.every((names) => names.includes(name)))
    .find((name) => !used.includes(name) && !(mayOmitCount && isCount(name)));
  return lacking === undefined ? null : `lacks the placeholder {{${lacking}}}`;
}

/** The translations that are safe to show. People see English in place of the others. */
export function usableTranslations(english: Catalog, translated: Catalog): Catalog {
  const sources = formsByKey(english);
  return Object.fromEntries(
    Object.entries(translated).filter(([key, text]) => {
      const source = sources.get(baseKey(key));
      return source !== undefined && text !== "" && defectOf(source, key, text) === null;
    }),
  );
}

/** With or without a format, as in `{{count, number}}`. */
function isCount(name: string): boolean {
  return /^count\s*(?:,|$)/.test(name);
}

function withoutPlaceholders(text: string): string {
  return text.replaceAll(placeholder, "");
}

function placeholdersIn(text: string): string[] {
  return [...text.matchAll(placeholder)].map(([, name = ""]) => name.trim());
}
