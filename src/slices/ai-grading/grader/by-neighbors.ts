/** Grading without a chat model: people grade the most informative answers, and similar answers get similar grades. */
import { type AnswerSpace, type Point, similarity } from "./answer-space.ts";
import { isNearMiss, nearest, saysTheSame } from "./groups.ts";
import { type Pause, pacer } from "./pace.ts";
import { type Regression, startRegression } from "./regression.ts";
import {
  type Criterion,
  type Grade,
  type Grades,
  gradeOf,
  gradesNeeded,
  levelIn,
  type Proposal,
  pointsFor,
  withheld,
} from "./task.ts";

/** The most graded answers that the regression learns from. Each one costs a pass over all pairs of answers. */
const observedMax = 200;
const neighborsShown = 3;
/** Below this, no graded answer can serve as a reason. */
const similarityMin = 0.3;
/** From this similarity on, one graded answer is reason enough for a proposal, however hard the others are to predict. */
const paraphraseMin = 0.55;
/** The expected error, as a share of full points, above which a person should look. */
const errorMax = 0.25;
/** Regression pulls toward the middle, but people like to give all or nothing. */
const stretch = 1.15;

/** The ids of the answers whose grades would say the most about the others. Repeats of an answer come last. */
export async function gradeFirst(
  space: AnswerSpace,
  gradedIds: Iterable<string>,
  count: number,
): Promise<string[]> {
  const pause = pacer(space.signal);
  const ids = new Set(gradedIds);
  const graded = space.points.filter(({ id }) => ids.has(id));
  const regression = await regressionOn(space, graded, pause);
  let open = space.points.filter(({ id }) => !ids.has(id));
  const repeats = new Set<Point>();
  const chosen: Point[] = [];
  while (chosen.length < count && open.length > 0) {
    const latest = chosen.length === 0 ? graded : chosen.slice(-1);
    const gains: { point: Point; gain: number }[] = [];
    for (const point of open) {
      if (nearest(point, latest, neighborsShown).some((each) => saysTheSame(each, point))) repeats.add(point);
      gains.push({ point, gain: repeats.has(point) ? 0 : regression.gain(point, open) });
      await pause();
    }
    const { point } = gains.reduce((best, each) => (each.gain > best.gain ? each : best));
    await regression.observe(point);
    chosen.push(point);
    open = open.filter((each) => each !== point);
  }
  return chosen.map(({ id }) => id);
}

/**
 * A proposal for every answer, or none at all before `gradesNeeded`. That of a graded answer is made without its own
 * grade, so the two can be compared.
 */
export async function proposeByNeighbors(space: AnswerSpace, grades: Grades): Promise<Map<string, Proposal>> {
  const count =
    gradedPoints(space, grades).size + [...space.setAside.keys()].filter((id) => grades.has(id)).length;
  return count < gradesNeeded ? new Map() : estimateGrades(space, grades);
}

/** The same from any number of grades, so that the evaluation can show why we wait. */
export async function estimateGrades(space: AnswerSpace, grades: Grades): Promise<Map<string, Proposal>> {
  const pause = pacer(space.signal);
  const { criteria, pointsMax } = space.task;
  const graded = gradedPoints(space, grades);
  const regression = await regressionOn(space, [...graded.keys()], pause);
  const sharesBy = (shareOf: (grade: Grade) => number) =>
    new Map([...graded].map(([point, grade]) => [point, shareOf(grade)]));
  const totals = sharesBy(({ points }) => points / (pointsMax || 1));
  const scales = criteria.map(scaleOf).map((scale) => ({ ...scale, shares: sharesBy(scale.shareOf) }));
  let misses = 0;
  for (const [point, share] of totals) {
    misses += (share - regression.estimate(point, totals)) ** 2 / regression.variance(point) / totals.size;
    await pause();
  }
  const proposals = new Map([...space.setAside].map(([id, screened]) => [id, withheld(screened)]));
  for (const point of space.points) {
    const neighbors = nearest(point, [...graded.keys()], neighborsShown);
    const shareIn = (shares: ReadonlyMap<Point, number>) =>
      stretched(regression.estimate(point, shares), shares, point);
    const [closest] = neighbors;
    // The same text gets the same grade, unless people have given it different ones.
    const twins = neighbors.flatMap((each) => (each.text === point.text && graded.get(each)) || []);
    const settled = new Set(twins.map(({ points }) => points)).size === 1 ? twins[0] : undefined;
    const isSure =
      closest !== undefined &&
      similarity(point, closest) >= similarityMin &&
      !isNearMiss(point, closest) &&
      !(point.decisive !== space.reference.decisive && isNearMiss(point, space.reference)) &&
      Math.abs(shareIn(totals) - (totals.get(closest) ?? 0)) <= errorMax &&
      (similarity(point, closest) >= paraphraseMin ||
        Math.sqrt(misses * regression.variance(point)) <= errorMax);
    const levels = scales.map(({ criterionId, levelAt, shares }) => ({
      criterionId,
      level: levelAt(shareIn(shares)),
    }));
    const estimated =
      levels.length > 0 ? gradeOf(levels) : { points: pointsFor(shareIn(totals), pointsMax), levels: [] };
    proposals.set(point.id, {
      ...(settled || isSure ? withheld(point) : withheld(point, "low_confidence")),
      grade: settled ?? estimated,
      neighbors: neighbors.map((each) => ({
        id: each.id,
        similarity: Math.max(0, Math.round(100 * similarity(point, each)) / 100),
        points: graded.get(each)?.points ?? 0,
      })),
    });
    await pause();
  }
  return proposals;
}

/** With a rubric, a grade only counts if it has a level for every criterion. */
function gradedPoints({ points, task }: AnswerSpace, grades: Grades): Map<Point, Grade> {
  return new Map(
    points.flatMap((point) => {
      const grade = grades.get(point.id);
      return grade && task.criteria.every((criterion) => levelIn(grade, criterion))
        ? [[point, grade] as const]
        : [];
    }),
  );
}

async function regressionOn(space: AnswerSpace, graded: readonly Point[], pause: Pause): Promise<Regression> {
  const regression = await startRegression(space, pause);
  const left = [...graded];
  // The least predictable first, so that one large graded group doesn't crowd out the rest.
  for (let count = 0; count < observedMax; count++) {
    const next = left.sort((a, b) => regression.variance(a) - regression.variance(b)).pop();
    if (next === undefined) break;
    await regression.observe(next);
  }
  return regression;
}

/** Moves an estimate away from the middle of the grades that other answers got, by the factor `stretch`. */
function stretched(estimate: number, shares: ReadonlyMap<Point, number>, own: Point): number {
  const others = [...shares].flatMap(([point, share]) => (point === own ? [] : [share]));
  const middle = others.length === 0 ? estimate : (Math.min(...others) + Math.max(...others)) / 2;
  return Math.max(0, Math.min(1, middle + stretch * (estimate - middle)));
}

/** A criterion from 0 for its lowest level to 1 for its highest. */
function scaleOf(criterion: Criterion) {
  const { criterionId, levels } = criterion;
  const lowest = Math.min(...levels.map(({ points }) => points));
  const range = Math.max(...levels.map(({ points }) => points)) - lowest || 1;
  const off = (points: number, share: number) => Math.abs((points - lowest) / range - share);
  return {
    criterionId,
    shareOf: (grade: Grade) => ((levelIn(grade, criterion)?.points ?? lowest) - lowest) / range,
    levelAt: (share: number) =>
      levels.reduce((best, each) => (off(each.points, share) < off(best.points, share) ? each : best)),
  };
}
