/** Where a sentence ends, in any script. A cut in the wrong place does more harm than a missing one. */
import { inAnyLanguage, inEnglish } from "./languages.ts";

const wordStart = String.raw`(?<![\p{L}\p{M}\p{N}])`;
/** Its period ends no sentence: "Dr.", and both halves of "z. B." or "p. ej.". */
const abbreviation = String.raw`(?<=${wordStart}(?:\p{L}\. ?\p{L}|${inAnyLanguage("abbreviations")})\.\s)|(?<=${wordStart}\p{Ll}\.\s)(?=\p{L}{1,3}\.)`;
/** Matches the position after a sentence's final punctuation. A space must follow it, except in Chinese and Japanese. */
const afterMark = String.raw`(?<=(?![。！？])\p{Sentence_Terminal}\s|[。！？])(?!${abbreviation})`;

/** Where a sentence ends, by a quick look. Splitting here loses no character. */
export const sentenceSeam = new RegExp(afterMark, "u");
/** The same, or where a line ends. */
export const sentenceGap = new RegExp(String.raw`(?<=\n)|${afterMark}`, "u");

const english = new RegExp(String.raw`\b${inEnglish("definite", "copulas", "pronouns", "joiners")} `, "i");
const goesOn = String.raw`(?<=[!-~]|${wordStart}\p{Lu}\. )|${abbreviation}`;
/**
 * In English, a capital after a period starts a sentence. German has one for each noun, and many languages write ordinals
 * with a period: "im 19. Jahrhundert". So there, no number, single letter or word without vowels ends a sentence.
 */
const mayGoOn = String.raw`(?<=${wordStart}(?:\d{1,3}|[IVX]{2,5}|\p{L}|[B-DF-HJ-NP-TV-XZ]?[b-df-hj-np-tv-xzбвгджзк-нп-тф-щ]{1,5})\. )|(?=» )|(?<=[」』])(?=[とっ])`;
const falseEnds = { english: new RegExp(goesOn, "uy"), other: new RegExp(`${goesOn}|${mayGoOn}`, "uy") };

let segmenter: Intl.Segmenter | undefined;

/** Where each sentence of a line ends, with the space after it. Unicode's rules (UAX #29) know no abbreviations. */
export function sentenceEndsIn(line: string): number[] {
  segmenter ??= new Intl.Segmenter("und", { granularity: "sentence" });
  const falseEnd = falseEnds[english.test(line) ? "english" : "other"];
  return Array.from(segmenter.segment(line), ({ index, segment }) => index + segment.length).filter((end) => {
    falseEnd.lastIndex = end;
    return end === line.length || !falseEnd.test(line);
  });
}
