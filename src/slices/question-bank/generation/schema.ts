/** The nouns and limits of generated questions. */
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { jobField } from "#kernel/jobs/progress.ts";
import { idField } from "#slices/courses/api.ts";
import { noModelReasonField } from "#slices/language-models/api.ts";
import { ItemImage, NewItem } from "../schema.ts";
import { flaws } from "./writing/checks.ts";

export const countMax = 50;
/** In one generation, with replacements. */
export const draftsMax = 100;
/** In one course. */
export const generationsMax = 200;
export const runningMax = 3;
export const generationRetentionMs = 90 * 24 * 3_600_000;

export const generationIdField = idField("the set of drafts");

export const DraftState = z.enum(["waiting", "accepted", "rejected"]).meta({ id: "ItemDraftState" });
export type DraftState = z.output<typeof DraftState>;

const DraftPassage = z
  .object({
    title: z.string().meta({ description: "The title of the material." }),
    heading: z.string(),
    place: z.string().meta({ description: "Such as page=3. Can be empty." }),
    path: pathField,
    markdown: z.string().meta({ description: "The passage, as it was when the question was written." }),
  })
  .meta({ id: "ItemDraftPassage" });

export const DraftSource = z
  .object({
    ...DraftPassage.shape,
    quote: z.string().meta({ description: "The words that support the key." }),
    others: z
      .array(DraftPassage)
      .optional()
      .meta({ description: "Other passages that an AI assistant has named." }),
  })
  .meta({ id: "ItemDraftSource" });
export type DraftSource = z.output<typeof DraftSource>;

export const ItemDraft = z
  .object({
    draftId: z.string(),
    state: DraftState,
    item: NewItem,
    source: DraftSource,
    model: z
      .string()
      .nullable()
      .meta({ description: "The chat model that wrote it. Null if it was made from the text." }),
    itemId: z.string().nullable().meta({ description: "Its id in the question bank, once it's accepted." }),
  })
  .meta({ id: "ItemDraft" });

export const ItemGeneration = z
  .object({
    generationId: z.string(),
    courseId: z.string(),
    title: z.string(),
    materialIds: z.array(z.string()),
    topic: z.string(),
    wanted: z.int().meta({ description: "How many drafts were asked for, with replacements." }),
    drafts: z.array(ItemDraft),
    images: z.array(ItemImage),
    dropped: z
      .array(z.object({ flaw: z.enum(flaws).meta({ id: "ItemDraftFlaw" }), count: z.int() }))
      .meta({ description: "The chat model's questions that failed a check." }),
    noModelReason: noModelReasonField.nullable(),
    job: jobField,
  })
  .meta({ id: "ItemGeneration" });
