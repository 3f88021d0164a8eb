/** The levels of a grade as people read them, with their titles and points. */
import { z } from "zod";
import { fromHundredths } from "./points.ts";
import type { Choice, Criterion } from "./rubric.ts";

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
