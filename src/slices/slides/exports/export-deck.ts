import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { imagesMax } from "../images/images.ts";
import { deckIdField, exportsDeck } from "../policy.ts";
import { operation } from "../tables.ts";
import { exportJob } from "./export-job.ts";
import { exportedSlides } from "./exported-slides.ts";
import { dropExports, exportFields } from "./exports.ts";

const exportsMax = 4;

/** Follow it with `getDeckExport`. Only a deck's latest exports are kept. */
export const exportDeck = operation({
  name: "slides.exportDeck",
  summary: "Makes a PowerPoint or PDF file of a deck in the background.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField, ...exportFields }),
  output: z.object({ exportId: z.string() }),
  policy: exportsDeck,
  refusals: { no_slides: "failed_precondition" },
  async prepare({ input, found, read, now }) {
    const { slides, warnings } = await read((db) =>
      exportedSlides(db, found.row, { isForStudents: input.format === "handout", now }),
    );
    // A PowerPoint file has a copy of the image for each slide, and is built in memory.
    if (input.format === "pptx" && slides.filter(({ figure }) => figure).length > imagesMax)
      throw new Refusal("too_large", `A PowerPoint file can have up to ${imagesMax} slides with images.`);
    if (slides.length === 0)
      throw new Refusal("no_slides", ["There are no slides to export.", ...warnings].join(" "));
  },
  async handle(context) {
    const { input, tx, newId, enqueue } = context;
    const { row, courseId } = context.found;
    await dropExports(context, row.id, { keep: exportsMax - 1 });
    const exportId = newId();
    const jobId = await enqueue(exportJob, { ...input, exportId }, { courseId });
    await tx
      .insertInto("slide_exports")
      .values({
        id: exportId,
        course_id: courseId,
        deck_id: row.id,
        job_id: jobId,
        file: null,
        warnings: [],
      })
      .execute();
    return { exportId };
  },
});
