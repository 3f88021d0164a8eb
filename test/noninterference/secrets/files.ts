/** Secrets in files. Reading those starts other processes, so only some pairs have them. */

import { samplePdf } from "#engines/documents/sample-pdfs.ts";
import { rosterOf, schoolRows } from "#slices/rosters/fixtures.ts";
import { secret, staff } from "../secret.ts";

export const fileSecrets = [
  secret("an import of questions", staff, ({ teacher, maybe, text }) =>
    maybe(async () =>
      teacher.does("question-bank.uploadItemImport", {
        uploadId: await teacher.uploads(`${text()}.{T}`, "a.gift"),
      }),
    ),
  ),
  secret("the slides of a class that hasn't begun", staff, async ({ teacher, either, later }) => {
    const { classId } = await teacher.does("live-classes.createClass", {
      title: "Soon",
      startsAt: later,
      endsAt: later + 3_600_000,
    });
    await teacher.does("live-classes.uploadClassFile", {
      classId,
      uploadId: await teacher.uploads(samplePdf(either(1, 2)), "a.pdf"),
    });
  }),
  secret("the text of a draft's page", staff, async ({ teacher, text }) => {
    const { materialId } = await teacher.does("materials.courseMaterialUpload", {
      title: "Next week",
      uploadId: await teacher.uploads(samplePdf(1), "a.pdf"),
    });
    const page = { materialId, page: 1, revision: 1, version: 0 };
    await teacher.does("materials.savePdfText", { ...page, markdown: text() });
  }),
  secret("the captions of a draft", staff, async ({ teacher, text }) => {
    const uploadId = await teacher.uploads("RIFF\x24\0\0\0WAVEfmt ".padEnd(44, "\0"), "talk.wav");
    const { materialId } = await teacher.does("materials.courseMaterialUpload", {
      title: "Talk",
      published: false,
      uploadId,
    });
    const captions = await teacher.uploads(`WEBVTT\n\n00:00.000 --> 00:01.000\n${text()}\n`, "talk.vtt");
    await teacher.does("materials.addCaptions", {
      materialId,
      language: "en",
      label: "English",
      uploadId: captions,
    });
  }),
  secret("an exported deck", staff, ({ teacher, maybe, text }) =>
    maybe(async () => {
      const { deckId } = await teacher.does("slides.createDeck", { title: text() });
      await teacher.does("slides.writeSlides", { deckId, version: 1 });
      await teacher.does("slides.addSlide", { deckId, slide: { title: text(), cover: {} } });
      await teacher.does("slides.exportDeck", { deckId, format: "pptx" });
    }),
  ),
  secret("a roster from another system", ["admin"], ({ admin, maybe }) =>
    maybe(async () =>
      admin.does("rosters.uploadOneRoster", {
        uploadId: await admin.uploads(await rosterOf(schoolRows(["bo"])), "roster.zip"),
      }),
    ),
  ),
];
