/** Checks that need no model, after the item-writing rules of Haladyna, Downing and Rodriguez (2002). */
import { setImmediate } from "node:timers/promises";
import { phrasesIn, sharedCount, termsOf } from "#engines/text-analysis/wording.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import type { Asked } from "../../stored-values.ts";
import type { Question } from "./question.ts";

/** Why a question is dropped before anyone sees it. */
export const flaws = ["unreadable", "unsupported", "disputed", "guessable", "repeated"] as const;
export type Flaw = (typeof flaws)[number];

/** An option stands out if it differs from all others by this factor and this many characters. */
const standingOut = { factor: 1.4, characters: 10 };
const namesPosition =
  /\b(?:all|none|both|neither) of (?:the above|these|the options)\b|^(?:both |options? )[a-d](?: and [a-d])?$/i;
const absolute = /\b(?:always|never|only|all|none|cannot)\b/i;

/** What is wrong with the options, or null. */
export function flawOf({
  text,
  key,
  distractors,
}: Pick<Question, "text" | "key" | "distractors">): Flaw | null {
  if (distractors.length === 0) return null;
  const options = [key, ...distractors].map((option) =>
    plainShortText(option)
      .toLowerCase()
      .replaceAll(/^(?:the|an?) |\.$/g, ""),
  );
  if (new Set(options).size < options.length) return "disputed";
  const [length = 0, ...others] = options.map((option) => option.length);
  const exceeds = (long: number, short: number) =>
    long > short * standingOut.factor && long > short + standingOut.characters;
  const isInText = phrasesIn(text);
  const isGuessable =
    exceeds(length, Math.max(...others)) ||
    exceeds(Math.min(...others), length) ||
    options.some((option) => namesPosition.test(option)) ||
    (length > 3 && isInText(key) && !distractors.some(isInText)) ||
    (!absolute.test(key) && distractors.every((option) => absolute.test(option)));
  return isGuessable ? "guessable" : null;
}

/** A set of questions that also recognizes one in slightly other words, or with question and answer swapped. */
export async function repeatsAmong(asked: readonly Asked[]) {
  const wordingOf = ({ text, key }: Asked) => ({
    // "Which term matches this description?" is the same in many.
    all: termsOf(`${text.replace(/^.*\?\n\n>/, "").slice(0, 1_000)} ${key}`),
    key: plainShortText(key)
      .toLowerCase()
      .replace(/s$|\([^()]*\)$/, ""),
  });
  const known: ReturnType<typeof wordingOf>[] = [];
  const add = (question: Asked) => known.push(wordingOf(question));
  for (const question of asked) if (add(question) % 50 === 0) await setImmediate();
  return {
    add,
    has(question: Asked): boolean {
      const { all, key } = wordingOf(question);
      return known.some((other) => {
        const shared = sharedCount(all, other.all);
        return shared / (all.size + other.all.size - shared) >= (key === other.key ? 0.3 : 0.7);
      });
    },
  };
}
