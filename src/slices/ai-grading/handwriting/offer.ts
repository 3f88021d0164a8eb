/** What an instructor learns before a model gets handwritten answers: where they go, and what each step costs. */
import { z } from "zod";
import type { Usage } from "#engines/language-models/port.ts";
import { jobOffer } from "#slices/language-models/api.ts";
import { triedMax } from "../steps/propose.ts";
import { awaitsReading, type Entry } from "../task/entries.ts";
import type { Db, Task } from "../task/task.ts";
import { handwritingTrial } from "./trial.ts";

const costField = z.number().meta({ description: "An estimate, in the school's currency." });

export const HandwritingOffer = z
  .object({
    hasWholePages: z
      .boolean()
      .meta({ description: "Whether the model gets whole pages instead of regions." }),
    unmatched: z
      .int()
      .meta({ description: "Papers without a student. Nothing is read until there are none." }),
    toRead: z.int().meta({ description: "How many answers the step `prepare` tries to read." }),
    model: z
      .object({
        host: z.string().nullable().meta({ description: "Null if the pictures stay in the school." }),
        currency: z.string(),
        costs: z.object({ prepare: costField, calibrate: costField, propose: costField }),
      })
      .meta({ id: "HandwritingModel" })
      .nullable()
      .meta({ description: "Null if you have no model that reads handwriting." }),
  })
  .meta({ id: "HandwritingOffer" });

/** The estimated tokens for one answer, including a reasoning model's thoughts. Grading takes three runs. */
const reading: Usage = { inputTokens: 2_500, outputTokens: 800 };
const grading: Usage = { inputTokens: 3 * 3_000, outputTokens: 3 * 2_000 };

/** Null unless the task's answers are handwritten. */
export async function handwritingOffer(
  db: Db,
  { owner: { handwriting }, row }: Task,
  entries: readonly Entry[],
  asking: { readonly personId: string; readonly now: number },
): Promise<z.output<typeof HandwritingOffer> | null> {
  if (handwriting === undefined) return null;
  const { hasWholePages, unmatched } = handwriting;
  const toRead = entries.filter(awaitsReading).length;
  const asked = {
    ...asking,
    courseId: row.course_id,
    ability: handwritingTrial.trial.ability,
  };
  const read = await jobOffer(db, { ...asked, usage: reading });
  if (!read?.seesImages) return { hasWholePages, unmatched, toRead, model: null };
  const each = (await jobOffer(db, { ...asked, usage: grading }))?.cost ?? 0;
  const costs = {
    prepare: read.cost * toRead,
    calibrate: each * Math.min(triedMax, entries.filter(({ isExample }) => isExample).length),
    propose:
      each * entries.filter(({ isClean, grade, proposal }) => isClean && !grade && !proposal?.grade).length,
  };
  return { hasWholePages, unmatched, toRead, model: { host: read.host, currency: read.currency, costs } };
}
