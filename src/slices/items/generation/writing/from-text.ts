/** Questions without a chat model: gap texts and definitions, in the words of the material. */
import { setImmediate } from "node:timers/promises";
import { plainInlineText } from "#base/plain-text.ts";
import { markdownToShortText } from "#base/short-text.ts";
import { withoutBold } from "#engines/prose/defined-terms.ts";
import { spread } from "#engines/prose/focus.ts";
import { capitalized } from "#engines/prose/statements.ts";
import { sharedCount, shareIn, termsOf } from "#engines/prose/wording.ts";
import { flawOf, repeatsAmong } from "./checks.ts";
import { numbersAround, rivalsAmong } from "./distractors.ts";
import { type Fact, factsOf, isHedged, worths } from "./facts.ts";
import { distractorCount, gapMark, type Question, type Writing } from "./question.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** Several chapters. More would take longer without giving better questions. */
const passagesMax = 300;
const sentenceCharactersMax = 260;
/** With fewer words that mean something, too many answers would fit. */
const cluesMin = { definition: 3, other: 5 };

/** The best questions first, from all over the text, until it has no more. */
export async function* questionsFromText(writing: Writing): AsyncGenerator<Question, void> {
  const { facts, vocabulary } = await factsOf(spread(writing.passages, passagesMax));
  const rivalsOf = rivalsAmong(facts, vocabulary, writing.embedder);
  const asked = await repeatsAmong(writing.asked);
  const quotes = new Set(writing.asked.map(({ quote }) => quote));
  let waiting: { fact: Fact; rank: number; topic: string; isPutOff: boolean }[] = [];
  for (const fact of facts.filter(
    ({ worth, statement }) =>
      worth > 0 && statement.text.length <= sentenceCharactersMax && !statement.markdown.includes(gapMark),
  )) {
    await setImmediate();
    const rank =
      fact.worth + 0.15 * Math.log(1 + vocabulary.count(fact.answer)) - Number(isHedged(fact.statement.text));
    waiting.push({
      fact,
      rank,
      topic: [...termsOf(plainInlineText(fact.answer).replace(/\(.*/, ""))].join() || fact.answer,
      isPutOff: false,
    });
  }
  for (let count = 0; ; ) {
    await setImmediate();
    writing.signal.throwIfAborted();
    const next = waiting.sort((a, b) => b.rank - a.rank).shift();
    if (next === undefined || next.rank < worths.number) return;
    const { fact, topic } = next;
    const forms = /^(?:year|amount)$/.test(fact.kind)
      ? [gapIn(fact, numbersAround(fact, (writing.random.bytes(1)[0] ?? 0) % 4), vocabulary)]
      : formsOf(fact, await rivalsOf(fact), vocabulary, count);
    const question = forms
      .flatMap((form) =>
        form === null
          ? []
          : {
              ...form,
              isGap: form.text.includes(gapMark),
              passage: fact.passage,
              quote: fact.statement.quote,
              explanation: fact.statement.markdown,
            },
      )
      .find((each) => flawOf(each) === null && !echoes(each));
    if (question === undefined) continue;
    if (question.distractors.length < distractorCount && !next.isPutOff) {
      waiting.push({ ...next, rank: Math.max(worths.number, next.rank - 1.5), isPutOff: true });
      continue;
    }
    waiting = waiting.filter((each) => each.fact.statement !== fact.statement);
    // Another statement about the same term only comes when there is nothing else.
    for (const each of waiting) if (each.topic === topic) each.rank = Math.min(each.rank, worths.number);
    if (quotes.has(question.quote) || asked.has(question)) continue;
    for (const each of waiting)
      if (Math.abs(each.fact.position - fact.position) < 0.1) each.rank -= 0.1 * (each.rank - worths.number);
    asked.add(question);
    count++;
    yield question;
  }
}

type Form = Pick<Question, "text" | "key" | "distractors"> | null;

/** The ways to ask about a fact. They take turns at being the first choice. */
function formsOf(fact: Fact, rivals: readonly Fact[], vocabulary: Vocabulary, turn: number): Form[] {
  const inflects = fact.kind === "term" || fact.kind === "thing";
  const terms = rivals
    .flatMap(({ answer }) => (inflects ? (vocabulary.inNumberOf(answer, fact.answer) ?? []) : answer))
    .slice(0, distractorCount);
  const hasEnough = terms.length >= 2;
  const forms = [
    hasEnough ? termFor(fact, terms) : null,
    hasEnough ? gapIn(fact, terms, vocabulary) : null,
    meaningOf(fact, rivals),
  ];
  const canBeTyped = fact.worth >= worths.unmarked && /^[\p{L} '’-]+$/u.test(fact.answer);
  return [
    ...forms.slice(turn % 3),
    ...forms.slice(0, turn % 3),
    canBeTyped ? gapIn(fact, [], vocabulary) : null,
  ];
}

function gapIn(fact: Fact, wrong: readonly string[], { articleOf }: Vocabulary): Form {
  const { answer, statement, worth } = fact;
  // An abbreviation or a plural in parentheses would give the answer away.
  const mention = new RegExp(
    `(?<![a-z\\d\`-])${answer.replaceAll(/\W/g, "\\$&")}(?![a-z\\d\`-])(?: \\([^()]*\\))?`,
    "i",
  );
  const [before = "", after, more] = withoutBold(statement.markdown).split(mention);
  if (after === undefined || more !== undefined || before.split(/[`$]/).length % 2 === 0) return null;
  const clues = termsOf(`${before.replace(/\b(?:called|known as) /, "")} ${after}`);
  if (clues.size < cluesMin[worth >= worths.unmarked || fact.kind === "amount" ? "definition" : "other"])
    return null;
  if (
    shareIn(termsOf(answer), clues) === 1 ||
    (/^(?::| [–—] |,? (?:and|or) )/.test(after) && wrong.length > 0)
  )
    return null;
  // "Rigel: about 12,000 kelvin" is a row of figures, and doesn't say what to fill in.
  if (
    before === "" &&
    after.startsWith(":") &&
    termsOf(after.replaceAll(/\d/g, "")).size < cluesMin.definition
  )
    return null;
  // If "a" or "an" would rule out an option, each option brings its own.
  const article = /\b(an?) $/i.exec(before)?.[1]?.toLowerCase();
  const movesArticle = article !== undefined && wrong.some((option) => articleOf(option) !== article);
  const lead = movesArticle ? before.slice(0, -article.length - 1) : before;
  const [key = "", ...distractors] = [answer, ...wrong]
    .map((option, at) =>
      movesArticle ? `${at === 0 ? article : articleOf(option)} ${option}`.trim() : option,
    )
    .map((option) => plainInlineText(lead === "" ? capitalized(option) : option));
  return { text: lead + gapMark + after, key, distractors };
}

const asOption = (markdown: string) => markdownToShortText(capitalized(markdown));

function termFor(fact: Fact, wrong: readonly string[]): Form {
  if (!hasOwnWords(fact)) return null;
  const text = `Which ${fact.kind === "term" ? "term" : "of these"} matches this description?\n\n> ${capitalized(fact.meaning)}.`;
  return { text, key: asOption(fact.answer), distractors: wrong.map(asOption) };
}

function meaningOf(fact: Fact, rivals: readonly Fact[]): Form {
  if (!hasOwnWords(fact)) return null;
  const meanings = rivals.filter(hasOwnWords).map(({ meaning }) => asOption(meaning));
  if (meanings.length < distractorCount) return null;
  return {
    text: `Which description fits **${fact.answer}**?`,
    key: asOption(fact.meaning),
    distractors: meanings.slice(0, distractorCount),
  };
}

/** Whether its meaning can be shown without the term or the sentences around it. */
function hasOwnWords(fact: Fact): fact is Fact & { meaning: string } {
  if (fact.meaning === null || fact.worth === 0 || /^(?:\S+ ){0,4}(?:it|them|both)\b/.test(fact.meaning))
    return false;
  const clues = termsOf(fact.meaning);
  return clues.size >= cluesMin.definition && shareIn(termsOf(fact.answer.replace(/\(.*/, "")), clues) < 1;
}

/** Whether only the correct option repeats a word of the question. */
function echoes({ text, key, distractors }: Question): boolean {
  const asked = termsOf(text);
  const repeats = (option: string) =>
    sharedCount(termsOf(option.replace(/(?<=\w)\([^()]*\)/, "")), asked) > 0;
  return distractors.length > 0 && repeats(key) && !distractors.some(repeats);
}
