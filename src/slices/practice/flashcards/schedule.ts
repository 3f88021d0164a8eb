/** When a flashcard is due, by FSRS (Ye, Su and Cao, KDD 2022). Only reviews are stored, so the library can change. */
import { CardRating } from "../schema.ts";
import type { CardReview } from "../stored-values.ts";

/** When a card with these reviews is due after each rating that it can get `now`, in milliseconds UTC. */
export type Scheduler = (reviews: readonly CardReview[], now: number) => Record<CardRating, number>;

/** A course lasts months, and a card that vanished for years would be of no use in its exam. */
const intervalDaysMax = 180;

let loading: Promise<Scheduler> | undefined;

/** Loads the library when it's first needed. */
export function loadScheduler(): Promise<Scheduler> {
  loading ??= createScheduler();
  return loading;
}

async function createScheduler(): Promise<Scheduler> {
  const { DefaultScheduler, Rating } = await import("ts-fsrs");
  // We use FSRS-6, because FSRS-7 wouldn't show a new card again for 54 days once it was rated easy.
  // The page repeats a forgotten card in the same session, so there are no steps of minutes.
  const fsrs = await DefaultScheduler({
    version: "FSRS-6",
    enableShortTerm: false,
    enableFuzz: false,
    maximumInterval: intervalDaysMax,
  });
  const grades = { again: Rating.Again, hard: Rating.Hard, good: Rating.Good, easy: Rating.Easy } as const;
  return (reviews, now) => {
    let card = fsrs.newCard({ now: new Date(reviews[0]?.at ?? now) });
    const after = ({ at, rating }: CardReview) =>
      fsrs.review({ card, grade: grades[rating], now: new Date(at) }).card;
    for (const review of reviews) card = after(review);
    const dates = CardRating.options.map((rating) => [rating, after({ at: now, rating }).dueAt.getTime()]);
    return Object.fromEntries(dates) as Record<CardRating, number>;
  };
}
