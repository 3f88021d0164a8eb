import type { Kysely } from "kysely";
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { webVttOf } from "#engines/transcription/cues.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { changedBy, nextVersion, requireStorage, requireVersion, versionField } from "#slices/courses/api.ts";
import { materialUpdated } from "../events.ts";
import { captionFiles } from "../material/material-files.ts";
import { requireThere } from "../material/materials.ts";
import { storageRefusals } from "../material/storage.ts";
import { changesMaterial } from "../policy.ts";
import { captionsMax, materialIdField } from "../schema.ts";
import { type MaterialsTable, type MaterialsTables, operation } from "../tables.ts";
import { cueLengthMax, cuesMax, languageField, Transcript } from "./schema.ts";
import { changeTranscript, shownTranscript, transcriptOf } from "./transcripts.ts";

const Correction = z
  .strictObject({
    cue: z.int().min(0).max(cuesMax).meta({ description: "Its position in `cues`, from 0." }),
    text: z.string().max(cueLengthMax).meta({ description: "Empty to show no caption then." }),
  })
  .meta({ id: "TranscriptCorrection" });

/** Publishing replaces the captions in the same language. From then on, search and the tutor know what is said. */
export const saveTranscript = operation({
  name: "materials.saveTranscript",
  summary: "Corrects the draft captions of an audio or video file, and can publish them.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    version: versionField("the transcript"),
    corrections: z.array(Correction).max(cuesMax).default([]).meta({ description: "The cues to change." }),
    language: languageField.optional(),
    publish: z.boolean().default(false).meta({ description: "Whether students get the captions." }),
  }),
  output: Transcript,
  policy: changesMaterial,
  refusals: {
    ...storageRefusals,
    stale_version: "conflict",
    no_transcript: "failed_precondition",
    material_removed: "failed_precondition",
    too_many_captions: "failed_precondition",
  },
  async prepare({ input, found, read, services }) {
    const transcript = await read((db) => completeTranscript(db, found.row, input.version));
    const { cues } = transcript;
    for (const { cue, text } of input.corrections) {
      const before = cues[cue];
      if (before === undefined) throw invalidField("corrections", `There is no cue ${cue}.`);
      cues[cue] = { ...before, text: cleanLine(text) };
    }
    if (input.publish && cues.every(({ text }) => text === ""))
      throw invalidField("corrections", "All captions are empty. Discard the draft instead.");
    const file = input.publish
      ? await storeBytes(services, "system:materials", Buffer.from(webVttOf(cues)))
      : null;
    return { cues, file };
  },
  async handle(context) {
    const { tx, input, actor, now, newId, emit, facts } = context;
    const { row } = context.found;
    const transcript = await completeTranscript(tx, row, input.version);
    const language = input.language ?? transcript.language;
    const changes = { cues: facts.cues, language, ...nextVersion(transcript, changedBy(actor), now) };
    if (facts.file === null)
      return shownTranscript(await changeTranscript(tx, transcript, { ...changes, state: "draft" }));

    if (language === "") throw invalidField("language", "Enter the language as a code, such as en.");
    const others = await captionFiles.list(tx, { material_id: row.id });
    const replaced = others.filter((each) => each.language === language || each.id === transcript.caption_id);
    if (others.length - replaced.length >= captionsMax)
      throw new Refusal("too_many_captions", `A file can have captions in at most ${captionsMax} languages.`);
    await requireStorage(context, row.course_id, facts.file.bytes);
    await captionFiles.remove(context, replaced);
    const captionId = newId();
    await captionFiles.insert(context, {
      id: captionId,
      material_id: row.id,
      language,
      label: new Intl.DisplayNames(language, { type: "language" }).of(language) ?? language,
      file_name: `captions.${language}.vtt`,
      bytes: facts.file.bytes,
      sha256: facts.file.sha256,
      created_by: changedBy(actor),
      created_at: now,
    });
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    const published = { ...changes, state: "published", caption_id: captionId } as const;
    return shownTranscript(await changeTranscript(tx, transcript, published));
  },
});

async function completeTranscript(db: Kysely<MaterialsTables>, material: MaterialsTable, version: number) {
  requireThere(material);
  const transcript = await transcriptOf(db, material);
  if (transcript?.state !== "draft" && transcript?.state !== "published")
    throw new Refusal("no_transcript", "This recording has no draft captions.");
  await requireVersion(db, "the captions", transcript, version);
  return transcript;
}
