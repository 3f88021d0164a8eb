/** Sends sound to a transcription server (https://platform.openai.com/docs/api-reference/audio/createTranscription). */
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { boundedFetch, failureKindOf } from "../language-models/http.ts";
import { ModelFailure } from "../language-models/port.ts";
import { spokenCues } from "./cues.ts";
import type { Heard, TranscriptionRequest } from "./port.ts";

/**
 * The time limit for a transcription, just below the five minutes after which `fetch` times out. That error would make a slow
 * server seem to be down.
 */
const waitMsMax = 5 * minuteMs - 5_000;

export interface TranscriptionServer {
  /** Up to and including `/v1`. */
  readonly url: string;
  /** The model. */
  readonly name: string;
  readonly key: string | null;
}

const Answer = z.object({
  text: z.string(),
  language: z.string().nullish(),
  segments: z
    .array(
      z.object({
        start: z.number(),
        end: z.number(),
        text: z.string(),
        no_speech_prob: z.number().nullish(),
        avg_logprob: z.number().nullish(),
      }),
    )
    .nullish(),
});

/** Throws `ModelFailure`, or the reason of `signal`. */
export async function transcribe(
  server: TranscriptionServer,
  request: TranscriptionRequest,
  signal: AbortSignal,
): Promise<Heard> {
  const answer = await post(server, request, "verbose_json", signal).catch((error: unknown) => {
    // Some models, such as OpenAI's newer ones, can't give times.
    if (error instanceof ModelFailure && error.kind === "rejected")
      return post(server, request, "json", signal);
    throw error;
  });
  const segments = answer.segments
    // Whisper's own rule for silence (Radford and others, 2022, §4.5).
    ?.filter((each) => !((each.no_speech_prob ?? 0) > 0.6 && (each.avg_logprob ?? 0) < -1))
    .map(({ start, end, text }) => ({ startMs: 1_000 * start, endMs: 1_000 * end, text }));
  const { durationMs } = request.sound;
  return {
    cues: spokenCues(segments ?? [{ startMs: 0, endMs: durationMs, text: answer.text }], request),
    hasTimes: segments !== undefined,
    language: languageCodeOf(answer.language ?? ""),
  };
}

async function post(
  { url, name, key }: TranscriptionServer,
  { sound, language, terms }: TranscriptionRequest,
  format: "verbose_json" | "json",
  signal: AbortSignal,
): Promise<z.output<typeof Answer>> {
  const body = new FormData();
  body.set("file", new Blob([new Uint8Array(sound.bytes)]), sound.fileName);
  for (const [field, value] of Object.entries({
    model: name,
    response_format: format,
    language,
    prompt: terms,
  }))
    if (value !== "") body.set(field, value);
  const timeout = AbortSignal.timeout(waitMsMax);
  try {
    const response = await boundedFetch(`${url}/audio/transcriptions`, {
      method: "POST",
      headers: key === null ? {} : { authorization: `Bearer ${key}` },
      body,
      signal: AbortSignal.any([signal, timeout]),
    });
    if (response.ok) return Answer.parse(await response.json());
    throw new ModelFailure(
      failureKindOf(response.status),
      `HTTP ${response.status}: ${await response.text()}`,
    );
  } catch (error) {
    signal.throwIfAborted();
    if (timeout.aborted) throw new ModelFailure("slow");
    throw error instanceof ModelFailure ? error : new ModelFailure("malformed");
  }
}

/** Some servers answer "en", and others "english". */
function languageCodeOf(language: string): string {
  if (/^([a-z]{2})?$/.test(language)) return language;
  const names = new Intl.DisplayNames("en", { type: "language" });
  const letters = [..."abcdefghijklmnopqrstuvwxyz"];
  const code = letters
    .flatMap((first) => letters.map((second) => first + second))
    .find((each) => names.of(each)?.toLowerCase() === language.toLowerCase());
  // An outdated code can come first, such as `iw` for Hebrew.
  return code === undefined ? "" : new Intl.Locale(code).language;
}
