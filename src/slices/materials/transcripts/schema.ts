/** The nouns and limits of transcripts. */
import { z } from "zod";
import { hourMs } from "#base/time-units.ts";

export const recordingMsMax = 4 * hourMs;
export const cuesMax = 6_000;
export const cueLengthMax = 300;
/** Whisper reads 224 tokens of a prompt, and rare words take several each. */
export const termsLengthMax = 500;

export const TranscriptState = z.enum(["running", "failed", "draft", "published"]).meta({
  id: "TranscriptState",
  description: "Students only get what was published. After a correction, it's a draft again.",
});
export type TranscriptState = z.output<typeof TranscriptState>;

export const TranscriptProblem = z
  .enum(["no_sound", "no_speech", "unreadable", "too_long", "not_allowed", "rejected", "server"])
  .meta({ id: "TranscriptProblem", description: "Why a recording couldn't be transcribed." });
export type TranscriptProblem = z.output<typeof TranscriptProblem>;

export const languageField = z
  .string()
  .max(3)
  .regex(/^[a-z]{2,3}$/, "Enter the language as a code, such as en.")
  .meta({ description: "The language that is spoken, as a code such as en." });

export const Transcript = z
  .object({
    state: TranscriptState,
    problem: TranscriptProblem.nullable(),
    language: z.string().meta({ description: "Empty if it isn't known." }),
    terms: z.string(),
    cues: z
      .array(z.object({ startMs: z.int(), endMs: z.int(), text: z.string() }).meta({ id: "TranscriptCue" }))
      .meta({ description: "Empty until it's complete." }),
    version: z.int(),
  })
  .meta({ id: "Transcript" });
export type Transcript = z.output<typeof Transcript>;
