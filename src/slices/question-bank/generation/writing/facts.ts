/** Key terms as questions need them: spelled as in a sentence, and sorted into kinds. */
import { setImmediate } from "node:timers/promises";
import type { KeyTerm } from "#engines/guide/key-terms.ts";
import { emphasisIn } from "#engines/text-analysis/defined-terms.ts";
import { spread } from "#engines/text-analysis/focus.ts";
import { statementsOf } from "#engines/text-analysis/statements.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { type Vocabulary, vocabularyOf } from "./vocabulary.ts";

export type CourseTerm = KeyTerm<IndexedPassage>;

export interface Fact {
  readonly term: CourseTerm;
  /** Among the terms, in reading order. */
  readonly position: number;
  /** The term as it's written in the middle of a sentence. */
  readonly answer: string;
  /** Its definition without emphasis. */
  readonly sentence: string;
  /** Only answers of the same kind are offered together. */
  readonly kind: "term" | "name" | "adjective" | "call" | "code" | "symbol";
}

/** The most passages to learn the vocabulary from. Several chapters are enough to show how a text uses its words. */
const passagesMax = 500;

/** A fact for each term, and the vocabulary of their text. */
export async function factsOf(
  terms: readonly CourseTerm[],
  passages: readonly IndexedPassage[],
): Promise<{ facts: Fact[]; vocabulary: Vocabulary }> {
  const sentences = new Set(terms.map(({ quote }) => quote));
  for (const passage of spread(passages, passagesMax)) {
    await setImmediate();
    for (const { quote } of statementsOf(passage)) sentences.add(quote);
  }
  const vocabulary = vocabularyOf([...sentences]);
  const facts: Fact[] = [];
  for (const [position, term] of terms.entries()) {
    await setImmediate();
    const answer = vocabulary.inSentence(term.term);
    const { sentence } = emphasisIn(term.definition);
    facts.push({ term, position, answer, sentence, kind: kindOf(answer, sentence, vocabulary) });
  }
  return { facts, vocabulary };
}

function kindOf(term: string, sentence: string, { isEnglish }: Vocabulary): Fact["kind"] {
  if (/\w\(/.test(term)) return "call";
  if (!/\p{L}/u.test(term)) return "symbol";
  if (/^`[^`]+`$/.test(term)) return "code";
  if (!isEnglish) return "term";
  if (/^\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)+$/u.test(term)) return "name";
  if (["is", "are"].some((be) => sentence.toLowerCase().includes(`${term} ${be} `))) return "term";
  const isPredicate = ["is", "are", "be"].some((be) => sentence.includes(` ${be} ${term}`));
  return isPredicate || /(?:[^l]ic|ous|[^i][ai]ble|[^eh]ed|icant)$/.test(term) ? "adjective" : "term";
}
