/** Certainty-based marking: the share of the points for each level of certainty. Pages show what the server counts. */

/** Gardner-Medwin, "Confidence assessment in the teaching of basic science" (1995), scaled so that the best is 1. */
export const stakes = {
  1: { correct: 1 / 3, wrong: 0 },
  2: { correct: 2 / 3, wrong: -2 / 3 },
  3: { correct: 1, wrong: -2 },
} as const;
