/** What a quiz asks: parts of slots. A slot is one item, or a random draw from the question bank. */
import { z } from "zod";
import { idField } from "#slices/courses/api.ts";
import { hasTwoDecimals } from "#slices/grading/api.ts";
import { ItemPool } from "#slices/question-bank/api.ts";

const partsMax = 30;
/** Items per attempt. Starting one writes a row for each, in one command. */
export const itemsMax = 200;

const Draw = z
  .strictObject({
    pool: ItemPool,
    count: z.int().min(1).max(itemsMax).meta({ description: "How many questions each attempt gets." }),
  })
  .meta({ id: "QuizDraw" });
export type Draw = z.output<typeof Draw>;

const slotFields = {
  itemId: idField("the question, or null for a draw").nullable().default(null),
  draw: Draw.nullable().default(null),
  points: z
    .number()
    .min(0)
    .max(1_000)
    .refine(hasTwoDecimals, "Use at most two decimals.")
    .default(1)
    .meta({ description: "The points for each question." }),
};

const partFields = {
  title: z.string().trim().max(200).default(""),
  instructions: z.string().max(5_000).default("").meta({ description: "In Markdown." }),
  shuffle: z.boolean().default(false).meta({ description: "Whether its questions come in random order." }),
};

export const QuizPartInput = z
  .strictObject({
    ...partFields,
    slots: z.array(z.strictObject(slotFields).meta({ id: "QuizSlotInput" })).max(itemsMax),
  })
  .meta({ id: "QuizPartInput" });
export type QuizPartInput = z.output<typeof QuizPartInput>;

export const partsField = z.array(QuizPartInput).max(partsMax);

export const QuizSlot = z.object({ slotId: z.string(), ...slotFields });
export type QuizSlot = z.output<typeof QuizSlot>;

export const QuizPart = z.object({ partId: z.string(), ...partFields, slots: z.array(QuizSlot) });
export type QuizPart = z.output<typeof QuizPart>;
