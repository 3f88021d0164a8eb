/**
 * Cleans and compares text that people type. Copied text can contain invisible characters, and many words have several
 * spellings. Two spellings must not create two accounts, and either must find the other.
 */

/** Invisible characters: soft hyphens, zero-width spaces, and marks for the direction of text. */
const invisible = /\p{Default_Ignorable_Code_Point}/gu;
/** The same, without those that change the characters next to them, in Persian, Indic scripts and emoji. */
const hidden = /(?!\u200c|\u200d|[\ufe00-\ufe0f]|[\u{e0100}-\u{e01ef}])\p{Default_Ignorable_Code_Point}/gu;

/** Letters that aren't a plain letter with an accent, although people often type one instead. */
const plainLetters: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ħ: "h",
  ŧ: "t",
  ı: "i",
};
const specialLetter = /[ßæœøłđðþħŧı]/giu;

/** Text without invisible characters. */
export function withoutHidden(text: string): string {
  return text.replaceAll(hidden, "");
}

/**
 * Text in Unicode's compatibility form (NFKC), where `m²` is `m2` and `H₂O` is `H2O`. An exponent or a footnote's mark stays
 * apart, because `10⁶` isn't `106`.
 */
export function compatibilityForm(text: string): string {
  return text.replace(/(?=[⁰¹²³⁴-⁹⁺⁻])(?<=\d|\p{L}{3})/gu, "^").normalize("NFKC");
}

/** No language has more marks on one letter (Unicode's stream-safe format, UAX #15). */
const pileOfMarks = /([\p{M}\p{Grapheme_Extend}\p{DI}]{30})[\p{M}\p{Grapheme_Extend}\p{DI}]+/gu;

/** Shortens piles of accents. Call it before you normalize text that can be long. */
export function withoutPiles(text: string): string {
  return text.replace(pileOfMarks, "$1");
}

/**
 * Text that is cheap to normalize. Sorting a pile of accents takes quadratic time, and one ligature can become 18
 * letters. So piles are shortened, and the text ends where it would have doubled. Real writing stays as it is.
 */
export function sanitizeText(given: string): string {
  const text = withoutPiles(given);
  let room = 2 * text.length + 200;
  if (text.normalize("NFKC").length <= room) return text;
  let end = 0;
  for (const letter of text) {
    room -= letter.normalize("NFKC").length;
    if (room < 0) break;
    end += letter.length;
  }
  return text.slice(0, end);
}

/** A line to save and show: composed, without invisible characters and extra spaces. */
export function cleanLine(text: string): string {
  return withoutHidden(withoutPiles(text).normalize("NFC")).trim().replaceAll(/\s+/gu, " ");
}

/** `Łódź` with plain letters instead of special ones. Accents stay, and so does the number of words. */
export function withPlainLetters(text: string): string {
  return text.replaceAll(specialLetter, (letter) => plainLetters[letter.toLowerCase()] ?? letter);
}

/**
 * Text for searching: without case and accents, and with plain letters, apostrophes and hyphens. `Zoë` becomes `zoe`.
 */
export function foldText(text: string): string {
  const letters = cleanLine(text).normalize("NFKD").replaceAll(invisible, "").replaceAll(/\p{M}/gu, "");
  return withPlainSigns(withPlainLetters(letters).toLowerCase());
}

/** An acute accent or two dots in Latin and Greek, and the vowel points that Arabic and Hebrew usually leave out. */
const optionalMarks =
  /(?<=[\p{sc=Latin}\p{sc=Greek}е])[\u0301\u0308]|(?=\p{M})[\u0591-\u05c7\u064b-\u0652]|\u0640/gu;

/**
 * For deciding whether two names are the same. A search may find too much, but this keeps the marks that make another
 * letter: `Zoë` is `zoe`, but राम isn't रीमा, かき isn't かぎ, and `Hùng` isn't `Hưng`.
 */
export function foldName(name: string): string {
  const letters = cleanLine(name).normalize("NFKD").replaceAll(invisible, "").toUpperCase().toLowerCase();
  return withPlainSigns(letters.replaceAll(optionalMarks, "").replaceAll("i\u0307", "i"));
}

const withPlainSigns = (text: string) => text.replaceAll(/[‘’‚‛ʼʻ´`′]/g, "'").replaceAll(/\p{Pd}/gu, "-");

/**
 * The email address in pasted text, such as `mailto:` links or `Ada <ada@school.example>;`. Keeps upper and lower case.
 */
export function cleanAddress(text: string): string {
  const plain = withoutPiles(text).normalize("NFKC").replaceAll(invisible, "").trim();
  const address = /<([^<>]*)>[\s;,]*$/.exec(plain)?.[1] ?? plain;
  return address
    .trim()
    .replace(/^mailto:([^?]*).*$/i, "$1")
    .replace(/(?<![\s;,])[\s;,]+$/, "");
}
