/** Transcribes a recording part by part. Each part is saved, so an interruption loses at most two minutes of it. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { cutSound } from "#engines/transcription/cut.ts";
import type { Cue, Cut, Heard } from "#engines/transcription/port.ts";
import { transcriberForJob } from "#slices/language-models/api.ts";
import { materialTranscribed } from "../events.ts";
import { job, type MaterialsTables } from "../tables.ts";
import { courseTerms } from "./course-terms.ts";
import { cuesMax, recordingMsMax, type TranscriptProblem } from "./schema.ts";
import { changeTranscript, type TranscribeInput, transcribeType, transcriptOf } from "./transcripts.ts";

type Part = { cues: Cue[]; doneMs: number; language: string };

/** If a whole recording's transcript has fewer letters than this, the model has made them up, typically "Thank you." */
const lettersMin = 25;

export const transcribeRecording = job<TranscribeInput, { problem: TranscriptProblem | null }, Part>({
  name: transcribeType.name,
  title: "Transcribe a recording",
  lane: { name: "transcription", runningMax: 1, quietMsMax: 40 * minuteMs, waitsWhileClosed: true },
  where: "anyNode",
  inputSchema: z.object({ materialId: z.string(), transcriptId: z.string(), allowsHosted: z.boolean() }),
  async run(run) {
    const { input, read, services, signal } = run;
    const started = await read((db) => runningTranscript(db, input));
    if (started === null) return { problem: null };
    const { material, transcript } = started;
    const terms = await courseTerms(run, material, transcript.terms);
    const use = { personId: transcript.created_by, courseId: material.course_id, ...input };
    let { done_ms: fromMs, language } = transcript;
    while ((await read((db) => runningTranscript(db, input)))?.material.removed_at === null) {
      const transcribe = await transcriberForJob(run, use);
      if (transcribe === null) return { problem: "not_allowed" };
      const path = await services.blobs.localPath(material.sha256);
      const cut = await cutSound(services.documents, { path, fromMs }, signal);
      if ("problem" in cut) return cut;
      if (cut.totalMs > recordingMsMax) return { problem: "too_long" };
      const minutes = (ms: number) => Math.round(ms / minuteMs);
      run.progress(fromMs / cut.totalMs, `${minutes(fromMs)} of ${minutes(cut.totalMs)} min`);
      const heard = await transcribe({ sound: cut.sound, language, terms }, signal).catch(lastingProblemOf);
      if (typeof heard === "string") return { problem: heard };
      // A model guesses any language for silence.
      if (heard.cues.length > 1) language ||= heard.language;
      const part = { ...partOf(cut, heard), language };
      if (part.doneMs <= fromMs && !cut.isLast) return { problem: "unreadable" };
      await run.save(part);
      if (cut.isLast) return { problem: null };
      fromMs = part.doneMs;
    }
    return { problem: "server" };
  },
  async save({ tx, input, chunk }) {
    const { transcript } = (await runningTranscript(tx, input)) ?? {};
    if (transcript === undefined) return;
    const earlier = transcript.cues;
    // The last part is heard again if the node stopped just after it.
    const later = chunk.cues.filter(({ startMs }) => startMs > (earlier.at(-1)?.startMs ?? -1));
    const cues = [...earlier, ...later].slice(0, cuesMax);
    await changeTranscript(tx, transcript, { cues, done_ms: chunk.doneMs, language: chunk.language });
  },
  async finish({ tx, emit, input, result }) {
    const running = await runningTranscript(tx, input);
    if (running === null) return;
    const { material, transcript } = running;
    const said = [...new Set(transcript.cues.map(({ text }) => text))].join("");
    const problem = result.problem ?? (said.length < lettersMin ? "no_speech" : null);
    await changeTranscript(tx, transcript, { state: problem === null ? "draft" : "failed", problem });
    if (problem !== null) return;
    const { materialId, transcriptId } = input;
    const facts = { materialId, transcriptId, courseId: material.course_id, personId: transcript.created_by };
    emit(materialTranscribed, facts);
  },
  async fail({ tx, input }) {
    const running = await runningTranscript(tx, input);
    if (running !== null)
      await changeTranscript(tx, running.transcript, { state: "failed", problem: "server" });
  },
});

/** Null if it was discarded or started again, or the file was replaced. */
async function runningTranscript(db: Kysely<MaterialsTables>, { materialId, transcriptId }: TranscribeInput) {
  const material = await db
    .selectFrom("materials")
    .selectAll()
    .where("id", "=", materialId)
    .executeTakeFirst();
  const transcript = material && (await transcriptOf(db, material));
  return material && transcript?.id === transcriptId && transcript.state === "running"
    ? { material, transcript }
    : null;
}

/** The problem to record for a permanent failure. Other failures may be temporary, so they're rethrown and the job tries again. */
function lastingProblemOf(error: unknown): TranscriptProblem {
  if (error instanceof ModelFailure && error.kind === "not_allowed") return "not_allowed";
  if (
    error instanceof ModelFailure &&
    ["rejected", "unauthorized", "no_credit", "malformed"].includes(error.kind)
  )
    return "rejected";
  throw error;
}

/** A cut usually falls into a word. So the cue at the end is dropped, and the next part starts where it did. */
function partOf(cut: Exclude<Cut, { problem: string }>, { cues, hasTimes }: Heard): Omit<Part, "language"> {
  const { durationMs } = cut.sound;
  const last = cues.at(-1);
  const isCutOff = !cut.isLast && hasTimes && last !== undefined && last.startMs > 0.75 * durationMs;
  const inRecording = (ms: number) => Math.max(0, cut.startMs + ms);
  return {
    cues: (isCutOff ? cues.slice(0, -1) : cues).map(({ startMs, endMs, text }) => ({
      startMs: inRecording(startMs),
      endMs: inRecording(endMs),
      text,
    })),
    doneMs: inRecording(isCutOff ? last.startMs : durationMs),
  };
}
