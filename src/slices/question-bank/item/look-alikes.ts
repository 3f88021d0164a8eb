/** Characters that keyboards disagree on, and that people can't tell apart. Accents, x² and I, l and 1 stay different. */
import { cleanLine } from "#base/folding.ts";
import { asciiDigits } from "#shared/text/typed-number.ts";

/** Replaces each character of a key with its value. */
function folding(table: Readonly<Record<string, string>>): (text: string) => string {
  const plain = new Map(Object.entries(table).flatMap(([all, one]) => [...all].map((each) => [each, one])));
  return (text) => text.replaceAll(/\P{ASCII}/gu, (character) => plain.get(character) ?? character);
}

const quotationMarks = folding({ "‘’‚‛ʼʻʹ´′׳‹›": "'", "“”„‟″״«»": '"' });
const signsAndLetters = folding({
  "−": "-",
  "º˚": "°",
  "∙⋅": "·",
  "∆": "Δ",
  "⁄∕": "/",
  // Arabic and Persian keyboards, and the stroke that only stretches a word.
  "\u0643": "\u06a9",
  "\u064a": "\u06cc",
  "\u0640": "",
  // Romanian has been typed with a cedilla for decades.
  ş: "ș",
  ţ: "ț",
  Ş: "Ș",
  Ţ: "Ț",
});

/** Cyrillic and Greek letters with the shape of a Latin one, after Unicode's confusables (UTS #39). */
const twins = { АВСЕНІЈКМОРЅТХасеіјорѕху: "ABCEHIJKMOPSTXaceijopsxy", ΑΒΕΖΗΙΚΜΝΟΡΤΥΧο: "ABEZHIKMNOPTYXo" };
const latinTwins = folding(
  Object.fromEntries(
    Object.entries(twins).flatMap(([others, latin]) =>
      [...others].map((each, at) => [each, latin.charAt(at)]),
    ),
  ),
);

/** Phones curl quotation marks as people type. */
export const straight = (text: string): string => quotationMarks(cleanLine(text));

/** With one form of each dash, apostrophe and digit, and without widths and ligatures. All of NFKC would make x² x2. */
export function plainSpelling(text: string): string {
  const narrow = straight(text).replaceAll(/[\ufb00-\ufdef\ufe70-\ufefc\uff01-\uffeeµ…℃℉ĳĲ]+/g, (run) =>
    run.normalize("NFKC"),
  );
  return asciiDigits(signsAndLetters(narrow))
    .replaceAll(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replaceAll(/\p{Pd}/gu, "-")
    .replaceAll(/(?<=\d) ?- ?(?=\d)/g, "-")
    .replaceAll(/(?<=\p{L})`(?=\p{L})/gu, "'");
}

/** The same shapes in Latin letters, for answers typed with the keyboard of another script. */
export const latinSpelling = (text: string): string => latinTwins(plainSpelling(text));

/** `1,000,000`, `1 000` and `1.000.000` without their separators. `1.000` may be one, so it stays. */
export function withoutDigitGroups(text: string): string {
  return text.replaceAll(
    /(?<!\d[.,' ]?)[1-9]\d{0,2}(?:([,' ])\d{3}(?:\1\d{3})*|(?:\.\d{3}){2,})(?![,' ]?\d)/g,
    (number) => number.replaceAll(/\D/g, ""),
  );
}
