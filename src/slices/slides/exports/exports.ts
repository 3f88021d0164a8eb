/** The files that are made of a deck. */
import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { idField } from "#slices/courses/api.ts";
import type { SlidesTables } from "../tables.ts";

export const exportIdField = idField("the export");
export const exportFields = {
  format: z.enum(["pptx", "pdf", "handout"]).meta({
    description:
      "Only `pptx` has notes and sources. A handout is a PDF without quotes from materials that students can't open.",
  }),
  withAnswers: z
    .boolean()
    .default(true)
    .meta({ description: "Whether each quiz slide is followed by its answer." }),
};

export const exportHolder = (exportId: string) => `decks:${exportId}`;

/** Deletes all but the newest exports of a deck. */
export async function dropExports(
  { tx, blobs, now }: Step<SlidesTables>,
  deckId: string,
  { keep }: { readonly keep: number },
): Promise<void> {
  const rows = await tx
    .selectFrom("slide_exports")
    .selectAll()
    .where("deck_id", "=", deckId)
    .orderBy("id", "desc")
    .execute();
  for (const row of rows.slice(keep)) {
    const { file } = row;
    if (file === null) await withdrawJob(tx, row.job_id, now);
    else await blobs.release(file.sha256, exportHolder(row.id));
    await tx.deleteFrom("slide_exports").where("id", "=", row.id).execute();
  }
}
