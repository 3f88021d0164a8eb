/** Corrects the typos in a question, to words of the texts that are searched. */
import type { Embedder } from "#engines/embedder/port.ts";
import type { AllowedSource, TextIndex } from "#engines/text-index/port.ts";
import { guessedLengthMin, uncheckedLengthMin } from "#engines/text-index/spelling.ts";

const word = /[\p{L}\p{N}_]+/gu;

/**
 * A word that the model knows stays, or "horse" would become "house" in a course about houses. A question in another
 * language stays as a whole, or "Wie lese ich" would become "Wie else ich".
 */
export async function withoutTypos(
  { textIndex, embedder }: { readonly textIndex: TextIndex; readonly embedder: Embedder },
  question: string,
  sources: readonly AllowedSource[],
): Promise<string> {
  const unknown = await textIndex.unknownWords(question, sources);
  if (unknown.values().every((correction) => correction === null)) return question;
  // The model's vocabulary has short words of many languages, so it says nothing about those.
  const checked = [...unknown.keys()].flatMap((each) =>
    each.length < guessedLengthMin ? [] : each.toLowerCase(),
  );
  const real =
    (await embedder.knownWords(checked)) ?? checked.filter(({ length }) => length < uncheckedLengthMin);
  const strange = [...unknown].filter(([each]) => !real.includes(each.toLowerCase()));
  const hopeless = strange.filter(([, correction]) => correction === null);
  // A few unknown words prove nothing in a long question. Language detectors fail on texts as short as ours.
  const isForeign = hopeless.length >= 2 && 2 * unknown.size > new Set(question.match(word)).size;
  if (isForeign) return question;
  const corrections = new Map(strange);
  return question.replace(word, (each) => corrections.get(each) ?? each);
}
