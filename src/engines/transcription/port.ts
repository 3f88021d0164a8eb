/** Speech to text, by a server with OpenAI's `/audio/transcriptions`. */
import { z } from "zod";

/** A short file with sound only. Servers know its format by the ending of its name. */
export interface Sound {
  readonly fileName: string;
  readonly bytes: Uint8Array;
  readonly durationMs: number;
}

/** What is said between two moments. */
export const Cue = z.object({ startMs: z.number(), endMs: z.number(), text: z.string() });
export type Cue = z.output<typeof Cue>;

export interface TranscriptionRequest {
  readonly sound: Sound;
  /** A code such as `en`. Empty lets the model decide. */
  readonly language: string;
  /** Words that may come up, which the model then spells right. Whisper reads about 600 characters. */
  readonly terms: string;
}

export interface Heard {
  /** From the start of the sound, in order. */
  readonly cues: readonly Cue[];
  /** False if the server only sent text, so that the times are estimates. */
  readonly hasTimes: boolean;
  /** A code such as `en`. Empty if the server doesn't say. */
  readonly language: string;
}

/** Throws `ModelFailure`, or the reason of `signal`. */
export type Transcribe = (request: TranscriptionRequest, signal: AbortSignal) => Promise<Heard>;

/** A part of a recording, or why it has none. */
export type Cut =
  | { readonly sound: Sound; readonly startMs: number; readonly totalMs: number; readonly isLast: boolean }
  | { readonly problem: "no_sound" | "unreadable" };
