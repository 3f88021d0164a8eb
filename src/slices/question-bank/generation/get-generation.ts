import { z } from "zod";
import { jobAbout } from "#kernel/jobs/progress.ts";
import { imagesFor } from "../bank/images.ts";
import { operation } from "../tables.ts";
import { draftsOf } from "./generations.ts";
import { reviewsGeneration } from "./policy.ts";
import { generationIdField, ItemGeneration } from "./schema.ts";
import { writeDrafts } from "./write-drafts.ts";
import { flaws } from "./writing/checks.ts";

/** Drafts appear one by one while the job works. */
export const getGeneration = operation({
  name: "question-bank.getGeneration",
  summary: "Returns generated questions with their sources.",
  kind: "read",
  input: z.strictObject({ generationId: generationIdField }),
  output: ItemGeneration,
  policy: reviewsGeneration,
  async handle({ db, found: { row } }) {
    const drafts = (await draftsOf(db, row.id).selectAll().execute()).map((draft) => ({
      draftId: draft.id,
      state: draft.state,
      item: draft.item,
      source: draft.source,
      model: draft.model,
      itemId: draft.state === "accepted" ? draft.item_id : null,
    }));
    const { dropped } = row;
    return {
      generationId: row.id,
      courseId: row.course_id,
      title: row.title,
      materialIds: row.material_ids,
      topic: row.topic,
      wanted: row.wanted,
      drafts,
      images: await imagesFor(
        db,
        row.course_id,
        drafts.map(({ item }) => item),
      ),
      dropped: flaws.filter((flaw) => flaw in dropped).map((flaw) => ({ flaw, count: dropped[flaw] ?? 0 })),
      noModelReason: row.no_model_reason,
      job: row.job_id === null ? null : await jobAbout(db, [writeDrafts], row.id),
    };
  },
});
