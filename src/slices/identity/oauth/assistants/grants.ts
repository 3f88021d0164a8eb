/** The code and refresh grants of AI assistants. The library checks the request and PKCE. Load this file with `await import`. */
import OAuth2Server from "@node-oauth/oauth2-server";
import { z } from "zod";
import type { EndpointRequest } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type IssuedToken, oauthRefusal } from "#kernel/declare/token-endpoint.ts";
import { clientHashOf } from "./authorize-assistant.ts";
import { isOurResource } from "./clients.ts";
import { connectionEnded, Grant, issueAssistantTokens } from "./issue-assistant-tokens.ts";

const Code = Grant.extend({ redirectUri: z.string(), codeChallenge: z.string() });
/**
 * An expiry date for the OAuth library that never comes. Sealed tokens expire by the school's clock, whereas the library would
 * use the machine's.
 */
const never = new Date(8e15);
const clientOf = (id: string) => ({ id, grants: ["authorization_code", "refresh_token"] });

/** Exchanges a code or a refresh token. */
export async function grantToAssistant(request: EndpointRequest): Promise<IssuedToken> {
  const { form, services } = request;
  if (!isOurResource(form.get("resource"), services.publicUrl()))
    throw oauthRefusal("invalid_target", "This school only gives tokens for its own MCP server.");
  const server = new OAuth2Server({
    model: modelFor(request),
    requirePKCE: true,
    requireClientAuthentication: { authorization_code: false, refresh_token: false },
  });
  const asked = new OAuth2Server.Request({
    method: "POST",
    query: {},
    headers: { "content-type": "application/x-www-form-urlencoded", "content-length": request.body.length },
    // The person has chosen what it can do, so a scope changes nothing.
    body: { ...Object.fromEntries(form), scope: undefined },
  });
  try {
    return (await server.token(asked, new OAuth2Server.Response())).issued;
  } catch (error) {
    if (!(error instanceof OAuth2Server.OAuthError)) throw error;
    throw error.inner ?? new Refusal(error.name, error.message, { kind: "unauthenticated" });
  }
}

/** Nothing is spent before `saveToken`, which does it in one transaction. So a code without its verifier harms no one. */
function modelFor({
  services,
  now,
  call,
}: EndpointRequest): OAuth2Server.AuthorizationCodeModel & OAuth2Server.RefreshTokenModel {
  return {
    // The client was checked when the person connected it. Now it only has to be the same one.
    getClient: async (clientId) => clientOf(clientHashOf(clientId)),
    async getAuthorizationCode(authorizationCode) {
      const code = Code.safeParse(await services.tokens.open("assistant-code", authorizationCode, now)).data;
      return (
        code && {
          ...code,
          authorizationCode,
          codeChallengeMethod: "S256",
          expiresAt: never,
          client: clientOf(code.clientHash),
          user: code,
        }
      );
    },
    async getRefreshToken(refreshToken) {
      const grant = Grant.safeParse(await services.tokens.open("assistant-refresh", refreshToken, now)).data;
      return grant && { refreshToken, client: clientOf(grant.clientHash), user: grant };
    },
    revokeAuthorizationCode: async () => true,
    revokeToken: async () => true,
    async saveToken(_proposed, client, user) {
      const { next, accessToken, refreshToken } = await call(issueAssistantTokens, Grant.parse(user));
      if (next === null || accessToken === null || refreshToken === null) throw connectionEnded();
      const issued: IssuedToken = {
        access_token: accessToken,
        refresh_token: refreshToken,
        expires_in: Math.floor((next.expiresAt - now) / 1_000),
      };
      return { accessToken, client, user, issued };
    },
    // The library's types require these two methods, but they're unused: the kernel checks tokens, and `authorizeAssistant` makes codes.
    getAccessToken: async () => null,
    saveAuthorizationCode: async () => null,
  };
}
