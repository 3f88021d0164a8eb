/** Rubrics and chosen levels as people read them, with their titles and points. */
import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { fromHundredths, toHundredths } from "#shared/grade-totals/points.ts";
import { bestOf, type Choice, type Criterion, pointsOfChoices } from "./rubric.ts";

/** A level as it was when it was chosen. */
export const ChosenLevel = z
  .object({
    criterionId: z.string(),
    criterion: z.string().meta({ description: "The title of the criterion." }),
    levelId: z.string(),
    level: z.string().meta({ description: "The title of the level." }),
    description: z.string(),
    points: z.number(),
    pointsMax: z.number().meta({ description: "The points for the best level of the criterion." }),
    note: z.string(),
    isBetweenLevels: z.boolean().optional().meta({ description: "True if `points` aren't the level's own." }),
  })
  .meta({ id: "ChosenLevel" });
export type ChosenLevel = z.output<typeof ChosenLevel>;

/** The chosen levels with their titles and points. */
export function chosenLevels(criteria: readonly Criterion[], chosen: readonly Choice[]): ChosenLevel[] {
  const choices = new Map(chosen.map((choice) => [choice.criterionId, choice]));
  return criteria.flatMap(({ criterionId, title, levels }) => {
    const choice = choices.get(criterionId);
    const level = levels.find(({ levelId }) => levelId === choice?.levelId);
    if (choice === undefined || level === undefined) return [];
    return {
      criterionId,
      criterion: title,
      levelId: level.levelId,
      level: level.title,
      description: level.description,
      points: choice.points ?? fromHundredths(level.hundredths),
      ...(choice.points !== undefined && { isBetweenLevels: true }),
      pointsMax: fromHundredths(Math.max(...levels.map(({ hundredths }) => hundredths))),
      note: choice.note,
    };
  });
}
/** Criteria for the API, with points. */
export function shownCriteria(criteria: readonly Criterion[]) {
  return criteria.map(({ levels, ...criterion }) => ({
    ...criterion,
    levels: levels.map(({ hundredths, ...level }) => ({ ...level, points: fromHundredths(hundredths) })),
  }));
}
type ShownCriteria = Readonly<ReturnType<typeof shownCriteria>>;

/** The share of the rubric's points, and the levels as they are now. Refuses unknown, missing and duplicate choices. */
export function gradeByRubric(
  rubric: ShownCriteria,
  choices: readonly Choice[],
): { readonly share: number; readonly chosen: ChosenLevel[] } {
  const criteria = rubric.map((criterion) => ({
    ...criterion,
    levels: criterion.levels.map((level) => ({ ...level, hundredths: toHundredths(level.points) })),
  }));
  return {
    share: pointsOfChoices(criteria, choices) / (bestOf(criteria) || 1),
    chosen: chosenLevels(criteria, choices),
  };
}

/**
 * An answer's hundredths before deductions, from points or from levels. Null if the grader gave neither. A rubric is scaled to its
 * question's points, so it stays as it is when those change.
 */
export function startOfAnswer(
  { points, levels }: { readonly points: number | null; readonly levels: readonly Choice[] },
  rubric: ShownCriteria,
  hundredthsMax: number,
): { readonly start: number | null; readonly chosen_levels: ChosenLevel[] | null } {
  if (levels.length > 0) {
    if (points !== null) throw invalidField("points", "Give either points or levels of the rubric.");
    const { share, chosen } = gradeByRubric(rubric, levels);
    return { start: Math.round(share * hundredthsMax), chosen_levels: chosen };
  }
  if (toHundredths(points ?? 0) > hundredthsMax)
    throw invalidField("points", `Enter ${fromHundredths(hundredthsMax)} or less.`);
  return { start: points === null ? null : toHundredths(points), chosen_levels: null };
}

/** A rubric in the points that its question has. Only sums are rounded, like the grade itself. */
export function scaledCriteria(criteria: ShownCriteria, hundredthsMax: number) {
  const best = criteria.reduce((sum, { levels }) => sum + Math.max(...levels.map(({ points }) => points)), 0);
  const factor = fromHundredths(hundredthsMax) / (best || 1);
  return criteria.map((criterion) => ({
    ...criterion,
    levels: criterion.levels.map((level) => ({ ...level, points: level.points * factor })),
  }));
}
