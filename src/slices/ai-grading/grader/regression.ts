/**
 * Gaussian-process regression over the answers to one task (Rasmussen and Williams, 2006): similar answers differ from
 * their priors in similar ways. Each graded answer is swept out of the covariance matrix (Goodnight, 1979). The matrix
 * then has the weights and variances of all answers. None of this depends on the grades, so all criteria share it.
 */
import { present } from "#base/assert.ts";
import { type AnswerSpace, type Point, similarity } from "./answer-space.ts";
import type { Pause } from "./pace.ts";

/** How much instructors differ in strictness: with all answers, and with weak ones. */
const strictness = { overall: 0.3, weak: 1 };
/** How much the grades of equal answers differ. */
const noise = 0.15;

export interface Regression {
  /** Notes that an answer is graded. */
  observe(point: Point): Promise<void>;
  /** How much a grade for this answer would lower the variance of these (Cohn and others, 1996). */
  gain(point: Point, among: readonly Point[]): number;
  /** The expected share of full points, from the shares of the observed answers other than this one. */
  estimate(point: Point, shares: ReadonlyMap<Point, number>): number;
  /** How uncertain that is, compared with other answers. */
  variance(point: Point): number;
}

/** The model answer counts as an answer with full points. */
export async function startRegression({ points, reference }: AnswerSpace, pause: Pause): Promise<Regression> {
  const all = [...points, reference];
  const rows: Float64Array[] = [];
  for (const one of all) {
    rows.push(new Float64Array(all.map((other) => covariance(one, other))));
    await pause();
  }
  const cell = (one: Point, other: Point) => rows[one.at]?.[other.at] ?? 0;
  const observed = new Set<Point>();
  const regression: Regression = {
    async observe(point) {
      observed.add(point);
      await sweep(rows, point.at, pause);
    },
    gain: (point, among) =>
      among.reduce((sum, other) => sum + (cell(point, other) - (other === point ? noise : 0)) ** 2, 0) /
      cell(point, point),
    estimate(point, shares) {
      let shift = 0;
      for (const other of observed)
        if (other !== point) shift += cell(point, other) * ((shares.get(other) ?? 1) - other.prior);
      // Swept cells are the negative inverse, which gives the leave-one-out estimate (equation 5.12 in the book).
      return point.prior + (observed.has(point) ? -shift / cell(point, point) : shift);
    },
    variance: (point) => (observed.has(point) ? -1 / cell(point, point) : cell(point, point)),
  };
  if (reference.text !== "") await regression.observe(reference);
  return regression;
}

function covariance(one: Point, other: Point): number {
  const shared = strictness.overall + strictness.weak * (1 - one.prior) * (1 - other.prior);
  return shared + similarity(one, other) + (one === other ? noise : 0);
}

async function sweep(rows: readonly Float64Array[], at: number, pause: Pause): Promise<void> {
  const swept = present(rows[at], "a row for each answer");
  const pivot = swept[at] ?? 1;
  for (const [index, row] of rows.entries()) {
    if (row === swept) continue;
    const factor = (row[at] ?? 0) / pivot;
    subtract(row, swept, factor);
    row[at] = factor;
    if (index % 100 === 0) await pause();
  }
  swept.set(swept.map((value) => value / pivot));
  swept[at] = -1 / pivot;
}

function subtract(row: Float64Array, other: Float64Array, factor: number): void {
  for (let at = 0; at < row.length; at++) row[at] = (row[at] ?? 0) - factor * (other[at] ?? 0);
}
