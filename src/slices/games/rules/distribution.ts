/** How a group answered a question, for the reveal and the report. */
import { cleanLine } from "#base/folding.ts";
import { isRude } from "#engines/classifier/rude-words.ts";
import type { ScoredAnswer } from "./points.ts";
import { type Question, revealKey } from "./questions.ts";
import type { GameDistribution } from "./views.ts";

type Answers = readonly Pick<ScoredAnswer, "response" | "fraction">[];
type Counts = GameDistribution["counts"];

const typedShownMax = 6;
const wordsShownMax = 40;
/** How many typed answers are checked for rude words, so that thousands of them can't stall the game. */
const candidatesMax = 100;

/** Counts the answers. Typed ones are only in `counts` if they are `quotable`, and correct or not rude. */
export function distributionOf(question: Question, answers: Answers, quotable = answers): GameDistribution {
  return {
    answered: answers.length,
    correct: answers.filter(({ fraction }) => fraction === 1).length,
    counts:
      question.shown.options.length > 0 ? countOptions(question, answers) : countTyped(question, quotable),
  };
}

function countOptions(question: Question, answers: Answers): Counts {
  const { type, options } = question.shown;
  const key = revealKey(question).solution?.optionIds ?? [];
  const count = (has: (optionIds: readonly string[]) => boolean) =>
    answers.reduce((sum, { response }) => sum + Number(has(response.optionIds)), 0);
  if (type === "ordering")
    return key.map((id, place) => ({ value: id, count: count((ids) => ids[place] === id), isCorrect: true }));
  // A single choice can have several options with full credit, and the solution names only one.
  const isCorrect = (id: string) =>
    key.includes(id) || question.variant?.options.find((option) => option.id === id)?.credit === 1;
  return options.map(({ id }) => ({
    value: id,
    count: count((ids) => ids.includes(id)),
    isCorrect: isCorrect(id),
  }));
}

function countTyped({ shown }: Question, answers: Answers): Counts {
  const groups = new Map<string, Counts[number]>();
  for (const { response, fraction } of answers) {
    const value = cleanLine(response.text);
    const isCorrect = fraction === 1;
    const key = `${isCorrect} ${value.toLowerCase()}`;
    const group = groups.get(key) ?? { value, count: 0, isCorrect };
    group.count += 1;
    groups.set(key, group);
  }
  return [...groups.values()]
    .sort((one, other) => other.count - one.count || Number(other.isCorrect) - Number(one.isCorrect))
    .slice(0, candidatesMax)
    .filter(({ value, isCorrect }) => isCorrect || !isRude(value))
    .slice(0, shown.type === "word_cloud" ? wordsShownMax : typedShownMax);
}
