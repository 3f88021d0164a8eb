/**
 * A command on its way from the client's node to the leader, and the result on its way back, as JSON. Nodes can run
 * different versions for a while: unknown fields are ignored, and new fields must be optional.
 */
import { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { NotLeader, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import { isTracing, noSpan, type Span, startTrace } from "#engines/telemetry/spans.ts";
import { refusalOf, toFailure } from "../declare/errors.ts";
import { FailureShape } from "../declare/json-schemas.ts";
import type { UploadFacts } from "../files/upload-facts.ts";
import type { CallAnswer, CallRequest } from "../run/call.ts";

/** The kind of request that carries commands between nodes. */
export const forwardedKind = "call";

/** A command that another node received. */
export interface ForwardedCall {
  readonly request: CallRequest;
  /** The name of the part of Lyceum that asks, if it isn't a person. */
  readonly system: string | null;
  /** What the sending node knows about the upload, if the command uses one. */
  readonly upload: UploadFacts | null;
}

const Call = z.object({
  operation: z.string(),
  // Checked by the operation's schema where the command runs.
  input: z.unknown(),
  token: z.string().nullable(),
  system: z.string().nullable(),
  idempotencyKey: z.string().nullable(),
  requestId: z.string(),
  origin: z.object({
    transport: z.enum(["http", "grpc", "cli", "internal"]),
    address: z.string().nullable(),
    agent: z.string().nullable(),
    examBrowser: z
      .object({
        publicUrl: z.string(),
        path: z.string(),
        header: z.string().nullable(),
        cookie: z.string().nullable(),
      })
      .optional(),
  }),
  /** By the sender's clock: when it received the command, and when it sent it on. */
  times: z.object({ receivedAt: z.number(), sentAt: z.number() }).optional(),
  upload: z
    .union([
      z.object({
        owner: z.string(),
        blob: z.object({
          sha256: z.string(),
          bytes: z.number(),
          mediaType: z.string(),
          fileName: z.string(),
        }),
      }),
      z.object({ refusal: FailureShape }),
    ])
    .nullable(),
});

/** Encodes a command for the leader, with the span that the leader continues. */
export function encodeCall(
  { request, system, upload }: ForwardedCall,
  now: number,
  traceparent?: string,
): JsonValue {
  const { operation, input, token, idempotencyKey, requestId, origin, receivedAt = now } = request;
  return {
    operation,
    input,
    token,
    system,
    idempotencyKey,
    requestId,
    origin,
    upload,
    times: { receivedAt, sentAt: now },
    ...(traceparent !== undefined && { traceparent }),
  } as unknown as JsonObject;
}

/** If a command seems to have traveled longer than this, the sender's clock is behind. */
export const travelMsMax = 2_000;

/**
 * Decodes a forwarded command. Its arrival time is counted back from the leader's own clock, so that a node with a wrong clock
 * can't move a deadline.
 */
export function decodeCall(body: JsonValue, now: number): ForwardedCall {
  const {
    system,
    upload,
    input,
    times: { receivedAt, sentAt } = { receivedAt: now, sentAt: now },
    ...rest
  } = Call.parse(body);
  const travelMs = Math.min(Math.max(0, now - sentAt), travelMsMax);
  const request = {
    ...rest,
    input: input as JsonValue,
    atLeast: null,
    receivedAt: now - travelMs - (sentAt - receivedAt),
  };
  return { request, system, upload };
}

const Traced = z.object({ operation: z.string(), traceparent: z.string() });

/** The leader's span for an encoded command, if the sending node traces it. */
export function spanOfCall(body: JsonValue): Span {
  const traced = isTracing() ? Traced.safeParse(body).data : undefined;
  if (traced === undefined) return noSpan;
  return startTrace(`forwarded ${traced.operation}`, { kind: "server", traceparent: traced.traceparent });
}

const Outcome = z.union([
  z.object({ output: z.unknown(), position: z.number(), replayed: z.boolean() }),
  z.object({ failure: FailureShape }),
  z.object({ notLeader: z.object({ leaderId: z.string().nullable() }) }),
  z.object({ outcomeUnknown: z.string() }),
]);

/** Runs `work` and encodes its result for the sending node. Reports bugs here. */
export async function encodeOutcome(
  work: () => Promise<CallAnswer>,
  onBug: (error: unknown) => void,
): Promise<JsonValue> {
  try {
    const { output, position, replayed } = await work();
    return { output, position, replayed };
  } catch (error) {
    if (error instanceof NotLeader) return { notLeader: { leaderId: error.leaderId } };
    if (error instanceof OutcomeUnknown) return { outcomeUnknown: error.message };
    const failure = toFailure(error);
    if (failure.kind === "bug") onBug(error);
    return { failure } as unknown as JsonObject;
  }
}

/** Returns the result, or throws the error that the command had on the leader. */
export function decodeOutcome(body: JsonValue): CallAnswer {
  const outcome = Outcome.parse(body);
  if ("output" in outcome) {
    const { output, position, replayed } = outcome;
    return { output: output as JsonValue, position, replayed };
  }
  if ("notLeader" in outcome) throw new NotLeader(outcome.notLeader.leaderId);
  if ("outcomeUnknown" in outcome) throw new OutcomeUnknown(outcome.outcomeUnknown);
  const { failure } = outcome;
  if (failure.kind === "bug")
    throw new Error("The leader had an internal error. For details, find the same request id in its log.");
  if (failure.kind !== "unavailable") throw refusalOf(failure);
  const hint = failure.retryAfterMs === null ? {} : { retryAfterMs: failure.retryAfterMs };
  throw new Unavailable(failure.message, hint);
}
