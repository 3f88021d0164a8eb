/**
 * Decides who reviews what. It looks at the class as it is now and returns what has to change, so the first allocation,
 * late work, a later section and a student who leaves are all the same case.
 */
import type { ReviewState } from "../schema.ts";

export interface Pairing {
  readonly id: string;
  readonly reviewerId: string;
  readonly submissionId: string;
  readonly state: ReviewState;
  readonly isExtra: boolean;
  /** It isn't submitted, and its time is up. */
  readonly isOverdue: boolean;
}

export interface Situation {
  readonly reviewsEach: number;
  /** The students who may review now, in random order, with their own submissions. Only these are handed out. */
  readonly reviewers: ReadonlyMap<string, string>;
  /** Who had a part in each submission. Withdrawn ones are missing. */
  readonly contributors: ReadonlyMap<string, ReadonlySet<string>>;
  readonly pairings: readonly Pairing[];
  readonly newId: () => string;
}

export type Change = Pairing & { readonly change: "add" | "move" | "remove" };

/** The changes in order. The caller can stop after any of them, and ask again later. */
export function* allocate(situation: Situation): Generator<Change> {
  const plan = new Plan(situation);
  yield* plan.removeObsolete();
  yield* plan.fill();
  yield* plan.balance();
  yield* plan.requestExtras();
}

const isDone = ({ state }: Pairing) => state === "submitted" || state === "hidden";

class Plan {
  readonly #situation: Situation;
  readonly #submissionIds: readonly string[];
  readonly #byReviewer: Map<string, Pairing[]>;
  /** How many reviews each submission has or can expect. */
  readonly #coverage: Map<string, number>;

  constructor(situation: Situation) {
    this.#situation = situation;
    this.#submissionIds = [...new Set(situation.reviewers.values())];
    this.#byReviewer = Map.groupBy(situation.pairings, ({ reviewerId }) => reviewerId);
    this.#coverage = new Map(this.#submissionIds.map((id) => [id, 0]));
    for (const pairing of situation.pairings) this.#count(pairing, 1);
  }

  /** A started review is only taken away if the work was withdrawn, or has become the reviewer's own. */
  *removeObsolete(): Generator<Change> {
    const { pairings, reviewers, reviewsEach } = this.#situation;
    for (const pairing of pairings.filter((each) => !isDone(each))) {
      const { reviewerId, submissionId, state, isOverdue } = pairing;
      // A missed review is part of a grade, so it stays even if its reviewer or its author leaves.
      const isStillOwed = isOverdue || (reviewers.has(reviewerId) && this.#coverage.has(submissionId));
      const isWanted = isStillOwed && this.#required(reviewerId).length <= reviewsEach;
      if (!this.#isImpartial(reviewerId, submissionId) || (state === "to_do" && !isWanted))
        yield this.#remove(pairing);
    }
  }

  /** Gives each reviewer the submissions with the fewest reviews. Students who have finished, or whose time is up, get no more. */
  *fill(): Generator<Change> {
    for (const [reviewerId, ownId] of this.#situation.reviewers)
      while (this.#required(reviewerId).length < this.#situation.reviewsEach && !this.#isOver(reviewerId)) {
        // Each reviewer's search starts after their own submission, which makes it rare that two students review each other.
        const at = this.#submissionIds.indexOf(ownId);
        const ring = [...this.#submissionIds.slice(at), ...this.#submissionIds.slice(0, at)];
        const submissionId = this.#neediestFirst(ring).find((id) => this.#canTake(reviewerId, id));
        if (submissionId === undefined) break;
        yield this.#add(reviewerId, submissionId, false);
      }
  }

  /** Moves reviews that no one has started to submissions with fewer. This is how late work gets its reviewers. */
  *balance(): Generator<Change> {
    for (let move = this.#nextMove(); move !== null; move = this.#nextMove()) {
      this.#remove(move.pairing);
      yield { ...this.#put({ ...move.pairing, submissionId: move.to }), change: "move" };
    }
  }

  /** If a submission would get no review at all, asks students who have finished. Each is asked once at most. */
  *requestExtras(): Generator<Change> {
    const { pairings, reviewers, reviewsEach } = this.#situation;
    const extras = pairings.filter(({ isExtra }) => isExtra);
    const asked = new Set(extras.flatMap(({ reviewerId, submissionId }) => [reviewerId, submissionId]));
    const helpers = new Set([...reviewers.keys()].filter((id) => this.#hasFinished(id) && !asked.has(id)));
    const uncovered = this.#submissionIds.filter((id) => this.#covered(id) === 0 && !asked.has(id));
    for (let turn = 0; turn < reviewsEach; turn++)
      for (const submissionId of uncovered) {
        const helper = helpers.values().find((id) => this.#canTake(id, submissionId));
        if (helper === undefined) continue;
        helpers.delete(helper);
        yield this.#add(helper, submissionId, true);
      }
  }

  #nextMove(): { readonly pairing: Pairing; readonly to: string } | null {
    const movable = [...this.#byReviewer.values()]
      .flat()
      .filter(({ state, isExtra, isOverdue }) => state === "to_do" && !isExtra && !isOverdue)
      .sort((one, other) => this.#covered(other.submissionId) - this.#covered(one.submissionId));
    for (const to of this.#neediestFirst(this.#submissionIds))
      for (const pairing of movable) {
        if (this.#covered(pairing.submissionId) <= this.#covered(to) + 1) break;
        if (this.#canTake(pairing.reviewerId, to)) return { pairing, to };
      }
    return null;
  }

  #neediestFirst(ids: readonly string[]): string[] {
    return ids.toSorted((one, other) => this.#covered(one) - this.#covered(other));
  }

  #covered(submissionId: string): number {
    return this.#coverage.get(submissionId) ?? 0;
  }

  #of(reviewerId: string): Pairing[] {
    return this.#byReviewer.get(reviewerId) ?? [];
  }

  #required(reviewerId: string): Pairing[] {
    return this.#of(reviewerId).filter(({ isExtra }) => !isExtra);
  }

  #hasFinished(reviewerId: string): boolean {
    const required = this.#required(reviewerId);
    return required.length > 0 && required.every(isDone);
  }

  /**
   * Whether all of the reviewer's required reviews are done or overdue. They get no more then, because a new review would restart
   * their deadline and undo the missed one.
   */
  #isOver(reviewerId: string): boolean {
    const required = this.#required(reviewerId);
    return required.length > 0 && required.every((each) => isDone(each) || each.isOverdue);
  }

  #isImpartial(reviewerId: string, submissionId: string): boolean {
    return this.#situation.contributors.get(submissionId)?.has(reviewerId) === false;
  }

  #canTake(reviewerId: string, submissionId: string): boolean {
    return (
      this.#isImpartial(reviewerId, submissionId) &&
      this.#of(reviewerId).every((each) => each.submissionId !== submissionId)
    );
  }

  #add(reviewerId: string, submissionId: string, isExtra: boolean): Change {
    const id = this.#situation.newId();
    return {
      ...this.#put({ id, reviewerId, submissionId, isExtra, state: "to_do", isOverdue: false }),
      change: "add",
    };
  }

  #put(pairing: Pairing): Pairing {
    this.#byReviewer.set(pairing.reviewerId, [...this.#of(pairing.reviewerId), pairing]);
    this.#count(pairing, 1);
    return pairing;
  }

  #remove(pairing: Pairing): Change {
    this.#byReviewer.set(
      pairing.reviewerId,
      this.#of(pairing.reviewerId).filter(({ id }) => id !== pairing.id),
    );
    this.#count(pairing, -1);
    return { ...pairing, change: "remove" };
  }

  #count({ reviewerId, submissionId, state, isOverdue }: Pairing, step: 1 | -1): void {
    const counts =
      state === "submitted" ||
      (state !== "hidden" && !isOverdue && this.#situation.reviewers.has(reviewerId));
    if (counts && this.#coverage.has(submissionId))
      this.#coverage.set(submissionId, this.#covered(submissionId) + step);
  }
}
