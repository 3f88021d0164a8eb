/** Rubrics in the API and their limits, for every kind of work. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { hasTwoDecimals } from "#shared/grade-totals/points.ts";
import { idField } from "#slices/courses/api.ts";

export const criteriaMax = 30;
export const levelsMax = 10;
export const rubricTitleLengthMax = 200;
export const rubricTextLengthMax = 2_000;
const noteLengthMax = 2_000;

const rubricPointsField = z
  .number()
  .min(0)
  .max(10_000)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: "The points for this level, with at most two decimals." });

export const CriterionInput = z
  .strictObject({
    criterionId: idField(
      "the previous criterion that this one replaces, so that its grades are kept",
    ).optional(),
    title: lineField(rubricTitleLengthMax, "The criterion, such as Argument."),
    description: z.string().max(rubricTextLengthMax).default(""),
    levels: z
      .array(
        z.strictObject({
          levelId: idField("the previous level that this one replaces").optional(),
          title: lineField(rubricTitleLengthMax, "The name of the level."),
          description: z
            .string()
            .max(rubricTextLengthMax)
            .default("")
            .meta({ description: "What a submission of this level is like." }),
          points: rubricPointsField,
        }),
      )
      .min(1)
      .max(levelsMax),
  })
  .meta({ id: "RubricCriterionInput" });
export type CriterionInput = z.output<typeof CriterionInput>;

const RubricLevel = z
  .object({ levelId: z.string(), title: z.string(), description: z.string(), points: z.number() })
  .meta({ id: "RubricLevel" });
export const RubricCriterion = z
  .object({
    criterionId: z.string(),
    title: z.string(),
    description: z.string(),
    levels: z.array(RubricLevel),
  })
  .meta({ id: "RubricCriterion" });

export const ChosenLevelInput = z
  .strictObject({
    criterionId: idField("the criterion"),
    levelId: idField("its level"),
    note: z.string().max(noteLengthMax).default(""),
    points: rubricPointsField.optional().meta({
      description: "Points between the criterion's lowest and highest level, instead of this level's.",
    }),
  })
  .meta({ id: "ChosenLevelInput" });
