/** Shows a chat model how the instructor grades. */
import { tagged } from "#engines/language-models/untrusted.ts";
import type { Pause } from "./pace.ts";
import { screen } from "./screen.ts";
import { type Answer, type Grade, type GradingTask, levelIn } from "./task.ts";

export interface Example extends Answer {
  readonly grade: Grade;
}

const examplesMax = 12;
const charactersMax = 9_000;
/** The most characters of one example, so that a weak, a middling and a strong essay all fit. */
const charactersEachMax = charactersMax / 3;

/** Graded answers from all over the scale, as parts of a prompt. One with a concern could sway every grade, so it's left out. */
export async function exampleParts(
  task: GradingTask,
  examples: readonly Example[],
  pause: Pause,
): Promise<{ readonly id: string; readonly part: string }[]> {
  const left = examples.toSorted((a, b) => a.grade.points - b.grade.points || a.text.length - b.text.length);
  const chosen = new Map<string, Example>();
  // Highest for the grade that is least like those shown so far.
  const novelty = ({ grade }: Example) =>
    -[...chosen.values()].reduce(
      (sum, shown) => sum + 1 / (0.01 + Math.abs(shown.grade.points - grade.points)),
      0,
    );
  let room = charactersMax;
  for (let tries = 0; tries < 3 * examplesMax && left.length > 0 && chosen.size < examplesMax; tries++) {
    const next = left.reduce((best, each) => (novelty(each) > novelty(best) ? each : best));
    left.splice(left.indexOf(next), 1);
    const characters = Math.min(next.text.length, charactersEachMax);
    if (characters > room) break;
    const { text, concerns } = screen(task, next);
    await pause();
    if (concerns.length > 0 || chosen.has(text)) continue;
    room -= characters;
    chosen.set(text, next);
  }
  return [...chosen].map(([text, { id, grade }]) => {
    const levels = task.criteria.flatMap((criterion) => {
      const level = levelIn(grade, criterion);
      return level === undefined ? [] : [` ${criterion.title}: ${level.title}.`];
    });
    const deducted = (task.deductions ?? []).flatMap(({ deductionId, title }) =>
      grade.details?.deductionIds.includes(deductionId) ? [` Deduction: ${title}.`] : [],
    );
    const cut = text.length > charactersEachMax ? " Only its beginning is shown." : "";
    const part = tagged(
      "example",
      `Graded ${grade.points} of ${task.pointsMax} points.${[...levels, ...deducted].join("")}${cut}\n${text.slice(0, charactersEachMax).toWellFormed()}`,
    );
    return { id, part };
  });
}
