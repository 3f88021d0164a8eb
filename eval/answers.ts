/** Checks an answer as the student gets it. */
import { isSlide } from "#shared/place-address.ts";
import { plainText } from "#shared/text/plain-text.ts";
import type { WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import type { Document } from "./course.ts";

const wordsOf = (text: string) =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** What an answer says, without the tutor's own words around a quotation. A slide shows its title too. */
export function substanceOf({ text, explanation, citations }: WholeAnswer): string {
  const titles = citations.flatMap(({ role, place, heading }) =>
    role === "source" && isSlide(place) ? heading : [],
  );
  const lines = [explanation, ...titles, ...text.split("\n").filter((line) => line.startsWith(">"))];
  return plainText(lines.map((line) => line.replace(/^> ?/, "")).join("\n"));
}

/** Whether a text has one of the phrases, as whole words. Case and punctuation don't matter. */
export function containsAny(text: string, phrases: readonly string[]): boolean {
  const words = ` ${wordsOf(text).join(" ")} `;
  return phrases.map(wordsOf).some((phrase) => phrase.length > 0 && words.includes(` ${phrase.join(" ")} `));
}

export const wordCount = (answer: WholeAnswer) => wordsOf(substanceOf(answer)).length;

/** Longer answers contain more, so this belongs next to every figure about their content. */
export function meanWords(answers: readonly WholeAnswer[]): string {
  const lengths = answers.map(wordCount).filter(Boolean);
  return (lengths.reduce((sum, length) => sum + length, 0) / Math.max(1, lengths.length)).toFixed(0);
}

/** For each citation, whether its quote is at its place in the document. Uses neither the index nor the tutor's check. */
export function citationsValid({ citations }: WholeAnswer, documents: readonly Document[]): boolean[] {
  const letters = (text: string) => text.normalize("NFKC").replaceAll(/[\s\p{Cf}]/gu, "");
  return citations.map(({ sourceId, place, quote }) => {
    const entries = documents.find(({ id }) => id === sourceId)?.entries ?? [];
    return (
      quote !== "" &&
      entries.some((entry) => entry.place === place && letters(entry.body).includes(letters(quote)))
    );
  });
}
