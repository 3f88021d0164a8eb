/**
 * Replaces names and addresses with placeholders such as `[NAME_1]`, and puts them back into the answer. So an answer
 * about Newton is still right if a student has that name.
 */
import { foldText, withoutHidden, withoutPiles } from "#base/folding.ts";
import { optionalMarks } from "#base/whole-words.ts";

const street = "Street|St|Avenue|Ave|Road|Rd|Lane|Ln|Drive|Boulevard|Blvd|Court|Terrace|Crescent|Way|Place";
const capitalized = String.raw`\p{Lu}[\p{L}'’-]{1,30}`;

/** Only shapes that exercises rarely have: a plain row of digits is usually math. */
const shapes: readonly (readonly [label: string, pattern: RegExp])[] = [
  [
    "EMAIL",
    /(?<![\p{L}\p{N}._%+-])[\p{L}\p{N}._%+-]{1,64}@[\p{L}\p{N}-]{1,63}(?:\.[\p{L}\p{N}-]{2,63}){1,8}/gu,
  ],
  // A student number identifies someone as well as a name does.
  [
    "NAME",
    /\b[a-z]{0,4}\d(?<=\b(?:(?:student|candidate|matriculation|roll) ?(?:id|number|no|#)|matrikel(?:nummer|nr))(?: is)?[\s.:#*|]{1,6}[a-z]{0,4}\d)[\w-]{3,20}/gi,
  ],
  ["PHONE", /(?<![\w)])\+\d(?:[ ()/-]{0,2}\d){7,14}\b/g],
  ["PHONE", /(?:\(\d{3}\) ?|\b\d{3}[.-])\d{3}[.-]\d{4}\b/g],
  ["PHONE", /(?<![\w.,])(?![01 ]{9})0[1-9](?:[ /-]?\d){7,11}\b/g],
  ["PHONE", /\d(?<=\b(?:phone|mobile|call me|text me|whatsapp)\b[a-z :]{1,12}\d)(?:[ /-]?\d){6,14}\b/gi],
  [
    "ADDRESS",
    new RegExp(
      String.raw`\b\d{1,5}[A-Za-z]?,? (?:(?:${capitalized}|\d{1,3}[a-z]{2}) ){1,3}(?:${street})\b`,
      "gu",
    ),
  ],
  ["ADDRESS", /\b\d{1,5}[a-z]? \p{L}{3,30} (?:street|avenue|road|lane)\b/giu],
  [
    "ADDRESS",
    /(?<![\p{L}-])[\p{L}-]{2,40} ?(?:straße|strasse|str\.|gasse|weg|platz|straat) \d{1,4}[a-z]?\b/giu,
  ],
  [
    "NAME",
    new RegExp(String.raw`(?<=\b(?:[Mm]y name is|Mrs?\.?|Ms\.?) )${capitalized}(?: ${capitalized})?`, "gu"),
  ],
];

/** Names that are also everyday words. Like those with two letters, they only count where they look like a name. */
const everyday = new Set(
  `admin and are art best bill black book brown can case class course day del den der early else field for gray green
  hall her hope instructor key king lane law light line list little long love low man mark max may min moon more never
  new not page park power price ray read rose rule school set short sin small son star student sum sun tan teacher
  test than the true tutor use user van von way west white will wood you young`.split(/\s+/),
);

/** A word in a script with capitals. Digits and `_` end it, as in `jonas_weber2.py`. */
const casedWord = /\p{LC}[\p{LC}\p{M}]*/gu;
const placeholders = /\[((?:NAME|EMAIL|PHONE|ADDRESS)_\d{1,6})\]|\b((?:NAME|EMAIL|PHONE|ADDRESS)_\d{1,6})\b/g;

/** One for each answer, so that a name has the same placeholder in all its calls. */
export class Redactor {
  readonly #words = new Set<string>();
  /** Words that follow each other in a name. */
  readonly #pairs = new Set<string>();
  /** Names in scripts without capitals. Most of those also join words without a space. */
  readonly #uncased: RegExp | null;
  readonly #contextWords: ReadonlySet<string>;
  readonly #keys = new Map<string, string>();
  readonly #originals = new Map<string, string>();

  /** `context` is what the texts are about, such as an exam's question. Its lower-case words, such as "miles", are everyday words. */
  constructor(names: readonly string[], context = "") {
    this.#contextWords = new Set(
      plain(context)
        .match(casedWord)
        ?.filter((word) => word === word.toLowerCase()),
    );
    const uncased = new Set<string>();
    for (const name of new Set([...names, ...names.map(withoutUmlauts)])) {
      const words = (name.match(casedWord) ?? []).map(folded);
      for (const word of words) this.#words.add(word);
      for (let at = 1; at < words.length; at++) this.#pairs.add(`${words[at - 1]} ${words[at]}`);
      if (words.length > 1) this.#words.add(words.join(""));
      const last = words.at(-1) ?? "";
      // User names such as `jweber`. With short names, they would be ordinary words.
      if (words.length > 1 && last.length > 4 && isOnlyName(last)) this.#words.add(`${words[0]?.[0]}${last}`);
      const parts = plain(name).match(/\p{Lo}[\p{Lo}\p{Lm}\p{M}]*/gu) ?? [];
      for (const part of [parts.join(" "), parts.join(""), ...parts]) if (part.length > 1) uncased.add(part);
    }
    const longestFirst = [...uncased].sort((a, b) => b.length - a.length);
    this.#uncased = uncased.size === 0 ? null : new RegExp(longestFirst.join("|"), "gu");
  }

  /** The text with placeholders. */
  redact(given: string): string {
    let text = plain(given);
    for (const [label, pattern] of shapes) text = text.replace(pattern, (found) => this.#hide(label, found));
    if (this.#uncased !== null) text = text.replace(this.#uncased, (found) => this.#hide("NAME", found));
    const words = (text.match(casedWord) ?? []).map(folded);
    let index = -1;
    return text.replace(casedWord, (found, at: number) => {
      const word = words[++index] ?? "";
      const isPlaceholder = /^\[[A-Z]+_\d+\]/.test(text.slice(at - 1, at + 16));
      if (isPlaceholder) return found;
      if (!this.#words.has(word)) return this.#hasNameInside(found) ? this.#hide("NAME", found) : found;
      const isInFullName =
        this.#pairs.has(`${words[index - 1]} ${word}`) || this.#pairs.has(`${word} ${words[index + 1]}`);
      const isCapitalMidSentence = /^[\p{L},] \p{Lu}\p{Ll}/u.test(text.slice(at - 2, at + 2));
      const isName =
        (isOnlyName(word) && !this.#contextWords.has(found)) || isInFullName || isCapitalMidSentence;
      return isName ? this.#hide("NAME", found) : found;
    });
  }

  /** The text with a gap for each name and address. Numbered placeholders would link the texts of one person. */
  blank(text: string): string {
    return this.redact(text).replace(placeholders, (found, key?: string) =>
      key === undefined ? found : "[…]",
    );
  }

  /** Puts back what `redact` has removed, even if a model dropped the brackets. */
  restore(text: string): string {
    return text.replace(
      placeholders,
      (found, key?: string, bare = "") => this.#originals.get(key ?? bare) ?? found,
    );
  }

  /** Students name files and classes like `WeberJonasLab`. */
  #hasNameInside(word: string): boolean {
    const parts = word.split(/(?<=\p{Ll})(?=\p{Lu})/u);
    return parts.length > 1 && parts.map(folded).some((part) => this.#words.has(part) && isOnlyName(part));
  }

  #hide(label: string, original: string): string {
    const key = this.#keys.get(original) ?? `${label}_${this.#keys.size + 1}`;
    this.#keys.set(original, key);
    this.#originals.set(key, original);
    return `[${key}]`;
  }
}

/** How many things were removed from a text. */
export function countPlaceholders(text: string): number {
  return text.match(placeholders)?.length ?? 0;
}

/** For a search engine, which would look for the placeholders. */
export function withoutPlaceholders(text: string): string {
  return text.replace(placeholders, "").replace(/\s+/g, " ").trim();
}

/** Splits streamed text before what could be the beginning of a placeholder. */
export function splitUnfinished(text: string): [finished: string, rest: string] {
  const at = text.search(/\[?[A-Z_\d]{0,14}$/);
  return [text.slice(0, at), text.slice(at)];
}

const isOnlyName = (word: string) => word.length > 2 && !everyday.has(word);

/** People without these letters on their keyboard write Müller as Mueller. */
function withoutUmlauts(name: string): string {
  return name.normalize("NFD").replace(/(?<=[aou])\u0308/gi, "e");
}

function plain(text: string): string {
  return withoutHidden(withoutPiles(text).normalize("NFC")).replace(optionalMarks, "");
}

function folded(word: string): string {
  return /^[A-Za-z]+$/.test(word) ? word.toLowerCase() : foldText(word);
}
