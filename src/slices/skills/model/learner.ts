/**
 * Knowledge tracing: the counters that sum up a student's answers, and the features made from them. Live forecasts and
 * training both go through this class, so they can't differ. The level is an Elo rating (Pelánek, 2016).
 */
import { type Difficulties, sigmoid } from "./difficulty.ts";

/** Older answers count half after three newer ones. */
const decay = 0.5 ** (1 / 3);

/** Kept once for the student, and once for each skill. */
class Counters {
  answers = 0;
  wrong = 0;
  rating = 0;
  /** The decayed sum of (credit − expected), and the sum of its weights. */
  surprise = 0;
  weight = 0;
  /** Right answers in a row. Negative for wrong ones. */
  streak = 0;

  add(credit: number, surprise: number, ratingStep: number): void {
    this.answers++;
    this.wrong += 1 - credit;
    this.rating += surprise * ratingStep;
    this.surprise = this.surprise * decay + surprise;
    this.weight = this.weight * decay + 1;
    this.streak = isRight(credit) ? Math.max(this.streak, 0) + 1 : Math.min(this.streak, 0) - 1;
  }
}

const untouched = new Counters();

/** Partial credit counts as a right answer from here on, where only right or wrong will do. */
export const isRight = (credit: number): boolean => credit >= 0.7;

export class Learner {
  readonly #difficulties: Difficulties;
  readonly #overall = new Counters();
  readonly #skills = new Map<string, Counters>();
  /** The last three answers, latest first: 1 for right, −1 for wrong, 0 for none. */
  #last = [0, 0, 0];
  #lastSkillId: string | null = null;
  #run = 0;

  constructor(difficulties: Difficulties) {
    this.#difficulties = difficulties;
  }

  /** The features of a next answer in this skill. `afterBreak` ignores that the last answers were in the same skill. */
  features(skillId: string, afterBreak = false): number[] {
    const overall = this.#overall;
    const skill = this.#skills.get(skillId) ?? untouched;
    const difficulty = this.#difficulties(skillId, skill.answers === 0);
    return [
      difficulty + overall.rating + skill.rating,
      difficulty,
      skill.answers === 0 ? 1 : 0,
      Math.log1p(overall.wrong),
      Math.log1p(this.#skills.size),
      skillId === this.#lastSkillId && !afterBreak ? Math.log1p(this.#run) : 0,
      ...this.#last,
      overall.surprise / (overall.weight + 1),
      Math.sign(overall.streak) * Math.log1p(Math.abs(overall.streak)),
      skill.surprise / (skill.weight + 0.5),
      Math.log1p(Math.max(skill.streak, 0)),
      Math.log1p(Math.max(-skill.streak, 0)),
    ];
  }

  /** Takes an answer with a credit from 0 to 1. */
  answer(skillId: string, credit: number): void {
    const overall = this.#overall;
    const skill = this.#skills.get(skillId) ?? new Counters();
    const level = this.#difficulties(skillId, skill.answers === 0) + overall.rating + skill.rating;
    const surprise = credit - sigmoid(level);
    overall.add(credit, surprise, 0.4 / (1 + 0.15 * overall.answers) + 0.065);
    skill.add(credit, surprise, 0.28 / (1 + 0.03 * skill.answers));
    this.#skills.set(skillId, skill);
    this.#last = [2 * credit - 1, ...this.#last.slice(0, 2)];
    this.#run = skillId === this.#lastSkillId ? this.#run + 1 : 1;
    this.#lastSkillId = skillId;
  }
}
