/** Questions without a chat model. They only ask for key terms, so there are no years or names from anecdotes. */
import { setImmediate } from "node:timers/promises";
import { keyTermsOf } from "#engines/guide/key-terms.ts";
import { repeatsAmong } from "./checks.ts";
import type { CourseTerm } from "./facts.ts";
import type { Question, Writing } from "./question.ts";
import { termAsker, withOptions } from "./term-questions.ts";

/** The best questions first, from all over the text, until it has no more. Those with a typed answer come last. */
export async function* questionsFromText(writing: Writing): AsyncGenerator<Question, void> {
  const found = await keyTermsOf(writing.passages);
  const terms = writing.review?.(found) ?? found;
  const ask = await termAsker(terms, writing);
  const asked = await repeatsAmong(writing.asked);
  const quotes = new Set(writing.asked.map(({ quote }) => quote));
  const typed: Question[] = [];
  for (const term of inTurn(terms)) {
    await setImmediate();
    writing.signal.throwIfAborted();
    const open = quotes.has(term.quote) ? null : await ask(term);
    const wording = open && withOptions(open);
    if (wording === null) continue;
    const question = { ...wording, passage: term.passage, quote: term.quote, explanation: term.definition };
    if (asked.has(question)) continue;
    asked.add(question);
    quotes.add(term.quote);
    if (question.distractors.length === 0) typed.push(question);
    else yield question;
  }
  yield* typed;
}

/** The best of each section, then the second best, and so on. Uncertain terms follow all others. */
function inTurn(terms: readonly CourseTerm[]): CourseTerm[] {
  const sections = Map.groupBy(
    terms.toSorted((one, other) => other.score - one.score),
    ({ passage, heading }) => passage.sourceId + heading,
  );
  return [...sections.values()]
    .flatMap((own) => own.map((term, turn) => ({ term, turn: term.isCertain ? turn : terms.length })))
    .sort((one, other) => one.turn - other.turn || other.term.score - one.term.score)
    .map(({ term }) => term);
}
