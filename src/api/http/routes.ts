/** Serves the operations over HTTP, with one route each. There are no rules of any feature here. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Clock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { counter, histogram } from "#engines/telemetry/measurements.ts";
import { idempotencyKeyLengthMax } from "#kernel/audit/idempotency-records.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { sentFile } from "#kernel/files/anonymous-files.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { TextFile } from "#kernel/files/text-file.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { canBeWatched, digestOf } from "#kernel/live/protocol.ts";
import type { Serialized } from "#kernel/reads/read-cache.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import type { SharedPlaces } from "#kernel/run/call-queue.ts";
import type { InputLimits } from "#kernel/run/input-limits.ts";
import type { TicketedRead } from "#kernel/run/read-tickets.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { wantsStrong } from "./consistency.ts";
import { archiveUrl } from "./files/archives.ts";
import { contentDisposition } from "./files/content-disposition.ts";
import { acceptedLanguage, translatedFor } from "./language.ts";
import { originOf } from "./origin.ts";
import type { PositionCookies } from "./position.ts";
import { queryReader } from "./query-input.ts";
import { clientLeft, sendStream } from "./send-stream.ts";
import { type Body, bodyOf, sendTagged } from "./send-tagged.ts";
import type { Credentials, SessionCookies, SessionOperations } from "./session-cookie.ts";

const countRequest = counter<"operation" | "status">("http_requests_total", "Requests answered.");
const recordRequest = histogram<"operation">(
  "http_request_duration_seconds",
  "From the request's arrival to the end of the answer.",
);

/**
 * Caches the translation of each answer for as long as the kernel keeps that answer. An answer belongs to one session, so one
 * language is enough.
 */
const translations = new WeakMap<Serialized, { readonly language: string; readonly body: Body }>();

export interface RouteDependencies {
  readonly kernel: Kernel;
  readonly cookies: SessionCookies;
  readonly positions: PositionCookies;
  readonly sessions: SessionOperations;
  readonly clock: Clock;
  readonly log: Log;
  /** Creates a short-lived signed address for a file from a read. */
  readonly fileUrl: (file: FileReference, read: TicketedRead) => Promise<string>;
  /** The reads of one batch share these places in the queue of calls, so that a page gets all of them or none. */
  readonly places?: SharedPlaces;
}

/** Operations that people can use. The others have no route. */
export function publicOperations(kernel: Kernel): readonly RegisteredOperation[] {
  return kernel.registry.operations.filter((operation) => operation.policy !== systemOnly);
}

/** When a large body was complete. It can wait for the store before it's parsed. */
const receivedTimes = new WeakMap<FastifyRequest, number>();

/** Adds a route for each operation. */
export function addOperationRoutes(app: FastifyInstance, dependencies: RouteDependencies): void {
  for (const operation of publicOperations(dependencies.kernel)) {
    const answer = { read: readRoute, command: commandRoute, stream: streamRoute }[operation.kind](
      dependencies,
      operation,
    );
    app.route({
      method: operation.method,
      url: operation.path,
      bodyLimit: operation.inputLimits.bytesMax,
      config: {
        inputLimits: operation.inputLimits,
        async screenBody(request, bytes) {
          const token = tokenFor(dependencies, operation, dependencies.cookies.credentialsOf(request));
          const sender = { token, origin: originOf(request) };
          receivedTimes.set(request, await dependencies.kernel.screenBody(operation, sender, bytes));
        },
      },
      handler: answer,
      onResponse: (_request, reply, done) => {
        measureRequest(operation, reply.statusCode, reply.elapsedTime);
        done();
      },
    });
  }
}

/** Adds an answered request to the metrics. */
export function measureRequest({ name }: RegisteredOperation, status: number, elapsedMs: number): void {
  countRequest({ operation: name, status });
  recordRequest({ operation: name }, elapsedMs);
}

declare module "fastify" {
  interface FastifyContextConfig {
    /** The limits for the body of this route. */
    inputLimits?: InputLimits;
    /** Runs before a large body is parsed, and refuses people who may not send one. */
    screenBody?(request: FastifyRequest, bytes: number): Promise<unknown>;
  }
}

export type Query = Record<string, string | string[]>;
type Route = (request: FastifyRequest, reply: FastifyReply) => Promise<FastifyReply>;

function readRoute(dependencies: RouteDependencies, operation: RegisteredOperation): Route {
  const inputOf = queryReader(operation.input);
  return async (request, reply) => {
    const result = await runRead(dependencies, operation, reply, inputOf(request.query as Query));
    const { answer, digest, ticketed } = result;
    if (operation.returns === "blob") {
      const { url, ...file } = await linkTo(dependencies, answer.output as FileReference, await ticketed());
      return sendAddress(request, reply, url, file);
    }
    if (operation.returns === "archive") {
      const { services, store } = dependencies.kernel;
      const url = await archiveUrl(
        { tokens: services.tokens, store },
        await ticketed(),
        dependencies.clock.now(),
      );
      return sendAddress(request, reply, url, answer.output as JsonObject);
    }
    if (digest !== null) reply.header("lyceum-digest", digest);
    return operation.returns === "text" && !prefersJson(request.headers.accept)
      ? sendText(reply, answer.output as TextFile)
      : sendTagged(reply, await jsonOf(dependencies, request, result));
  };
}

/** Runs a read for the sender of a request. */
export async function runRead(
  dependencies: RouteDependencies,
  operation: RegisteredOperation,
  reply: FastifyReply,
  query: JsonValue,
) {
  const { request } = reply;
  const input = (await dependencies.kernel.readInstants(operation, query)) as JsonObject;
  const answer = await callFrom(dependencies, operation, request, reply, { input, idempotencyKey: null });
  const ticketed = () => {
    const { token } = dependencies.cookies.credentialsOf(request);
    return dependencies.kernel.ticketedRead({ operation: operation.name, input, token }, answer.position);
  };
  const digest = canBeWatched(operation)
    ? (answer.serialized?.digest ?? digestOf(operation, answer.output))
    : null;
  return { operation, answer, digest, ticketed };
}

/** The output of a read as its sender gets it: translated, and with the addresses of its files. */
export async function jsonOf(
  dependencies: RouteDependencies,
  request: FastifyRequest,
  { operation, answer, ticketed }: Awaited<ReturnType<typeof runRead>>,
): Promise<Body> {
  const translated = (output: JsonValue) =>
    bodyOf(JSON.stringify(translatedFor(request, operation.output, output)));
  const { serialized } = answer;
  if (operation.returns === "blobs")
    return translated(await withUrls(dependencies, answer.output, await ticketed()));
  if (serialized === undefined) return translated(answer.output);
  const language = acceptedLanguage(request);
  if (language === "en") return { hash: serialized.hash, text: () => serialized.json };
  const known = translations.get(serialized);
  const body = known?.language === language ? known.body : translated(answer.output);
  translations.set(serialized, { language, body });
  return body;
}

function commandRoute(dependencies: RouteDependencies, operation: RegisteredOperation): Route {
  const opensSession = dependencies.sessions.opens.includes(operation.name);
  const endsSession = dependencies.sessions.ends.includes(operation.name);
  return async (request, reply) => {
    const input = await dependencies.kernel.readInstants(operation, (request.body ?? {}) as JsonValue);
    const answer = await callFrom(dependencies, operation, request, reply, {
      input,
      idempotencyKey: keyOf(request),
    });
    let { output } = answer;
    if (opensSession && dependencies.cookies.wantsCookie(request))
      output = moveToken(dependencies, reply, answer);
    else if (endsSession) dependencies.cookies.clear(reply);
    if (answer.replayed) reply.header("lyceum-replayed", "true");
    return reply
      .header("content-type", "application/json; charset=utf-8")
      .header("cache-control", "no-store")
      .send(JSON.stringify(translatedFor(request, operation.output, output)));
  };
}

function streamRoute(dependencies: RouteDependencies, operation: RegisteredOperation): Route {
  const { kernel, cookies, positions } = dependencies;
  return async (request, reply) => {
    const credentials = cookies.credentialsOf(request);
    cookies.refuseForgery(request, credentials);
    const answer = await kernel.stream({
      operation: operation.name,
      input: await kernel.readInstants(operation, (request.body ?? {}) as JsonValue),
      token: credentials.token,
      idempotencyKey: keyOf(request),
      atLeast: positions.wantedBy(request, credentials.fromCookie ? credentials.token : null),
      strong: wantsStrong(request),
      requestId: request.id,
      origin: originOf(request),
      signal: clientLeft(reply),
    });
    await sendStream(dependencies, reply, answer, operation.output);
    return reply;
  };
}

async function callFrom(
  dependencies: RouteDependencies,
  operation: RegisteredOperation,
  request: FastifyRequest,
  reply: FastifyReply,
  asked: { readonly input: JsonValue; readonly idempotencyKey: string | null },
): Promise<CallAnswer> {
  const { cookies, positions } = dependencies;
  const endsSession = dependencies.sessions.ends.includes(operation.name);
  const credentials = endsSession ? cookies.credentialsToEnd(request) : cookies.credentialsOf(request);
  if (operation.kind === "command") cookies.refuseForgery(request, credentials);
  const browserToken = credentials.fromCookie ? credentials.token : null;
  const wanted = positions.wantedBy(request, browserToken);
  const token = tokenFor(dependencies, operation, credentials);
  try {
    const answer = await dependencies.kernel.call({
      operation: operation.name,
      input: asked.input,
      token,
      idempotencyKey: asked.idempotencyKey,
      atLeast: wanted,
      strong: operation.kind === "read" && wantsStrong(request),
      requestId: request.id,
      origin: originOf(request),
      places: dependencies.places,
      receivedAt: receivedTimes.get(request) ?? dependencies.clock.now(),
    });
    positions.tell(reply, { position: answer.position, wanted, sessionToken: browserToken });
    return answer;
  } catch (error) {
    // The cookie is only to blame if it was used: a wrong password doesn't sign anyone out.
    if (credentials.fromCookie && token !== null && endedSession(error)) cookies.clear(reply);
    throw error;
  }
}

/** People who sign in don't need their old cookie, which may have expired. */
function tokenFor(
  dependencies: RouteDependencies,
  operation: RegisteredOperation,
  credentials: Credentials,
): string | null {
  const startsAnew = credentials.fromCookie && dependencies.sessions.anonymous.includes(operation.name);
  return startsAnew ? null : credentials.token;
}

/** Moves the new token from the body to the cookie, so that scripts never see it. */
function moveToken(dependencies: RouteDependencies, reply: FastifyReply, answer: CallAnswer): JsonValue {
  const { token, ...rest } = answer.output as JsonObject;
  // Empty while a second step is required, because there is no session yet.
  if (typeof token !== "string" || token === "") return answer.output;
  dependencies.cookies.set(reply, token);
  dependencies.positions.tell(reply, { position: answer.position, wanted: null, sessionToken: token });
  return rest;
}

/** Sends text with its media type, so that browsers don't run anything in it or show it as a page. */
function sendText(reply: FastifyReply, file: TextFile): Promise<FastifyReply> {
  reply
    .header("content-disposition", contentDisposition("attachment", file.fileName))
    .header("x-content-type-options", "nosniff");
  return sendTagged(reply, bodyOf(file.text), file.mediaType);
}

/** Sends the file's address to programs that ask for JSON, and redirects everyone else. */
function sendAddress(
  request: FastifyRequest,
  reply: FastifyReply,
  url: string,
  facts: JsonObject,
): FastifyReply {
  reply.header("cache-control", "private, no-store").header("vary", "Accept, Authorization, Cookie");
  if (prefersJson(request.headers.accept))
    return reply
      .header("content-type", "application/json; charset=utf-8")
      .send(JSON.stringify({ url, ...facts }));
  return reply.redirect(url, 303);
}

function prefersJson(accept: string | undefined): boolean {
  if (accept === undefined) return false;
  const first = accept.split(",")[0]?.split(";")[0]?.trim().toLowerCase();
  return first === "application/json";
}

/** The output with a `url` for each file. */
async function withUrls(
  dependencies: RouteDependencies,
  value: JsonValue,
  read: TicketedRead,
): Promise<JsonValue> {
  if (value === null || typeof value !== "object") return value;
  if (Array.isArray(value)) return Promise.all(value.map((each) => withUrls(dependencies, each, read)));
  const entries = await Promise.all(
    Object.entries(value).map(
      async ([name, field]) => [name, await withUrls(dependencies, field, read)] as const,
    ),
  );
  const copy: JsonObject = Object.fromEntries(entries);
  if (isFileReference(copy)) return linkTo(dependencies, copy, read);
  return copy;
}

/** The file with its address, and the size and hash of what that sends. */
async function linkTo({ kernel, fileUrl }: RouteDependencies, file: FileReference, read: TicketedRead) {
  const { sha256, bytes } = await sentFile(kernel.services, file);
  return { url: await fileUrl(file, read), ...file, sha256, bytes } as JsonObject & { url: string };
}

function isFileReference(value: JsonObject): value is JsonObject & FileReference {
  const { fileName, mediaType, bytes, sha256 } = value;
  return (
    typeof fileName === "string" &&
    typeof mediaType === "string" &&
    typeof bytes === "number" &&
    typeof sha256 === "string"
  );
}

function keyOf(request: FastifyRequest): string | null {
  const key = request.headers["idempotency-key"];
  if (key === undefined) return null;
  if (typeof key !== "string" || !/^[\x21-\x7e]+$/.test(key) || key.length > idempotencyKeyLengthMax)
    throw invalidField(
      "Idempotency-Key",
      `This header must have 1 to ${idempotencyKeyLengthMax} visible ASCII characters, such as a UUID.`,
    );
  return key;
}

function endedSession(error: unknown): boolean {
  return error instanceof Refusal && error.kind === "unauthenticated";
}
