/** Compares one catalog with its translation. */
import { hash } from "node:crypto";
import { type Catalog, defectOf, type Forms, formsByKey } from "#shared/catalog.ts";
import type { Language } from "#shared/languages.ts";

export interface Finding {
  /** Without a plural suffix. */
  readonly key: string;
  /** `outdated`: the English text has changed, and its translation hasn't. `unused`: there is no English text. */
  readonly state: "missing" | "outdated" | "broken" | "unused";
  /** The English text, or what is wrong. */
  readonly detail: string;
}

/** For each key, short hashes of the English text and of its translation, from when they last matched. */
export type Fingerprints = Readonly<Record<string, string>>;

export function findingsOf(
  language: Language,
  catalogs: { readonly english: Catalog; readonly translated: Catalog },
  marked: Fingerprints,
): Finding[] {
  const [english, translated] = [formsByKey(catalogs.english), formsByKey(catalogs.translated)];
  const unused = [...translated.keys()].filter((key) => !english.has(key));
  const findings = [...english].flatMap(([key, source]): Finding[] => {
    const forms = translated.get(key) ?? new Map<string, string>();
    const detail = [...new Set(source.values())].join(" | ");
    const [markedSource, markedForms] = marked[key]?.split(" ") ?? [];
    // Check for "outdated" before "broken", so that a developer who changes a placeholder doesn't have to fix every language.
    if (markedForms === fingerprint(forms) && markedSource !== fingerprint(source))
      return [{ key, state: "outdated", detail }];
    for (const [form, text] of forms) {
      const defect = defectOf(source, form, text);
      if (defect !== null) return [{ key, state: "broken", detail: `${form} ${defect}` }];
    }
    const lacking = neededKeys(key, source, language).filter((needed) => !forms.has(needed));
    if (lacking.length === 0) return [];
    return [
      { key, state: "missing", detail: source.has(key) ? detail : `${detail} (${lacking.join(", ")})` },
    ];
  });
  return [...findings, ...unused.map((key): Finding => ({ key, state: "unused", detail: "" }))];
}

/** Records that the translations match the English texts as they are now. */
export function fingerprintsOf(english: Catalog, translated: Catalog): Fingerprints {
  const translations = formsByKey(translated);
  return Object.fromEntries(
    [...formsByKey(english)].flatMap(([key, source]) => {
      const forms = translations.get(key);
      return forms === undefined ? [] : [[key, `${fingerprint(source)} ${fingerprint(forms)}`]];
    }),
  );
}

/** One key, or one for each plural category that the language has. */
function neededKeys(key: string, source: Forms, language: Language): string[] {
  if (source.has(key)) return [key];
  const type = key.endsWith("_ordinal") ? "ordinal" : "cardinal";
  const { pluralCategories } = new Intl.PluralRules(language, { type }).resolvedOptions();
  return pluralCategories.map((category) => `${key}_${category}`);
}

function fingerprint(forms: Forms): string {
  return hash("sha256", JSON.stringify([...forms].sort()), "base64url").slice(0, 4);
}
