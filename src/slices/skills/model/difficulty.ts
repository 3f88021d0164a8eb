/** How hard each skill is, counted from a class's answers. */
import { logit } from "#slices/predictions/api.ts";
import type { AnswerCounts } from "../stored-values.ts";

/** The log-odds of a right answer in a skill: for a student's first answer, or for any. */
export type Difficulties = (skillId: string, isFirst: boolean) => number;

/** The share of right answers in the data of the shipped weights. It's used for a class without answers. */
const usualRate = 0.7;
/** A skill's own rate counts as much as the class's after this many answers. */
const priorAnswers = 10;

/** Adds the answers of one student, oldest first, to `counts`. */
export function countAnswers(
  counts: Map<string, AnswerCounts>,
  answers: Iterable<{ readonly skillId: string; readonly credit: number }>,
): Map<string, AnswerCounts> {
  const seen = new Set<string>();
  for (const { skillId, credit } of answers) {
    const count = counts.get(skillId) ?? { answers: 0, right: 0, students: 0, firstRight: 0 };
    counts.set(skillId, count);
    count.answers++;
    count.right += credit;
    if (seen.has(skillId)) continue;
    seen.add(skillId);
    count.students++;
    count.firstRight += credit;
  }
  return counts;
}

/** Each rate is shrunk toward the next wider one. Training leaves out a student's `own` answers, which it predicts. */
export function difficultiesOf(
  counts: ReadonlyMap<string, AnswerCounts>,
  own?: ReadonlyMap<string, AnswerCounts>,
): Difficulties {
  let answers = 0;
  let right = 0;
  for (const count of counts.values()) {
    answers += count.answers;
    right += count.right;
  }
  const classRate = shrunk(right, answers, usualRate);
  return (skillId, isFirst) => {
    const count = counts.get(skillId);
    const others = (field: keyof AnswerCounts) =>
      count === undefined ? 0 : count[field] - (own?.get(skillId)?.[field] ?? 0);
    const rate = shrunk(others("right"), others("answers"), classRate);
    return logit(isFirst ? shrunk(others("firstRight"), others("students"), rate) : rate);
  };
}

function shrunk(right: number, answers: number, prior: number): number {
  return (right + priorAnswers * prior) / (answers + priorAnswers);
}
