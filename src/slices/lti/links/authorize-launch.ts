/** The second step of launching a tool: it asks for an ID token, and gets it if all fits (Security Framework §5.1.1.2). */

import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { formPost, redirectTo } from "#kernel/declare/endpoint.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { logDisclosure } from "#slices/consent/api.ts";
import { roleOf } from "#slices/courses/api.ts";
import { findLaunch, updateLaunch } from "../launches/launches.ts";
import { claim } from "../protocol/claims.ts";
import { signReply } from "../protocol/keys.ts";
import { invalidMessage, messageRefusals, parseMessage } from "../protocol/messages.ts";
import { browserEndpoint } from "../protocol/pages.ts";
import { paths, withQuery } from "../protocol/paths.ts";
import { foreignText, launchMs, urlLengthMax } from "../schema.ts";
import { type LtiToolsTable, operation } from "../tables.ts";
import { findEnabledTool, toolOfRow } from "../tools/tools.ts";
import { launchClaims } from "./launch-claims.ts";
import { completeLink, linkRows } from "./links.ts";

const parameter = foreignText(urlLengthMax).default("");
const AuthenticationRequest = z.object({
  scope: parameter,
  response_type: parameter,
  client_id: parameter,
  redirect_uri: parameter,
  login_hint: parameter,
  lti_message_hint: parameter,
  nonce: parameter,
});

function problemWith(
  request: z.output<typeof AuthenticationRequest>,
  tool: LtiToolsTable,
  personId: string,
): string | null {
  if (request.client_id !== tool.id) return "The client_id isn't that of the tool that was opened.";
  if (!toolOfRow(tool).redirectUrls.includes(request.redirect_uri))
    return `The redirect_uri ${request.redirect_uri} isn't registered for this tool.`;
  if (request.login_hint !== personId) return "The tool has changed the login_hint.";
  if (request.response_type !== "id_token" || !request.scope.split(" ").includes("openid"))
    return "The tool must ask for the response_type id_token and the scope openid.";
  return request.nonce === "" ? "The tool sent no nonce." : null;
}

/** Returns a problem instead of refusing, so that the debugger keeps it. */
export const authorizeLaunch = operation({
  name: "lti.authorizeLaunch",
  summary: "Checks a tool's request for an ID token, and returns the token's claims.",
  kind: "command",
  input: z.strictObject({ personId: z.string(), request: AuthenticationRequest }),
  output: z.object({ claims: z.string().nullable(), problem: z.string().nullable() }),
  policy: systemOnly,
  refusals: messageRefusals,
  prepare: async ({ services }) => ({ issuer: services.publicUrl() }),
  async handle({ input: { personId, request }, facts: { issuer }, tx, now, skipAudit }) {
    // No audit entry for this step, because `beginLaunch` has recorded the launch together with the person.
    skipAudit();
    const launch = await findLaunch(tx, request.lti_message_hint, "outgoing");
    if (launch?.person_id !== personId) throw invalidMessage("This launch wasn't started with your account.");
    if (launch.state !== "started" || launch.created_at + launchMs <= now)
      throw invalidMessage("This launch was already used, or has expired.");
    const tool = await findEnabledTool(tx, launch.registration_id);
    const [link] = launch.link_id === null ? [] : await linkRows.byIds(tx, [launch.link_id]);
    if (tool === undefined || (launch.link_id !== null && link === undefined))
      throw invalidMessage("This tool is no longer available.");

    const problem = problemWith(request, tool, personId);
    if (problem !== null) {
      await updateLaunch(tx, launch.id, { state: "failed", problem });
      return { claims: null, problem };
    }
    const all = await launchClaims(tx, { issuer, launch, tool, link: link ?? null });
    const claims = { ...all, nonce: request.nonce };
    await updateLaunch(tx, launch.id, { state: "sent", claims });
    const kind = all.name === undefined ? "tool_without_name" : "tool";
    await logDisclosure({ tx, now }, { kind, personIds: [personId], recipient: tool.name });
    const isGraded = (all[claim.grades] as JsonObject | undefined)?.lineitem !== undefined;
    if (link !== undefined && !isGraded && (await roleOf(tx, link.course_id, personId)) === "student")
      await completeLink(tx, { link_id: link.id, person_id: personId, course_id: link.course_id });
    return { claims: JSON.stringify(claims), problem: null };
  },
});

export const authorizeEndpoint = browserEndpoint({
  title: "Couldn't open the tool",
  path: paths.authorize,
  methods: ["GET", "POST"],
  async handle(request) {
    // Browsers don't send the session cookie with a form from another site, but they do after a redirect.
    if (request.method === "POST")
      return redirectTo(withQuery(request.url.href, Object.fromEntries(request.form)));
    const personId = await request.signedInPersonId();
    if (personId === null) throw invalidMessage("You aren't signed in. Open the tool from your course.");
    const asked = parseMessage(
      AuthenticationRequest,
      Object.fromEntries(request.query),
      "The tool's request",
    );
    const { claims, problem } = await request.call(authorizeLaunch, { personId, request: asked });
    if (claims === null) throw invalidMessage(problem ?? "");
    const state = request.query.get("state");
    const idToken = await signReply(request, JSON.parse(claims) as JsonObject);
    return formPost(asked.redirect_uri, { id_token: idToken, ...(state !== null && { state }) });
  },
});
