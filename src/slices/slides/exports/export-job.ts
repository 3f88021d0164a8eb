/** Renders a deck as it is when the job runs. */
import { z } from "zod";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import { FinalFailure, lanes } from "#kernel/declare/job.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { findDeck } from "../deck/decks.ts";
import { imagesOf } from "../images/images.ts";
import { renderInThread } from "../render/render-in-thread.ts";
import { type ImageRow, job } from "../tables.ts";
import { exportedSlides } from "./exported-slides.ts";
import { exportFields, exportHolder } from "./exports.ts";

const mediaTypes = {
  pdf: "application/pdf",
  pptx: "application/vnd.openxmlformats-officedocument.presentationml.presentation",
};

export const exportJob = job({
  name: "slides.renderDeck",
  title: "Export a deck",
  lane: lanes.documents,
  where: "anyNode",
  attemptsMax: 2,
  inputSchema: z.object({ exportId: z.string(), deckId: z.string(), ...exportFields }),
  async run({ input, read, services, now, signal, progress }) {
    const { deck, slides, warnings, rows } = await read(async (db) => {
      const deck = await findDeck(db, input.deckId);
      if (deck === undefined) throw new FinalFailure("The deck was deleted.");
      const chosen = await exportedSlides(db, deck, { isForStudents: input.format === "handout", now });
      return { ...chosen, deck, rows: await imagesOf(db, deck.id) };
    });
    if (slides.length === 0) throw new FinalFailure("The deck has no slides.");
    const images = new Map<string, ImageRow & { path: string; mediaType: string }>();
    for (const [id, row] of rows)
      images.set(id, {
        ...row,
        path: await services.blobs.localPath(row.sha256),
        mediaType: row.media_type.replace("apng", "png"),
      });
    const format = input.format === "pptx" ? "pptx" : "pdf";
    const rendered = await renderInThread(
      { format, title: deck.title, theme: deck.theme, slides, images, now, withAnswers: input.withAnswers },
      signal,
      (done) => progress((0.9 * done) / slides.length, `Slide ${done} of ${slides.length}`),
    );
    if (rendered.missing.length > 0)
      warnings.push(
        `The PDF can't show some characters, such as ${rendered.missing.slice(0, 10).join(" ")}. Use the PowerPoint file for those.`,
      );
    const { sha256, bytes } = await storeBytes(services, "system:decks", rendered.bytes);
    const fileName = cleanFileName(`${deck.title.replace(/[/\\]/g, "-")}.${format}`);
    return { file: { fileName, mediaType: mediaTypes[format], sha256, bytes }, warnings };
  },
  async finish({ tx, blobs, input: { exportId }, result: { file, warnings } }) {
    const { numUpdatedRows } = await tx
      .updateTable("slide_exports")
      .set({ file, warnings })
      .where("id", "=", exportId)
      .executeTakeFirstOrThrow();
    if (numUpdatedRows > 0n) await blobs.hold(file, exportHolder(exportId));
  },
});
