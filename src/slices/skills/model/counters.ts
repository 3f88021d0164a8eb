/** The few numbers that sum up a series of answers. A learner has them once overall, and once for each skill. */

/** Partial credit counts as a right answer from here on, where only right or wrong will do. */
export const isRight = (credit: number): boolean => credit >= 0.7;

/** A mean in which older values count less. */
export class DecayingMean {
  readonly #decay: number;
  readonly #priorWeight: number;
  #sum = 0;
  #weight = 0;

  /** A value counts half after `halfLife` newer ones. The mean starts at 0, which weighs like `priorWeight` values. */
  constructor(halfLife: number, priorWeight: number) {
    this.#decay = 0.5 ** (1 / halfLife);
    this.#priorWeight = priorWeight;
  }

  add(value: number): void {
    this.#sum = this.#sum * this.#decay + value;
    this.#weight = this.#weight * this.#decay + 1;
  }

  get value(): number {
    return this.#sum / (this.#weight + this.#priorWeight);
  }
}

export class Counters {
  answers = 0;
  wrong = 0;
  /** Added to the log-odds of a right answer, as in an Elo rating. */
  rating = 0;
  /** Right answers in a row. Negative for wrong ones. */
  streak = 0;
  /** The last three answers, latest first: 1 for right, −1 for wrong, 0 for none. */
  last: readonly [number, number, number] = [0, 0, 0];
  /** How much better than the rating expected the last few answers were. */
  readonly recentSurprise: DecayingMean;
  /** How much better than the class all answers were. */
  readonly lead = new DecayingMean(Infinity, 3);
  /** How many answers the student had given in all skills at the last one here. */
  answeredAt = 0;

  constructor(recentPriorWeight: number) {
    this.recentSurprise = new DecayingMean(3, recentPriorWeight);
  }

  add(
    credit: number,
    { surprise, lead, ratingStep }: { surprise: number; lead: number; ratingStep: number },
  ): void {
    this.answers++;
    this.wrong += 1 - credit;
    this.rating += surprise * ratingStep;
    this.streak = isRight(credit) ? Math.max(this.streak, 0) + 1 : Math.min(this.streak, 0) - 1;
    this.last = [2 * credit - 1, this.last[0], this.last[1]];
    this.recentSurprise.add(surprise);
    this.lead.add(lead);
  }
}
