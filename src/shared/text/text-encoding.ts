/** Decodes text files in any encoding, for the index and the page alike, and says if it had to guess. */
import { decodeText } from "./text-kinds.ts";

export interface DecodedText {
  /** Lines end in `\n`. */
  readonly text: string;
  /** Such as "gb18030". Null if the file is in Unicode or names its encoding. */
  readonly guessedEncoding: string | null;
}

/** Guesses the encoding of a sample. Returns the most likely first, each with a confidence from 0 to 100. */
export type DetectEncoding = (sample: Uint8Array) => readonly { name: string; confidence: number }[];

const sampleBytes = 4_096;
const western = "windows-1252";
/** Matches the declaration of an encoding in HTML, XML and Python. */
const declaration =
  /(?:<meta[^<>]{1,200}charset|^<\?xml[^<>]{1,100}encoding|^#.{0,40}coding)\s?[=:]\s?["']?([\w-]+)/im;

/** `loadDetector` is only called for files that need it. */
export async function decodeWithDetector(
  bytes: Uint8Array,
  loadDetector: () => Promise<DetectEncoding>,
): Promise<DecodedText> {
  const start = new TextDecoder(western).decode(bytes.subarray(0, 1_024));
  // Valid UTF-8 is never an accident, whatever the file declares.
  for (const encoding of [utf16Of(start), "utf-8", declaration.exec(start)?.[1]]) {
    const text = encoding === undefined ? null : decoded(bytes, encoding);
    if (text !== null) return { text, guessedEncoding: null };
  }
  const asUtf8 = new TextDecoder().decode(bytes);
  // One stray byte must not garble every other accent.
  if (countOf(/\ufffd/g, asUtf8) < countOf(/[^\0-\x7f]/g, asUtf8) / 10)
    return { text: asUtf8.replace(/\r\n?/g, "\n"), guessedEncoding: null };
  const from = Math.max(0, bytes.findIndex((byte) => byte > 0x7f) - 200);
  const sample = bytes.subarray(from, from + sampleBytes);
  const guesses = (await loadDetector())(sample).flatMap(({ name, confidence }) => {
    const text = /^(utf|iso-2022)/i.test(name) ? null : decoded(sample, name);
    return text === null || isImplausible(text) ? [] : [{ name, worth: confidence + bonusOf(name, text) }];
  });
  for (const { name } of guesses.sort((a, b) => b.worth - a.worth)) {
    const text = decoded(bytes, name);
    if (text !== null) return { text, guessedEncoding: new TextDecoder(name).encoding };
  }
  return { text: decodeText(bytes), guessedEncoding: western };
}

const countOf = (pattern: RegExp, text: string) => text.length - text.replace(pattern, "").length;

/** By its byte order mark, or by the zero in every other byte. */
function utf16Of(start: string): string | undefined {
  if (/^(?:ÿþ|(?:[^\0]\0){3})/.test(start)) return "utf-16le";
  return /^(?:þÿ|(?:\0[^\0]){3})/.test(start) ? "utf-16be" : undefined;
}

/** Null if the bytes aren't valid in this encoding, or there is no such encoding. */
function decoded(bytes: Uint8Array, encoding: string): string | null {
  try {
    // As a stream, because the beginning of a long file can end inside a character.
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: true }).replace(/\r\n?/g, "\n");
  } catch {
    return null;
  }
}

/** Wrong encodings give control characters, long runs of accented letters, or other alphabets inside Latin words. */
function isImplausible(text: string): boolean {
  const mixed = text.match(/[a-z][\u0370-\uffdc](?<=\p{L})[a-z]/gu)?.length ?? 0;
  const others = countOf(/[^\0-\x7f]/g, text);
  return /[\x80-\x9f\p{Co}]|[\xa1-\u024f]{7}|[\uff66-\uff9f]{7}/u.test(text) || mixed > others / 5;
}

/** A sentence or two are too few for the detector's statistics, so what is common settles a near tie. */
function bonusOf(name: string, text: string): number {
  if (/^(windows-1252|iso-8859-1)$/i.test(name)) return 15;
  if (/^(gb18030|windows-1251)$/i.test(name)) return 5;
  return /[\u3041-\u3096]{2}/.test(text) ? 10 : 0;
}
