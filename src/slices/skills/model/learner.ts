/**
 * Knowledge tracing: follows one student's answers, and gives the features of the next one. Live forecasts and training
 * both go through this class, so they can't differ. The ratings are Elo ratings (Pelánek, 2016).
 */
import { sigmoid } from "#slices/predictions/api.ts";
import { Counters } from "./counters.ts";
import type { Difficulties } from "./difficulty.ts";
import { featureValues } from "./features.ts";

export class Learner {
  readonly #difficulties: Difficulties;
  readonly #overall = new Counters(1);
  readonly #firstAnswers = new Counters(1);
  readonly #skills = new Map<string, Counters>();
  #lastSkillId: string | null = null;
  #run = 0;

  constructor(difficulties: Difficulties) {
    this.#difficulties = difficulties;
  }

  /** The features of a next answer in this skill. `afterBreak` ignores that the last answers were in the same skill. */
  features(skillId: string, afterBreak = false): number[] {
    const skill = this.#skill(skillId);
    return featureValues({
      overall: this.#overall,
      skill,
      firstAnswers: this.#firstAnswers,
      difficulty: this.#difficulties(skillId, skill.answers === 0),
      skillsSeen: this.#skills.size,
      run: skillId === this.#lastSkillId && !afterBreak ? this.#run : 0,
    });
  }

  /** Takes an answer with a credit from 0 to 1. */
  answer(skillId: string, credit: number): void {
    const overall = this.#overall;
    const skill = this.#skill(skillId);
    const difficulty = this.#difficulties(skillId, skill.answers === 0);
    const surprise = credit - sigmoid(difficulty + overall.rating + skill.rating);
    const lead = credit - sigmoid(difficulty);
    if (skill.answers === 0) this.#firstAnswers.add(credit, { surprise, lead, ratingStep: 0 });
    overall.add(credit, { surprise, lead, ratingStep: 0.4 / (1 + 0.15 * overall.answers) + 0.065 });
    skill.add(credit, { surprise, lead, ratingStep: 0.28 / (1 + 0.03 * skill.answers) });
    skill.answeredAt = overall.answers;
    this.#skills.set(skillId, skill);
    this.#run = skillId === this.#lastSkillId ? this.#run + 1 : 1;
    this.#lastSkillId = skillId;
  }

  #skill(skillId: string): Counters {
    return this.#skills.get(skillId) ?? new Counters(0.5);
  }
}

/** Each answer with the features from just before it, for training and testing. */
export function* withFeatures<Answer extends { readonly skillId: string; readonly credit: number }>(
  difficulties: Difficulties,
  answers: Iterable<Answer>,
): Generator<{ readonly answer: Answer; readonly features: number[] }> {
  const learner = new Learner(difficulties);
  for (const answer of answers) {
    yield { answer, features: learner.features(answer.skillId) };
    learner.answer(answer.skillId, answer.credit);
  }
}
