/** What an error of the AI SDK means, and when to try again. */
import { z } from "zod";
import { failureKindOf } from "./http.ts";
import { ModelFailure } from "./port.ts";

const sdkError = z
  .object({
    name: z.string(),
    message: z.string(),
    statusCode: z.number(),
    responseBody: z.string(),
    responseHeaders: z.record(z.string(), z.string()),
    cause: z.unknown(),
  })
  .partial();

const tooLong = /context[_ ](length|window|size)|(prompt|input) is too long|input token count/i;
/** A 429 that means that the account has no credit left, so retrying won't help. */
const unpaid = /insufficient_quota/;
/** The connection broke. If it was refused, the server isn't running. */
const dropped = /other side closed|ECONNRESET|EPIPE/;

export interface Refusal {
  readonly failure: ModelFailure;
  /** Whether the same request may work later. */
  readonly isPassing: boolean;
  /** How long the server wants us to wait, if it says. */
  readonly waitMs: number | null;
}

/**
 * Classifies an error of the SDK. A 500 from a school's own server may mean that it didn't understand the request, but from a
 * hosted provider it means that the provider has a problem.
 */
export function refusalOf(
  error: unknown,
  { key, isHosted }: { key: string | null; isHosted: boolean },
): Refusal {
  const {
    name = "",
    message = "",
    statusCode = 200,
    responseBody,
    responseHeaders = {},
    cause,
  } = sdkError.safeParse(error).data ?? {};
  const ours = [error, cause].find((each) => each instanceof ModelFailure);
  if (ours !== undefined) return { failure: ours, isPassing: dropped.test(ours.detail), waitMs: null };
  const said = responseBody || message;
  // Some servers repeat the key in their errors.
  const detail = [key ?? [], key?.split(":").filter((part) => part.length > 8) ?? []]
    .flat()
    .reduce((text, secret) => text.replaceAll(secret, "[key]"), said);
  if (statusCode < 300) {
    const kind = /JSONParse|TypeValidation|Syntax/.test(name) ? "malformed" : "cut_off";
    return { failure: new ModelFailure(kind, detail), isPassing: kind === "cut_off", waitMs: null };
  }
  const kind = isHosted && statusCode === 500 ? "down" : failureKindOf(statusCode);
  return {
    failure: new ModelFailure(
      kind === "rejected" && tooLong.test(said) ? "too_long" : kind,
      `HTTP ${statusCode}: ${detail}`,
    ),
    isPassing: kind === "down" || (statusCode === 429 && !unpaid.test(said)),
    waitMs: askedWaitMs(responseHeaders, said),
  };
}

/** Azure counts in milliseconds, and Google says it in the body. */
function askedWaitMs(headers: Record<string, string>, body: string): number | null {
  const after = headers["retry-after"];
  const waits = [
    Number(headers["retry-after-ms"]),
    1_000 * Number(after),
    Date.parse(after ?? "") - Date.parse(headers.date ?? ""),
    1_000 * Number(/"retryDelay":\s*"([\d.]+)s"/.exec(body)?.[1]),
  ];
  return waits.find((ms) => ms >= 0) ?? null;
}
