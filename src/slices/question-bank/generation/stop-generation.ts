import { z } from "zod";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { operation } from "../tables.ts";
import { countDrafts, updateGeneration } from "./generations.ts";
import { reviewsGeneration } from "./policy.ts";
import { generationIdField } from "./schema.ts";

/** Does nothing if the job is done. */
export const stopGeneration = operation({
  name: "question-bank.stopGeneration",
  summary: "Stops generating questions, and keeps the drafts so far.",
  kind: "command",
  input: z.strictObject({ generationId: generationIdField }),
  output: z.object({}),
  policy: reviewsGeneration,
  async handle({ tx, now, found: { row } }) {
    if (row.job_id === null) return {};
    await withdrawJob(tx, row.job_id, now);
    await updateGeneration({ tx, now }, row.id, { job_id: null, wanted: await countDrafts(tx, row.id) });
    return {};
  },
});
