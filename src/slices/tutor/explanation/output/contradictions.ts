/** Finds the mistakes of a small model that have all the right words, and so would get a citation. */
import { denies } from "#engines/prose/support.ts";
import { hasPhrase, sentenceGap, sharedCount, termsOf } from "#engines/prose/wording.ts";

/** With fewer terms in common, two sentences are about different things. */
const sharedTermsMin = 2;
const comparisonWithName = /\S{1,30} than (?:the )?\p{Lu}\p{L}{1,30}/gu;

/** Whether a sentence reverses the closest sentence of its sources, or ranks named things that they don't. */
export function departsFromSources(sentence: string, sources: readonly string[]): boolean {
  const all = sources.join("\n");
  if (sentence.match(comparisonWithName)?.some((phrase) => !hasPhrase(all, phrase))) return true;
  const terms = termsOf(sentence);
  const [closest] = all
    .split(sentenceGap)
    .map((text) => ({ text, shared: sharedCount(terms, termsOf(text)) }))
    .filter(({ shared }) => shared >= sharedTermsMin)
    .sort((one, other) => other.shared - one.shared);
  return closest !== undefined && (denies(sentence, closest.text) || denies(closest.text, sentence));
}
