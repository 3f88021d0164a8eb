/** The rows of transcripts, and how one begins. */
import type { Kysely } from "kysely";
import type { Actor } from "#kernel/declare/actor.ts";
import type { JobType } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy } from "#slices/courses/api.ts";
import { transcriptionOffer } from "#slices/language-models/api.ts";
import { isRecording } from "../captions/captions.ts";
import type { MaterialsTable, MaterialsTables, TranscriptsTable } from "../tables.ts";
import type { Transcript } from "./schema.ts";

type Db = Kysely<MaterialsTables>;
type Asking = Step<MaterialsTables> & { readonly actor: Actor };

export type TranscribeInput = { materialId: string; transcriptId: string; allowsHosted: boolean };

/** The job, by name, so that callers don't need to load it. */
export const transcribeType: JobType<TranscribeInput> = { name: "materials.transcribeRecording" };

/** The transcript of the material's current file. */
export function transcriptOf(db: Db, material: MaterialsTable): Promise<TranscriptsTable | undefined> {
  return db
    .selectFrom("material_transcripts")
    .selectAll()
    .where("material_id", "=", material.id)
    .where("recording_sha256", "=", material.sha256)
    .executeTakeFirst();
}

export function shownTranscript(row: TranscriptsTable): Transcript {
  const { state, problem, language, terms, version } = row;
  const isComplete = state === "draft" || state === "published";
  return { state, problem, language, terms, version, cues: isComplete ? row.cues : [] };
}

export async function changeTranscript(tx: Db, row: TranscriptsTable, changes: Partial<TranscriptsTable>) {
  await tx
    .updateTable("material_transcripts")
    .set(changes)
    .where("material_id", "=", row.material_id)
    .execute();
  return { ...row, ...changes };
}

export async function dropTranscript(tx: Db, materialId: string): Promise<void> {
  await tx.deleteFrom("material_transcripts").where("material_id", "=", materialId).execute();
}

/** If these captions came from the transcript, it's a draft again. */
export async function markUnpublished(tx: Db, materialId: string, captionId: string): Promise<void> {
  await tx
    .updateTable("material_transcripts")
    .set({ state: "draft" })
    .where("material_id", "=", materialId)
    .where("caption_id", "=", captionId)
    .where("state", "=", "published")
    .execute();
}

/** Replaces an earlier transcript. One that failed continues where it stopped, so that nothing is paid for twice. */
export async function beginTranscript(
  { tx, actor, now, newId, enqueue }: Asking,
  material: MaterialsTable,
  { language, terms, allowsHosted }: { language: string; terms: string; allowsHosted: boolean },
): Promise<TranscriptsTable> {
  const earlier = await transcriptOf(tx, material);
  const wasInterrupted = earlier?.problem === "server" || earlier?.problem === "not_allowed";
  const kept = wasInterrupted && (language === "" || language === earlier.language) ? earlier : undefined;
  const row: TranscriptsTable = {
    material_id: material.id,
    id: newId(),
    recording_sha256: material.sha256,
    state: "running",
    problem: null,
    language: kept?.language ?? language,
    terms,
    cues: kept?.cues ?? [],
    done_ms: kept?.done_ms ?? 0,
    caption_id: earlier?.caption_id ?? null,
    created_by: changedBy(actor),
    version: (earlier?.version ?? 0) + 1,
    updated_by: changedBy(actor),
    updated_at: now,
  };
  await dropTranscript(tx, material.id);
  await tx.insertInto("material_transcripts").values(row).execute();
  const input = { materialId: material.id, transcriptId: row.id, allowsHosted };
  await enqueue(transcribeType, input, { courseId: material.course_id });
  return row;
}

/**
 * Starts transcribing a new recording automatically, but only on the school's own server. Voices can't be redacted, so a hosted
 * server only gets a recording when someone asks for that.
 */
export async function wantTranscript(step: Asking, material: MaterialsTable): Promise<void> {
  const { tx, actor } = step;
  if (!isRecording(material.media_type)) return;
  if ((await transcriptionOffer(tx, changedBy(actor))) === "school" && !(await transcriptOf(tx, material)))
    await beginTranscript(step, material, { language: "", terms: "", allowsHosted: false });
}
