/** What students see of an item, what they send, and what they get back. */

import { z } from "zod";
import { ItemType, responseFilesMax } from "./content.ts";
import { feedbackField } from "./feedback.ts";
import {
  GapKind,
  ImagePoint,
  ItemRegion,
  listOf,
  MathForm,
  significantFiguresField,
  typedLengthMax,
} from "./parts.ts";

export const essayLengthMax = 100_000;

const ShownOption = z.object({ id: z.string(), text: z.string() }).meta({ id: "ShownOption" });

const variables = z
  .array(z.string())
  .optional()
  .meta({ description: "The names that a mathematical answer is read with." });

export const ShownItem = z
  .object({
    type: ItemType,
    text: z.string(),
    options: z
      .array(ShownOption)
      .meta({ description: "For a hotspot, the labels of its regions, if it offers a list." }),
    prompts: z.array(ShownOption),
    gaps: z.array(
      z.object({
        id: z.string(),
        kind: GapKind,
        options: z.array(ShownOption),
        prompt: z.string().optional(),
        hint: z.string().optional(),
        form: MathForm.optional(),
        variables,
        significantFigures: significantFiguresField,
      }),
    ),
    form: MathForm.optional().meta({ description: "What a mathematical answer needs for full points." }),
    variables,
    unit: z.string().meta({ description: "The unit that is assumed if none is typed." }),
    needsUnit: z.boolean(),
    units: z
      .array(z.string())
      .optional()
      .meta({ description: "The listed units, unless knowing the unit is part of the question." }),
    significantFigures: significantFiguresField,
    image: z.object({ imageId: z.string(), alt: z.string() }).nullable(),
    template: z.string(),
    wordsMin: z.int(),
    wordsMax: z.int(),
    filesMax: z.int(),
    extensions: z.array(z.string()),
  })
  .meta({ id: "ShownItem", description: "A question without its key." });
export type ShownItem = z.output<typeof ShownItem>;

export const answerLanguageField = z
  .string()
  .regex(/^[a-z]{2,3}(?:-[A-Z]{2}|-\d{3})?$/, "Write it like de or es-MX.")
  .optional()
  .meta({ description: "The writer's language, which decides what 2,5 and 1.250 mean." });

const id = z.string().max(40);

export const ItemResponse = z
  .strictObject({
    optionIds: listOf(id).meta({ description: "The chosen options or region, or all options in order." }),
    text: z
      .string()
      .max(essayLengthMax)
      .default("")
      .meta({ description: "A short text, a number with its unit, or an essay." }),
    parts: listOf(z.strictObject({ id, value: z.string().max(typedLengthMax) })).meta({
      description: "For each prompt or gap, the id of an option or what was typed.",
    }),
    language: answerLanguageField,
    point: ImagePoint.optional(),
    fileIds: listOf(id, responseFilesMax),
  })
  .meta({ id: "ItemResponse" });
export type ItemResponse = z.output<typeof ItemResponse>;

const reading = z.string().optional().meta({
  description: "How typed mathematics or a quantity was read, in TeX. Empty if it wasn't understood.",
});

export const ItemScore = z
  .object({
    fraction: z
      .number()
      .nullable()
      .meta({ description: "The share of the points, from -1 to 1. Null if a person has to grade it." }),
    parts: z
      .array(
        z.object({
          id: z.string(),
          fraction: z.number(),
          feedback: feedbackField,
          reading,
          needsPerson: z.boolean().optional(),
        }),
      )
      .meta({ description: "For each chosen or ordered option, prompt or gap: 1 if it's correct." }),
    feedback: feedbackField.meta({
      description: "For this answer. The general feedback is in the solution.",
    }),
    reading,
  })
  .meta({ id: "ItemScore" });
export type ItemScore = z.output<typeof ItemScore>;

export const ItemSolution = z
  .object({
    response: ItemResponse,
    regions: z.array(ItemRegion).meta({ description: "The correct regions of a hotspot." }),
    feedback: z.string(),
  })
  .meta({ id: "ItemSolution", description: "A correct answer, or the model answer." });
export type ItemSolution = z.output<typeof ItemSolution>;
