/**
 * How a tool gets to use the services: an access token for a signed assertion (RFC 7523, Security Framework §4.1). The
 * token only names the tool and its scopes. Each call checks again what the admin allows, and in which courses.
 */

import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import {
  type Endpoint,
  type EndpointReply,
  type EndpointRequest,
  jsonReply,
} from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision, systemOnly } from "#kernel/declare/policy.ts";
import { oauthRefusal, tokenEndpoint } from "#kernel/declare/token-endpoint.ts";
import { archivedSince, isLiveCourse } from "#slices/courses/api.ts";
import { linksIn } from "../links/links.ts";
import { jwtBearer, messageType } from "../protocol/claims.ts";
import { nonceId, peekAt, spendNonce, verifyMessage } from "../protocol/messages.ts";
import { paths } from "../protocol/paths.ts";
import { choosingMs, messageLengthMax } from "../schema.ts";
import { type LtiTables, type LtiToolsTable, operation } from "../tables.ts";
import { findEnabledTool, scopesOf } from "../tools/tools.ts";

const tokenPurpose = "lti-access-token";

export const authenticateTool = operation({
  name: "lti.authenticateTool",
  summary: "Checks a tool's client assertion, and returns the scopes that it may have.",
  kind: "command",
  input: z.strictObject({ assertion: z.string().max(messageLengthMax) }),
  output: z.object({ toolId: z.string(), scopes: z.array(z.string()) }),
  policy: systemOnly,
  refusals: { invalid_client: "unauthenticated" },
  async prepare({ input: { assertion }, read, services, now }) {
    const toolId = z.uuid().safeParse((await peekAt(assertion))?.sub).data ?? "";
    const tool = await read((db) => findEnabledTool(db, toolId));
    if (tool === undefined)
      throw oauthRefusal("invalid_client", "This tool isn't registered, or is turned off.");
    // The framework lets `iss` be any name of the tool, so only `sub` identifies it.
    const audience = [services.publicUrl() + paths.token, services.publicUrl()];
    const expected = { jwksUrl: tool.jwks_url, audience, outbound: services.outbound, now };
    const { jti } = await verifyMessage(assertion, expected).catch((error: unknown) => {
      throw error instanceof Refusal ? oauthRefusal("invalid_client", error.message) : error;
    });
    if (!jti) throw oauthRefusal("invalid_client", "The assertion has no jti.");
    return { tool, jti };
  },
  async handle(context) {
    const { tool, jti } = context.facts;
    if (!(await spendNonce(context, nonceId("assertion", tool.id, jti))))
      throw oauthRefusal("invalid_client", "This assertion was already used.");
    context.skipAudit();
    return { toolId: tool.id, scopes: scopesOf(tool) };
  },
});

export const accessTokenEndpoint = tokenEndpoint(paths.token, {
  async client_credentials({ form, call, services, now }) {
    if (form.get("client_assertion_type") !== jwtBearer)
      throw oauthRefusal("invalid_client", `The client_assertion_type must be ${jwtBearer}.`);
    const allowed = await call(authenticateTool, { assertion: form.get("client_assertion") ?? "" });
    const asked = (form.get("scope") ?? "").split(" ");
    const scope = allowed.scopes.filter((each) => asked.includes(each)).join(" ");
    if (scope === "")
      throw oauthRefusal("invalid_scope", "The school allows this tool none of these scopes.");
    const token = await services.tokens.seal(
      tokenPurpose,
      { toolId: allowed.toolId, scope },
      now + choosingMs,
    );
    return { access_token: token, expires_in: choosingMs / 1_000, scope };
  },
});

/** Input fields of the services' operations: who calls, with which scope, and about which course. */
export const callerFields = { toolId: z.string(), scope: z.string(), courseId: z.string().max(64) } as const;
export type Caller = Readonly<Record<keyof typeof callerFields, string>>;

/** An endpoint for tools. `scopes` lists, for each method, the scopes of which the token needs one. */
export function serviceEndpoint(
  path: string,
  scopes: Partial<Record<Endpoint["methods"][number], readonly string[]>>,
  handle: (request: EndpointRequest, caller: Caller) => Promise<EndpointReply>,
): Endpoint {
  const methods = Object.keys(scopes) as Endpoint["methods"];
  return {
    path,
    methods,
    async handle(request) {
      const token = /^Bearer (.+)$/i.exec(request.header("authorization") ?? "")?.[1] ?? "";
      const claims = await request.services.tokens.open(tokenPurpose, token, request.now);
      if (claims === null) return denied(401, "invalid_token");
      const needed = Object.entries(scopes).find(([method]) => method === request.method)?.[1];
      const scope = needed?.find((each) => String(claims.scope).split(" ").includes(each));
      if (scope === undefined) return denied(403, "insufficient_scope");
      return handle(request, {
        toolId: String(claims.toolId),
        scope,
        courseId: present(request.params.courseId, "the path of a service names its course"),
      });
    },
  };
}

/** RFC 6750 §3. */
function denied(status: number, error: string): EndpointReply {
  return jsonReply({ error }, { status, headers: { "www-authenticate": `Bearer error="${error}"` } });
}

/** The tool, if it still has the scope and the course uses it. Other courses don't exist for it. */
export async function requireToolInCourse(
  db: Kysely<LtiTables>,
  { toolId, scope, courseId }: Caller,
  now: number,
): Promise<LtiToolsTable> {
  const tool = await findEnabledTool(db, toolId);
  if (tool === undefined || !scopesOf(tool).includes(scope))
    throw new Refusal("forbidden", "The school no longer allows this tool to do this.");
  const hasLink = (await linksIn(db, courseId)).some((link) => link.tool_id === toolId);
  // While an instructor chooses content, there is no link yet.
  const choosing = db
    .selectFrom("lti_launches")
    .select("id")
    .where("course_id", "=", courseId)
    .where("registration_id", "=", toolId)
    .where("message_type", "=", messageType.deepLinking)
    .where("created_at", ">", now - choosingMs);
  const isUsed = hasLink || (await choosing.limit(1).executeTakeFirst());
  if (!isUsed || !(await isLiveCourse(db, courseId))) throw refusalOfDecision(denyNotFound("course"));
  return tool;
}

export const changeRefusals = { course_archived: "failed_precondition" } as const;

/** The same for a change, which an archived course refuses. */
export async function requireToolMayChange(
  db: Kysely<LtiTables>,
  caller: Caller,
  now: number,
): Promise<void> {
  await requireToolInCourse(db, caller, now);
  if ((await archivedSince(db, [caller.courseId])).size > 0)
    throw new Refusal("course_archived", "This course is archived, so nothing can be changed.");
}
