/**
 * LTI Dynamic Registration 1.0, as the platform. An admin opens the tool's URL with a token that works once, and the tool
 * sends its settings. It stays turned off until an admin has seen what it asks for.
 */
import { z } from "zod";
import { type Endpoint, type EndpointRequest, escapeHtml, jsonReply } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { changedBy } from "#slices/courses/api.ts";
import { claim, gradeScopes, messageType, scope } from "../protocol/claims.ts";
import {
  invalidMessage,
  messageRefusals,
  nonceId,
  parseJson,
  parseMessage,
  spendNonce,
} from "../protocol/messages.ts";
import { browserEndpoint, noticePage } from "../protocol/pages.ts";
import { paths, withQuery } from "../protocol/paths.ts";
import { managesRegistrations, registrationRefusals } from "../registrations.ts";
import { choosingMs, ToolSettings, urlField } from "../schema.ts";
import { operation } from "../tables.ts";
import { insertTool, scopesOf, sentCustom } from "./tools.ts";

const pagePurpose = "lti-registration-page";
const tokenPurpose = "lti-tool-registration";

export const beginToolRegistration = operation({
  name: "lti.beginToolRegistration",
  summary: "Starts to register an LTI tool with its registration URL. Continue in a browser.",
  kind: "command",
  input: z.strictObject({ registrationUrl: urlField("The tool's URL for dynamic registration.") }),
  output: z.object({
    registrationId: z.string(),
    registrationUrl: z.string(),
    startedBy: z.string(),
    expiresAt: z.int(),
    url: z.string().meta({ description: "Open it within an hour. It registers one tool." }),
  }),
  policy: managesRegistrations,
  handle: async ({ input, actor, now, newId }) => ({
    ...input,
    registrationId: newId(),
    startedBy: changedBy(actor),
    expiresAt: now + choosingMs,
  }),
  secrets: {
    url: async ({ output, services }) =>
      withQuery(services.publicUrl() + paths.registrationPage, {
        ticket: await services.tokens.seal(pagePurpose, output, output.expiresAt),
      }),
  },
});

const leaveWhenClosed = `addEventListener("message", ({ data, origin }) => {
  const { src } = document.querySelector("iframe");
  if (origin === new URL(src).origin && data?.subject === "org.imsglobal.lti.close") location.replace("/integrations/lti");
})`;

/**
 * A separate page for the registration. The tool reports that it's done with a message to the window that opened it, and the
 * app's own pages are isolated from such messages.
 */
const registrationPage = browserEndpoint({
  title: "Couldn't register the tool",
  path: paths.registrationPage,
  methods: ["GET"],
  async handle({ query, services, now }) {
    const ticket = await services.tokens.open(pagePurpose, query.get("ticket") ?? "", now);
    if (ticket === null) throw invalidMessage("This link has expired.");
    const { registrationUrl, ...claims } = ticket;
    const url = escapeHtml(
      withQuery(String(registrationUrl), {
        openid_configuration: services.publicUrl() + paths.configuration,
        registration_token: await services.tokens.seal(tokenPurpose, claims, Number(ticket.expiresAt)),
      }),
    );
    return noticePage({
      title: "Register a tool",
      body: `<p>Follow the tool's steps below. If nothing appears, <a href="${url}" target="_blank" rel="opener">open them in a new tab</a>.</p>
        <iframe title="The tool's registration" src="${url}"></iframe><p><a href="/integrations/lti">Back to Lyceum</a></p>`,
      script: leaveWhenClosed,
      frameSources: "https: http:",
      frameAncestors: "'none'",
    });
  },
});

const configuration: Endpoint = {
  path: paths.configuration,
  methods: ["GET"],
  async handle({ services }) {
    const issuer = services.publicUrl();
    return jsonReply({
      issuer,
      authorization_endpoint: issuer + paths.authorize,
      token_endpoint: issuer + paths.token,
      jwks_uri: issuer + paths.jwks,
      registration_endpoint: issuer + paths.registration,
      token_endpoint_auth_methods_supported: ["private_key_jwt"],
      token_endpoint_auth_signing_alg_values_supported: ["RS256"],
      id_token_signing_alg_values_supported: ["RS256"],
      scopes_supported: ["openid", ...gradeScopes, scope.readMembers],
      response_types_supported: ["id_token"],
      subject_types_supported: ["public"],
      claims_supported: ["iss", "sub", "name", "email"],
      [claim.platformConfiguration]: {
        product_family_code: "lyceum",
        version: "1",
        messages_supported: [{ type: messageType.resourceLink }, { type: messageType.deepLinking }],
      },
    });
  },
};

const Registration = z.looseObject({
  client_name: z.string(),
  initiate_login_uri: z.string(),
  redirect_uris: z.array(z.string()).min(1),
  jwks_uri: z.string(),
  scope: z.string().default(""),
  [claim.toolConfiguration]: z.looseObject({
    target_link_uri: z.string(),
    custom_parameters: z.unknown().optional(),
    claims: z.array(z.string()).default([]),
    messages: z
      .array(z.looseObject({ type: z.string(), target_link_uri: z.string().optional() }))
      .default([]),
  }),
});

function settingsFrom(registration: z.output<typeof Registration>): ToolSettings {
  const { target_link_uri, custom_parameters, claims, messages } = registration[claim.toolConfiguration];
  const scopes = registration.scope.split(" ");
  const deepLinking = messages.find(({ type }) => type === messageType.deepLinking);
  const settings = {
    name: registration.client_name,
    loginUrl: registration.initiate_login_uri,
    launchUrl: target_link_uri,
    deepLinkUrl: deepLinking === undefined ? null : (deepLinking.target_link_uri ?? target_link_uri),
    redirectUrls: registration.redirect_uris,
    jwksUrl: registration.jwks_uri,
    custom: parseMessage(sentCustom, custom_parameters, "custom_parameters"),
    sharesIdentity: claims.includes("name") || claims.includes("email"),
    sendsGrades: gradeScopes.some((each) => scopes.includes(each)),
    readsMembers: scopes.includes(scope.readMembers),
    isEnabled: false,
  };
  return parseMessage(ToolSettings, settings, "The registration");
}

export const acceptToolRegistration = operation({
  name: "lti.acceptToolRegistration",
  summary: "Saves the settings that a tool has sent.",
  kind: "command",
  input: z.strictObject({ registrationId: z.string(), startedBy: z.string(), tool: ToolSettings }),
  output: z.object({ toolId: z.string(), scopes: z.array(z.string()) }),
  policy: systemOnly,
  refusals: { ...messageRefusals, ...registrationRefusals },
  async handle(context) {
    const { registrationId, startedBy, tool } = context.input;
    if (!(await spendNonce(context, nonceId(tokenPurpose, registrationId))))
      throw invalidMessage("This registration token was already used.");
    const row = await insertTool(context, tool, startedBy);
    return { toolId: row.id, scopes: scopesOf(row) };
  },
});

async function register({ header, body, services, now, call }: EndpointRequest) {
  const token = /^Bearer (.+)$/i.exec(header("authorization") ?? "")?.[1] ?? "";
  const ticket = await services.tokens.open(tokenPurpose, token, now);
  if (ticket === null) return jsonReply({ error: "invalid_token" }, { status: 401 });
  const registration = parseMessage(Registration, parseJson(body), "The registration");
  const { toolId, scopes } = await call(acceptToolRegistration, {
    registrationId: String(ticket.registrationId),
    startedBy: String(ticket.startedBy),
    tool: settingsFrom(registration),
  });
  return jsonReply({
    ...registration,
    client_id: toolId,
    scope: scopes.join(" "),
    [claim.toolConfiguration]: { ...registration[claim.toolConfiguration], deployment_id: toolId },
  });
}

const registration: Endpoint = {
  path: paths.registration,
  methods: ["POST"],
  handle: (request) =>
    register(request).catch((error: unknown) => {
      if (!(error instanceof Refusal)) throw error;
      return jsonReply(
        { error: "invalid_client_metadata", error_description: error.message },
        { status: 400 },
      );
    }),
};

export const toolRegistrationEndpoints = [configuration, registrationPage, registration];
