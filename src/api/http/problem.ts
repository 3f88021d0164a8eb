/** Errors in HTTP: RFC 9457 problem documents, in the same form for all errors. */

import type { FastifyReply, FastifyRequest } from "fastify";
import { translator } from "#engines/translations/translations.ts";
import { type Failure, failureTable, type Problem, Refusal, toFailure } from "#kernel/declare/errors.ts";
import type { Language } from "#shared/languages.ts";
import { acceptedLanguage } from "./language.ts";

const problemMediaType = "application/problem+json; charset=utf-8";

/** The body of every failed request. */
export interface ProblemDocument {
  /** The address of the explanation in the API reference. */
  readonly type: string;
  readonly title: string;
  readonly status: number;
  /** What went wrong, as a sentence to show to people. */
  readonly detail: string;
  /** For programs: the error code in snake case, which doesn't change. */
  readonly code: string;
  /** The invalid fields. Empty if the error isn't about the input. */
  readonly problems: readonly Problem[];
  /** The id of the request in the server's log. */
  readonly requestId: string;
  readonly retryAfterMs?: number;
  readonly gradeChanges?: Failure["gradeChanges"];
}

/** Errors that only HTTP has: 404 for a path, 405 and 415. */
export class HttpRefusal extends Refusal {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;

  constructor(
    status: number,
    refusal: {
      readonly code: string;
      readonly message: string;
      readonly headers?: Readonly<Record<string, string>>;
    },
  ) {
    super(refusal.code, refusal.message);
    this.status = status;
    this.headers = refusal.headers ?? {};
  }
}

/** Sends any error as the response. For a bug, the client only gets the request id. */
export function sendProblem(
  request: FastifyRequest,
  reply: FastifyReply,
  error: unknown,
  onFailure: (error: unknown) => void,
): FastifyReply {
  const problem = problemFor(request, error, onFailure);
  if (error instanceof HttpRefusal) reply.headers(error.headers);
  if (problem.status === 401) reply.header("www-authenticate", 'Bearer realm="lyceum"');
  if (problem.retryAfterMs !== undefined)
    reply.header("retry-after", String(Math.ceil(problem.retryAfterMs / 1_000)));
  return reply
    .code(problem.status)
    .header("content-type", problemMediaType)
    .header("cache-control", "no-store")
    .send(JSON.stringify(problem));
}

/** Any error as a problem document in the language of the request. */
export function problemFor(
  request: FastifyRequest,
  error: unknown,
  onFailure: (error: unknown) => void,
): ProblemDocument {
  const known = fromServer(error, request);
  const failure = toFailure(known);
  onFailure(known);
  const { http, title } = failureTable[failure.kind];
  const status = known instanceof HttpRefusal ? known.status : http;
  return problemDocument(failure, { status, title, requestId: request.id }, acceptedLanguage(request));
}

/** A failure as a problem document. */
export function problemDocument(
  failure: Failure,
  facts: { readonly status: number; readonly title: string; readonly requestId: string },
  language: Language,
): ProblemDocument {
  const translate = translator(language);
  return {
    type: `/docs#problem-${failure.code}`,
    title: facts.title,
    status: facts.status,
    detail: translate(failure.message),
    code: failure.code,
    problems: failure.problems.map(({ field, message }) => ({ field, message: translate(message) })),
    requestId: facts.requestId,
    ...(failure.retryAfterMs === null ? {} : { retryAfterMs: failure.retryAfterMs }),
    ...(failure.gradeChanges && { gradeChanges: failure.gradeChanges }),
  };
}

/** Converts Fastify's and Node's own errors about a request. Other errors stay the same. */
function fromServer(error: unknown, request: FastifyRequest): unknown {
  if (!(error instanceof Error) || error instanceof Refusal) return error;
  const code = "code" in error && typeof error.code === "string" ? error.code : "";
  const status = "statusCode" in error && typeof error.statusCode === "number" ? error.statusCode : 500;
  switch (code) {
    case "FST_ERR_CTP_BODY_TOO_LARGE":
      return new Refusal(
        "too_large",
        `This request is larger than the limit of ${request.routeOptions.bodyLimit} bytes. To send files, use /api/v1/uploads.`,
      );
    case "FST_ERR_CTP_INVALID_MEDIA_TYPE":
      return new Refusal(
        "unsupported_type",
        "Send the input as JSON, with the header Content-Type: application/json.",
      );
    case "FST_ERR_CTP_INVALID_CONTENT_LENGTH":
      return new Refusal("invalid_input", "The length of the body doesn't match the Content-Length header.");
    case "FST_ERR_BAD_URL":
      return new Refusal(
        "invalid_input",
        "The path contains an invalid escape sequence. % must be followed by two hex digits.",
      );
  }
  if (error instanceof SyntaxError && status === 400)
    return new Refusal("invalid_input", `The body is not valid JSON: ${error.message}.`);
  if (status >= 400 && status < 500)
    return new HttpRefusal(status, {
      code: "invalid_input",
      message: `${error.message.replace(/\.$/, "")}.`,
    });
  return error;
}
