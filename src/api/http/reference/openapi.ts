/** The OpenAPI 3.1 document, derived from the operations: inputs, outputs, errors and shared headers. */

import type { JsonObject, JsonValue } from "#base/json.ts";
import { failureTable, type RefusalKind } from "#kernel/declare/errors.ts";
import type { DeclaredRefusals, Operation } from "#kernel/declare/operation.ts";
import type { RegisteredOperation, Registry } from "#kernel/run/registry.ts";
import { heartbeatMs } from "#shared/stream-events.ts";
import { queryFields } from "../query-input.ts";
import { problemSchema, sharedHeaders, sharedParameters } from "./openapi-components.ts";
import { ref, SchemaShelf } from "./openapi-schemas.ts";
import { uploadPaths } from "./openapi-uploads.ts";

export interface OpenApiFacts {
  readonly version: string;
  /** The address that people use to open the school. */
  readonly publicUrl: string;
}

/** The document for `operations` with a route. */
export function openApiDocument(
  registry: Registry,
  operations: readonly RegisteredOperation[],
  facts: OpenApiFacts,
): JsonObject {
  const schemas = new SchemaShelf();
  const paths: JsonObject = {};
  for (const operation of operations)
    paths[operation.path] = { [operation.method.toLowerCase()]: describe(operation, schemas) };
  const used = new Set(operations.map(({ slice }) => slice));
  return {
    openapi: "3.1.1",
    info: {
      title: "Lyceum",
      version: facts.version,
      license: { name: "Apache-2.0", identifier: "Apache-2.0" },
      description:
        "All operations of the school. Reads are GET requests with query parameters. Commands are POST requests with JSON. " +
        "Times are in whole milliseconds UTC. In requests, you can also use ISO 8601.",
    },
    servers: [{ url: facts.publicUrl }],
    tags: registry.slices
      .filter(({ name }) => used.has(name))
      .map(({ name, summary }) => ({ name, description: summary })),
    security: [{ bearer: [] }, { cookie: [] }],
    paths: { ...paths, ...uploadPaths },
    components: {
      schemas: { ...schemas.all(), Problem: problemSchema },
      parameters: sharedParameters,
      headers: sharedHeaders,
      securitySchemes: {
        bearer: {
          type: "http",
          scheme: "bearer",
          description: "The token of a session, from signing in, or a personal access token.",
        },
        cookie: {
          type: "apiKey",
          in: "cookie",
          name: "lyceum-session",
          description:
            "For browsers. Sign in with the header `Lyceum-Session: cookie` to set this cookie (named `__Host-lyceum-session` " +
            "with TLS). The response then has no token. Send the same header with every command that uses the cookie.",
        },
      },
    },
  };
}

function describe(operation: RegisteredOperation, schemas: SchemaShelf): JsonObject {
  const isRead = operation.kind === "read";
  const open = operation.policy.claim === "anyone";
  return {
    operationId: operation.toolName,
    tags: [operation.slice],
    summary: operation.summary,
    description: descriptionOf(operation),
    "x-lyceum-operation": operation.name,
    ...(open ? { security: [{}, { bearer: [] }, { cookie: [] }] } : {}),
    parameters: isRead
      ? [
          ...queryParameters(operation, schemas),
          ref("parameters", "Position"),
          ref("parameters", "Consistency"),
          ref("parameters", "IfNoneMatch"),
        ]
      : [
          ref("parameters", "IdempotencyKey"),
          ref("parameters", "Session"),
          ...(operation.kind === "stream" ? [ref("parameters", "Position")] : []),
        ],
    ...(isRead ? {} : { requestBody: requestBody(operation, schemas) }),
    responses: { ...successes(operation, schemas), ...refusals(operation) },
  };
}

function descriptionOf(operation: Operation): string {
  const lines = [`Access: ${operation.policy.claim}.`];
  if (operation.accepts === "blob")
    lines.push(
      "Upload the file to `/api/v1/uploads` first (with the tus protocol), then send its id as `uploadId`.",
    );
  if (operation.returns === "blob" || operation.returns === "archive")
    lines.push("Redirects to the file. With `Accept: application/json`, returns its address instead.");
  if (operation.returns === "text")
    lines.push(
      "Returns the text. With `Accept: application/json`, returns it as JSON, with all other fields.",
    );
  if (operation.returns === "blobs") lines.push("Each file in the response has a short-lived `url`.");
  if (operation.stream !== null)
    lines.push(
      "Answers with server-sent events. Each `chunk` has one of the fields of the response. The last event is `end` " +
        "with the `position`, or `error` with a problem document. Without one of them, the answer is incomplete.",
      `Close the connection to cancel. A comment arrives every ${heartbeatMs / 1_000} seconds while the server is working. ` +
        `After ${operation.stream.deadlineMs / 1_000} seconds, the stream ends with \`deadline_exceeded\`.`,
    );
  return lines.join("\n\n");
}

function queryParameters(operation: RegisteredOperation, schemas: SchemaShelf): JsonValue[] {
  const whole = schemas.take(operation.input, "input");
  const properties = whole.properties as JsonObject;
  const required = Array.isArray(whole.required) ? whole.required : [];
  return queryFields(operation.input).map(({ name, encoding }) => {
    const schema = properties[name] as JsonObject;
    const { description } = schema;
    const shared = {
      name,
      in: "query",
      required: required.includes(name),
      ...(description === undefined ? {} : { description }),
    };
    return encoding === "json"
      ? { ...shared, content: { "application/json": { schema } } }
      : { ...shared, schema, ...(encoding === "repeat" ? { style: "form", explode: true } : {}) };
  });
}

function requestBody(operation: RegisteredOperation, schemas: SchemaShelf): JsonObject {
  const examples = operation.examples.map(({ summary, input }, index) => [
    `example${index + 1}`,
    { summary, value: input as JsonValue },
  ]);
  const schema = schemas.take(operation.input, "input");
  return {
    required: Array.isArray(schema.required) && schema.required.length > 0,
    content: {
      "application/json": {
        schema,
        ...(examples.length === 0 ? {} : { examples: Object.fromEntries(examples) as JsonObject }),
      },
    },
  };
}

function successes(operation: RegisteredOperation, schemas: SchemaShelf): JsonObject {
  const schema = schemas.take(operation.output, "output");
  if (operation.kind === "stream")
    return {
      "200": {
        description: "The answer has started. The schema describes the data of each `chunk` event.",
        headers: { "X-Request-Id": ref("headers", "RequestId") },
        content: { "text/event-stream": { schema } },
      },
    };
  const isRead = operation.kind === "read";
  const headers = {
    "Lyceum-Position": ref("headers", "Position"),
    "X-Request-Id": ref("headers", "RequestId"),
    ...(isRead ? { ETag: ref("headers", "ETag") } : { "Lyceum-Replayed": ref("headers", "Replayed") }),
  };
  const isAddress = operation.returns === "blob" || operation.returns === "archive";
  const output = isAddress ? { allOf: [schema, urlBeside] } : schema;
  const content = {
    "application/json": { schema: output },
    ...(operation.returns === "text" ? { "text/*": { schema: { type: "string" } } } : {}),
  };
  return {
    "200": { description: "Done.", headers, content },
    ...(isAddress
      ? { "303": { description: "The file is at the address in `Location`, which works for a short time." } }
      : {}),
    ...(isRead && !isAddress
      ? { "304": { description: "Nothing has changed since the response with this `ETag`." } }
      : {}),
  };
}

/** One response per status, with its error codes. */
function refusals(operation: Operation): JsonObject {
  const codes: DeclaredRefusals = {
    invalid_input: "invalid_input",
    rate_limited: "rate_limited",
    ...(operation.policy.claim === "anyone"
      ? {}
      : {
          unauthenticated: "unauthenticated",
          forbidden: "forbidden",
          closed_book: "forbidden",
          not_found: "not_found",
        }),
    ...(operation.kind === "stream"
      ? { too_large: "too_large", deadline_exceeded: "failed_precondition" }
      : {}),
    ...(operation.writes
      ? {
          conflict: "conflict",
          too_large: "too_large",
          course_archived: "failed_precondition",
          muted: "forbidden",
        }
      : {}),
    ...(operation.accepts === null ? {} : { upload_missing: "invalid_input" }),
    ...operation.refusals,
  };
  const byStatus = new Map<number, { title: string; codes: string[] }>();
  const add = (kind: RefusalKind | "unavailable" | "bug", code: string) => {
    const { http, title } = failureTable[kind];
    const known = byStatus.get(http) ?? { title, codes: [] };
    byStatus.set(http, { title, codes: [...known.codes, code] });
  };
  for (const [code, kind] of Object.entries(codes)) add(kind, code);
  add("unavailable", "unavailable");
  add("bug", "bug");
  return Object.fromEntries(
    [...byStatus].map(([status, { title, codes: stands }]) => [
      String(status),
      {
        description: `${title}: ${stands.map((code) => `\`${code}\``).join(", ")}.`,
        content: {
          "application/problem+json": {
            schema: { allOf: [ref("schemas", "Problem"), { properties: { code: { enum: stands } } }] },
          },
        },
      },
    ]),
  );
}

const urlBeside: JsonObject = {
  type: "object",
  properties: {
    url: { type: "string", description: "The address of the file, which works for a short time." },
  },
  required: ["url"],
};
