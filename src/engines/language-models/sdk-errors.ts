/** What an error of the AI SDK means, and when to try again. */
import { z } from "zod";
import { failureKindOf } from "./http.ts";
import { type FailureKind, ModelFailure } from "./port.ts";

const sdkError = z
  .object({
    name: z.string(),
    message: z.string(),
    statusCode: z.number(),
    /** Of an error inside a stream. OpenRouter gives the status that the response would have had. */
    code: z.union([z.number(), z.string()]).nullable().catch(null),
    responseBody: z.string(),
    responseHeaders: z.record(z.string(), z.string()),
    cause: z.unknown(),
  })
  .partial();

const tooLong = /context[_ ](length|window|size)|(prompt|input) is too long|input token count/i;
/**
 * How providers say that no request will work until an admin acts. An error can repeat a student's words, which must not
 * lock out everyone, so these only match a field of the JSON, or the start of its message.
 */
const accountProblems: readonly (readonly [FailureKind, RegExp])[] = [
  ["no_credit", /"(code|type)":\s*"insufficient_quota"/],
  [
    "no_credit",
    /"message":\s*"(Your credit balance is too low|You have reached your specified \w* ?API usage limits)/,
  ],
  ["unauthorized", /"reason":\s*"API_KEY_INVALID"/],
  ["no_model", /"code":\s*"(model_not_found|model_decommissioned)"/],
];
/** The connection broke. If it was refused, the server isn't running. */
const dropped = /other side closed|ECONNRESET|EPIPE/;

export interface Refusal {
  readonly failure: ModelFailure;
  /** Whether the same request may work later. */
  readonly isPassing: boolean;
  /** How long the server wants us to wait, if it says. */
  readonly waitMs: number | null;
}

interface Answering {
  readonly isHosted: boolean;
  /** Whether it's one of `providers`. */
  readonly isProvider: boolean;
}

/** Classifies an error of the SDK. */
export function refusalOf(
  error: unknown,
  { key, ...server }: Answering & { readonly key: string | null },
): Refusal {
  const {
    name = "",
    message = "",
    code = null,
    statusCode = typeof code === "number" && code < 600 ? code : 200,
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
  const fields = responseBody || JSON.stringify({ code, message });
  const [problem] = accountProblems.find(([, words]) => words.test(fields)) ?? [];
  if (statusCode < 300 && problem === undefined) {
    const kind = /JSONParse|TypeValidation|Syntax/.test(name) ? "malformed" : "cut_off";
    return { failure: new ModelFailure(kind, detail), isPassing: kind === "cut_off", waitMs: null };
  }
  const kind = problem ?? kindOf(statusCode, said, server);
  return {
    failure: new ModelFailure(kind, `HTTP ${statusCode}: ${detail}`),
    isPassing: kind === "down" || kind === "rate_limited",
    waitMs: askedWaitMs(responseHeaders, said),
  };
}

function kindOf(status: number, said: string, { isHosted, isProvider }: Answering): FailureKind {
  // A school's own server may answer 500 to a request that it doesn't understand.
  if (status === 500 && isHosted) return "down";
  // From a gateway, 403 can mean that its filter objects to this one request.
  if (status === 403 && isProvider) return "unauthorized";
  // OpenRouter also answers 404 if the model doesn't support pictures or tools.
  if (status === 404 && !/support/i.test(said)) return "no_model";
  const kind = failureKindOf(status);
  return kind === "rejected" && tooLong.test(said) ? "too_long" : kind;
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
