/** Simulated players, for someone who tries a game alone. The same seed always plays the same way. */
import { chanceOf } from "#slices/question-bank/api.ts";
import { type Question, revealKey } from "./questions.ts";
import type { GameAnswer } from "./views.ts";

const names = "Ada Kepler Hypatia Tycho Noether Euler Curie Darwin Leavitt Turing Meitner Raman".split(" ");
const moods = ["fun", "fun", "curious", "curious", "tricky", "wow", "inspiring", "surprising"];
const thinkingMsMin = 1_200;
const thinkingMsMax = 6_000;

/** The name of simulated player number `index`, from 0. */
export const simulatedName = (index: number): string => `${names[index] ?? index} Bot`;

/** What a simulated player answers, and after how long. Earlier players are right more often. */
export function simulateAnswer(
  question: Question,
  {
    index,
    seed,
    limitMs,
  }: { readonly index: number; readonly seed: string; readonly limitMs: number | null },
): { readonly answer: GameAnswer; readonly elapsedMs: number } {
  const chance = (of: string) => chanceOf(index, `${seed} ${of}`);
  const longestMs = Math.min(thinkingMsMax, 0.8 * (limitMs ?? Infinity));
  const elapsedMs = Math.round(thinkingMsMin + chance("time") * (longestMs - thinkingMsMin));
  const { solution } = revealKey(question);
  const knowsIt = solution !== null && chance("skill") < 0.75 - 0.05 * index;
  return { elapsedMs, answer: knowsIt ? solution : guess(question, chance("guess")) };
}

function guess({ shown: { type, options } }: Question, chance: number): GameAnswer {
  const pick = <Value>(values: readonly Value[]) =>
    values.slice(Math.floor(chance * values.length)).slice(0, 1);
  const ids = options.map(({ id }) => id);
  if (ids.length > 0) return { optionIds: type === "ordering" ? ids : pick(ids), text: "" };
  const typed = type === "word_cloud" ? moods : type === "numeric" ? ["1", "10", "42"] : ["no idea"];
  return { optionIds: [], text: pick(typed).join("") };
}
