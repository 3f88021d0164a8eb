/**
 * Translates English that the server has already written. Like gettext, it looks texts up by their wording, so code
 * stays plain English, and a text that was stored once can be shown to each reader in their own language.
 */
import { type Catalog, defectOf, type Forms, formsByKey, placeholder } from "#shared/catalog.ts";
import { isolated, type Language, serverLocale } from "#shared/languages.ts";

/** Returns the text in one language. Whatever has no translation stays as it is. */
export type Translate = (english: string) => string;

interface Entry {
  /** The English text, cut at its placeholders. */
  readonly literals: readonly string[];
  readonly names: readonly string[];
  readonly longestLiteral: string;
  /** The number of characters outside of placeholders. */
  readonly weight: number;
  /** "{{done}} of {{total}}" must not take the title "Theory of Mind", so its values must have digits. */
  readonly needsDigits: boolean;
  readonly key: string;
  readonly forms: Forms;
  readonly translations: Forms;
}

/** A translation, and how many characters of the English text it found in the catalog. */
interface Reading {
  readonly text: string;
  readonly weight: number;
}

/** The parts of one line that have been read already. */
type Known = Map<string, Reading>;

/** The server never writes longer lines itself. These two also limit the work for one line. */
const lineLengthMax = 2_000;
const sentencesPerEntryMax = 8;
/** People's words can look like hundreds of nested texts. Values beyond this number stay as they are. */
const valuesPerLineMax = 32;
const sentenceGap = /(?<=[.?!:](?:\*\*|”)?) /;
/** Indentation and the mark of a list item. */
const linePrefix = /^\s*(?:- )?/;

export function createTranslator(language: Language, english: Catalog, translated: Catalog): Translate {
  const entries = entriesOf(english, translated);
  const fixed = new Map(
    entries.filter(({ names }) => names.length === 0).map((entry) => [entry.longestLiteral, entry]),
  );
  const patterns = entries.filter(({ names }) => names.length > 0).sort((a, b) => b.weight - a.weight);
  const plurals = new Intl.PluralRules(language);
  const numbers = new Intl.NumberFormat(serverLocale(language), { maximumFractionDigits: 10 });

  function fill(entry: Entry, values: readonly string[], known: Known): Reading | null {
    const { key, forms, translations, names } = entry;
    const category = plurals.select(numberIn(values[names.indexOf("count")] ?? ""));
    const formKey = forms.has(key) ? key : `${key}_${category}`;
    const translation = translations.get(formKey);
    // Checked on use, because checking all texts would hold up a language's first reader.
    if (translation === undefined || defectOf(forms, formKey, translation) !== null) return null;
    const readings = values.map((value, at): Reading => {
      // Other values that look like numbers may be versions or titles.
      const isNumber = /count|points/i.test(names[at] ?? "") && !Number.isNaN(numberIn(value));
      if (isNumber) return { text: numbers.format(numberIn(value)), weight: 0 };
      // A value can be a text of the server too, such as the reason for a failure.
      const reading = read(value, known);
      // A title is someone's own words, so it isn't translated. It keeps its weight, or another reading that splits it off and
      // translates it would win.
      return names[at] === "title" ? { ...reading, text: value } : reading;
    });
    return {
      text: translation.replaceAll(placeholder, (_whole, name: string) =>
        isolated(readings[names.indexOf(name.trim())]?.text ?? "", language),
      ),
      weight: readings.reduce((sum, { weight }) => sum + weight, entry.weight),
    };
  }

  function lookUp(text: string, candidates: readonly Entry[], known: Known): Reading | null {
    const exact = fixed.get(text);
    if (exact !== undefined) return fill(exact, [], known);
    for (const entry of candidates) {
      const values = valuesIn(text, entry.literals);
      if (values === null || (entry.needsDigits && !values.every((value) => /\d/.test(value)))) continue;
      return fill(entry, values, known);
    }
    return null;
  }

  /** Code often joins several texts. Of all ways to cut a line, this takes the one that finds the most. */
  function read(line: string, known: Known): Reading {
    const before = known.get(line);
    if (before !== undefined) return before;
    const unchanged = { text: line, weight: 0 };
    if (known.size > valuesPerLineMax) return unchanged;
    // Register the line before its values are read, so that it counts toward `valuesPerLineMax`. That also limits the depth of
    // the recursion.
    known.set(line, unchanged);
    const candidates = patterns.filter(({ longestLiteral }) => line.includes(longestLiteral));
    const sentences = line.split(sentenceGap);
    const best: Reading[] = [];
    for (const [last, sentence] of sentences.entries()) {
      let chosen = joined(best[last - 1], { text: sentence, weight: 0 });
      for (let first = last; first >= 0 && last - first < sentencesPerEntryMax; first -= 1) {
        const found = lookUp(sentences.slice(first, last + 1).join(" "), candidates, known);
        const reading = found === null ? chosen : joined(best[first - 1], found);
        if (reading.weight >= chosen.weight) chosen = reading;
      }
      best.push(chosen);
    }
    const reading = best.at(-1) ?? unchanged;
    known.set(line, reading);
    return reading;
  }

  return (text) =>
    text
      .split("\n")
      .map((line) => {
        // In Markdown, a line that starts with > has someone else's words.
        if (line.startsWith(">") || line.length > lineLengthMax) return line;
        const [prefix = ""] = linePrefix.exec(line) ?? [];
        return prefix + read(line.slice(prefix.length), new Map()).text;
      })
      .join("\n");
}

function entriesOf(english: Catalog, translated: Catalog): Entry[] {
  const translationsByKey = formsByKey(translated);
  return [...formsByKey(english)].flatMap(([key, forms]) => {
    const translations = translationsByKey.get(key);
    if (translations === undefined) return [];
    return [...new Set(forms.values())].map((text) => {
      const parts = text.split(placeholder);
      const literals = parts.filter((_part, at) => at % 2 === 0);
      return {
        literals,
        names: parts.filter((_part, at) => at % 2 === 1),
        longestLiteral: literals.reduce((a, b) => (b.length > a.length ? b : a)),
        weight: literals.join("").length,
        needsDigits: /^[^.,:?“]{0,15}$/.test(literals.join("")),
        key,
        forms,
        translations,
      };
    });
  });
}

/** What `text` has between these literals, or null if it doesn't fit them. Never backtracks, whatever people typed. */
function valuesIn(text: string, [first = "", ...rest]: readonly string[]): string[] | null {
  if (!text.startsWith(first) || !text.endsWith(rest.at(-1) ?? "")) return null;
  const values: string[] = [];
  let from = first.length;
  for (const [at, literal] of rest.entries()) {
    const to = at === rest.length - 1 ? text.length - literal.length : text.indexOf(literal, from);
    if (to < from) return null;
    values.push(text.slice(from, to));
    from = to + literal.length;
  }
  return from === text.length ? values : null;
}

function joined(before: Reading | undefined, next: Reading): Reading {
  if (before === undefined) return next;
  return { text: `${before.text} ${next.text}`, weight: before.weight + next.weight };
}

/** A number as English writes it, or NaN. */
function numberIn(value: string): number {
  return /^-?\d[\d,]*(?:\.\d+)?$/.test(value) ? Number(value.replaceAll(",", "")) : Number.NaN;
}
