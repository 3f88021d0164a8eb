/** Lyceum as an OAuth 2.0 authorization server: client credentials for programs, and codes for the command line and AI assistants. */

import { unescape as percentDecode } from "node:querystring";
import {
  type Endpoint,
  type EndpointRequest,
  jsonReply,
  mcpMetadataPath,
  mcpPath,
} from "#kernel/declare/endpoint.ts";
import { type IssuedToken, tokenEndpoint } from "#kernel/declare/token-endpoint.ts";
import { registration } from "./assistants/clients.ts";
import { cliClientId } from "./authorize-cli.ts";
import { issueClientToken } from "./issue-client-token.ts";
import { redeemCliCode } from "./redeem-cli-code.ts";

export const oauthEndpoints: readonly Endpoint[] = [
  tokenEndpoint("/oauth/token", {
    client_credentials: forProgram,
    authorization_code: (request) =>
      request.form.get("client_id") === cliClientId ? forCommandLine(request) : forAssistant(request),
    refresh_token: forAssistant,
  }),
  registration,
  {
    path: mcpMetadataPath,
    methods: ["GET"],
    handle: async ({ services }) =>
      jsonReply({
        resource: `${services.publicUrl()}${mcpPath}`,
        authorization_servers: [services.publicUrl()],
        bearer_methods_supported: ["header"],
      }),
  },
  {
    // RFC 8414, so that OAuth libraries only need the school's address.
    path: "/.well-known/oauth-authorization-server",
    methods: ["GET"],
    handle: async ({ services }) =>
      jsonReply({
        issuer: services.publicUrl(),
        authorization_endpoint: `${services.publicUrl()}/oauth/authorize`,
        token_endpoint: `${services.publicUrl()}/oauth/token`,
        registration_endpoint: `${services.publicUrl()}${registration.path}`,
        client_id_metadata_document_supported: true,
        authorization_response_iss_parameter_supported: true,
        response_types_supported: ["code"],
        grant_types_supported: ["client_credentials", "authorization_code", "refresh_token"],
        code_challenge_methods_supported: ["S256"],
        token_endpoint_auth_methods_supported: ["client_secret_basic", "client_secret_post", "none"],
      }),
  },
];

async function forProgram(request: EndpointRequest): Promise<IssuedToken> {
  const scopes = (request.form.get("scope") ?? "").split(" ").filter((scope) => scope !== "");
  const issued = await request.call(issueClientToken, { ...clientOf(request), scopes });
  return {
    access_token: issued.token,
    expires_in: secondsUntil(issued.expiresAt, request),
    ...(issued.areas.length > 0 && { scope: issued.areas.join(" ") }),
  };
}

async function forCommandLine(request: EndpointRequest): Promise<IssuedToken> {
  const { form } = request;
  const { token, session } = await request.call(redeemCliCode, {
    code: form.get("code") ?? "",
    codeVerifier: form.get("code_verifier") ?? "",
    redirectUri: form.get("redirect_uri") ?? "",
  });
  return { access_token: token, expires_in: secondsUntil(session.expiresAt, request) };
}

async function forAssistant(request: EndpointRequest): Promise<IssuedToken> {
  const { grantToAssistant } = await import("./assistants/grants.ts");
  return grantToAssistant(request);
}

/** From the Authorization header, where both parts are form-encoded, or from the form (RFC 6749 §2.3.1). */
function clientOf({ header, form }: EndpointRequest): { clientId: string; clientSecret: string } {
  const basic = /^Basic +(\S+)$/i.exec(header("authorization") ?? "")?.[1];
  if (basic === undefined)
    return { clientId: form.get("client_id") ?? "", clientSecret: form.get("client_secret") ?? "" };
  const [clientId = "", clientSecret = ""] = Buffer.from(basic, "base64")
    .toString()
    .split(":")
    .map((part) => percentDecode(part));
  return { clientId, clientSecret };
}

function secondsUntil(at: number, { now }: EndpointRequest): number {
  return Math.floor((at - now) / 1_000);
}
