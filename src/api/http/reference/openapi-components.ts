/** The parts of the OpenAPI document that all operations share: the error, parameters and headers. */
import type { JsonObject } from "#base/json.ts";
import { idempotencyKeyLengthMax } from "#kernel/audit/idempotency-records.ts";
import { positionPattern } from "#kernel/run/position.ts";

export const problemSchema: JsonObject = {
  type: "object",
  description: "An error, as defined in RFC 9457.",
  properties: {
    type: { type: "string", description: "The address of the explanation." },
    title: { type: "string" },
    status: { type: "integer" },
    detail: { type: "string", description: "What went wrong, as a sentence to show to people." },
    code: { type: "string", description: "The error code. It doesn't change between versions." },
    problems: {
      type: "array",
      description: "The invalid fields.",
      items: {
        type: "object",
        properties: { field: { type: "string" }, message: { type: "string" } },
        required: ["field", "message"],
      },
    },
    requestId: { type: "string", description: "The id of the request in the log." },
    retryAfterMs: { type: "integer", description: "When to retry, in milliseconds from now." },
    gradeChanges: {
      type: "object",
      description: "With `grades_would_change`: what would have changed, as in the command's response.",
    },
  },
  required: ["type", "title", "status", "detail", "code", "problems", "requestId"],
};

export const sharedParameters: JsonObject = {
  IdempotencyKey: {
    name: "Idempotency-Key",
    in: "header",
    description:
      `A key that you choose, 1 to ${idempotencyKeyLengthMax} visible characters. If you retry with the same key and ` +
      "input, you get the first response and nothing is done twice. The same key with other input is an error.",
    schema: { type: "string", minLength: 1, maxLength: idempotencyKeyLengthMax },
  },
  Position: {
    name: "Lyceum-Position",
    in: "header",
    description: "The `Lyceum-Position` of an earlier response. The new response is at least as recent.",
    schema: { type: "string", pattern: positionPattern },
  },
  Consistency: {
    name: "Lyceum-Consistency",
    in: "header",
    description:
      "`strong` includes everything that any node confirmed before this request. Without it, the data may be a " +
      "few moments old.",
    schema: { type: "string", enum: ["strong"] },
  },
  IfNoneMatch: {
    name: "If-None-Match",
    in: "header",
    description: "The `ETag` of the response you already have.",
    schema: { type: "string" },
  },
  Session: {
    name: "Lyceum-Session",
    in: "header",
    description:
      "For browsers: keeps the session in a cookie, and proves that a page of the school sent the command.",
    schema: { type: "string", enum: ["cookie"] },
  },
};

export const sharedHeaders: JsonObject = {
  Position: {
    description: "The position of the school's data in this response. Send it with your next request.",
    schema: { type: "string", pattern: positionPattern },
  },
  RequestId: { description: "The id of the request in the log.", schema: { type: "string" } },
  ETag: {
    description: "Send this as `If-None-Match` to get a response only if something changed.",
    schema: { type: "string" },
  },
  Replayed: {
    description: "`true` if this is the response to an earlier attempt.",
    schema: { type: "string" },
  },
};
