/**
 * Rubrics: criteria with levels that give points. The grade depends only on what the grader chose, so we can tell how a
 * changed rubric affects each grade before we change anything.
 */
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { fromHundredths, toHundredths } from "#shared/grade-totals/points.ts";
import { type DeductedPoints, deduct } from "./deductions/deducted.ts";

export const Level = z.object({
  levelId: z.string(),
  title: z.string(),
  description: z.string(),
  hundredths: z.number(),
});
export type Level = z.output<typeof Level>;

export const Criterion = z.object({
  criterionId: z.string(),
  title: z.string(),
  description: z.string(),
  levels: z.array(Level).readonly(),
});
export type Criterion = z.output<typeof Criterion>;

/** The level that a grader chose for a criterion, with a comment. `points` lie between levels, and replace the level's. */
export const Choice = z.object({
  criterionId: z.string(),
  levelId: z.string(),
  note: z.string(),
  points: z.number().optional(),
});
export type Choice = z.output<typeof Choice>;

/** What a changed rubric does to a grade. */
export type Move =
  | ({ readonly outcome: "stays" | "moves" } & DeductedPoints)
  /** A chosen level is gone, points are outside the levels, or a criterion is new, so someone has to grade again. */
  | { readonly outcome: "regrade"; readonly hundredths: null };

/** The maximum points of these criteria. */
export function bestOf(criteria: readonly Criterion[]): number {
  return criteria.reduce((sum, { levels }) => sum + Math.max(...levels.map((level) => level.hundredths)), 0);
}

/** Refuses duplicates in a rubric, and best levels that don't add up to the assignment's points. */
export function requireSound(criteria: readonly Criterion[], hundredthsMax: number): void {
  refuseTwice(criteria, "criteria", ({ title }) => `There is already a criterion named “${title}”.`);
  criteria.forEach(({ levels }, at) => {
    const field = `criteria.${at}.levels`;
    refuseTwice(levels, field, ({ title }) => `There is already a level of this criterion named “${title}”.`);
    refuseTwice(levels, field, ({ hundredths }) => {
      const points = fromHundredths(hundredths);
      return `There is already a level of this criterion with the same points (${points}).`;
    });
  });
  const best = bestOf(criteria);
  if (criteria.length > 0 && best !== hundredthsMax)
    throw new Refusal(
      "rubric_sum",
      `The best levels add up to ${fromHundredths(best)} points, but the assignment has ${fromHundredths(hundredthsMax)}. Change a level, or set the assignment's points to the rubric's total.`,
      { kind: "failed_precondition" },
    );
}

/** Refuses two items that would get the same `refusal`. */
function refuseTwice<Each>(list: readonly Each[], field: string, refusal: (each: Each) => string): void {
  const seen = new Set<string>();
  list.forEach((each, at) => {
    const key = refusal(each).normalize("NFC").toLowerCase();
    if (seen.has(key)) throw invalidField(`${field}.${at}`, refusal(each));
    seen.add(key);
  });
}

/** The points for these choices. Refuses unknown, missing and duplicate choices. */
export function pointsOfChoices(criteria: readonly Criterion[], choices: readonly Choice[]): number {
  const byCriterion = new Map<string, Choice>();
  choices.forEach((choice, at) => {
    const criterion = criteria.find(({ criterionId }) => criterionId === choice.criterionId);
    if (criterion === undefined)
      throw invalidField(`levels.${at}.criterionId`, "The rubric doesn't have this criterion.");
    if (byCriterion.has(choice.criterionId))
      throw invalidField(
        `levels.${at}.criterionId`,
        `You selected two levels for “${criterion.title}”. Select one.`,
      );
    if (!criterion.levels.some(({ levelId }) => levelId === choice.levelId))
      throw invalidField(`levels.${at}.levelId`, `“${criterion.title}” doesn't have this level.`);
    if (hundredthsOf(criterion, choice) === null) {
      const [lowest, highest] = rangeOf(criterion).map(fromHundredths);
      throw invalidField(
        `levels.${at}.points`,
        `Enter ${lowest} to ${highest} points for “${criterion.title}”.`,
      );
    }
    byCriterion.set(choice.criterionId, choice);
  });
  const open = criteria.filter(({ criterionId }) => !byCriterion.has(criterionId));
  if (open.length > 0)
    throw invalidField("levels", `Select a level for ${open.map(({ title }) => `“${title}”`).join(", ")}.`);
  return sumOf(criteria, byCriterion) ?? 0;
}

/** What happens to a grade that was given with `choices` under other criteria. It keeps its deductions. */
export function moveGrade(
  criteria: readonly Criterion[],
  grade: { readonly choices: readonly Choice[] } & DeductedPoints,
): Move {
  const sum = sumOf(criteria, new Map(grade.choices.map((choice) => [choice.criterionId, choice])));
  if (sum === null) return { outcome: "regrade", hundredths: null };
  const moved = deduct(sum, grade.deductions?.applied ?? []);
  return { outcome: moved.hundredths === grade.hundredths ? "stays" : "moves", ...moved };
}

function rangeOf({ levels }: Criterion): readonly [lowest: number, highest: number] {
  const all = levels.map(({ hundredths }) => hundredths);
  return [Math.min(...all), Math.max(...all)];
}

/** What a choice is worth. Null if the criterion doesn't have its level, or its points are outside the levels. */
function hundredthsOf(criterion: Criterion, choice: Choice | undefined): number | null {
  const level = criterion.levels.find(({ levelId }) => levelId === choice?.levelId);
  if (level === undefined) return null;
  const hundredths = choice?.points === undefined ? level.hundredths : toHundredths(choice.points);
  const [lowest, highest] = rangeOf(criterion);
  return hundredths < lowest || hundredths > highest ? null : hundredths;
}

/** The sum of the choices, or null if a criterion has none that still fits. */
function sumOf(criteria: readonly Criterion[], chosen: ReadonlyMap<string, Choice>): number | null {
  if (criteria.length === 0) return null;
  let sum = 0;
  for (const criterion of criteria) {
    const hundredths = hundredthsOf(criterion, chosen.get(criterion.criterionId));
    if (hundredths === null) return null;
    sum += hundredths;
  }
  return sum;
}
