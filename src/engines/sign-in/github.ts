/**
 * GitHub has plain OAuth 2.0 and no ID token, so its API says who has signed in. That is safe because we get the token
 * ourselves, for our own client, and never accept one from a browser.
 */
import type { Configuration } from "openid-client";
import { z } from "zod";
import { authorizationUrl, configure, exchangeCode, type Handshake, type OauthClient } from "./oidc.ts";
import { claimsOf, emailFields, type Profile, ProviderFailure } from "./port.ts";

const User = z.object({ id: z.int(), login: z.string(), name: z.string().nullable() });
const Emails = z.array(z.object({ email: z.string(), primary: z.boolean(), verified: z.boolean() }));
const Teams = z.array(z.object({ slug: z.string(), organization: z.object({ login: z.string() }) }));

const teamsPerPage = 100;
const teamPagesMax = 5;

/** Where to send the browser. */
export async function githubSignInUrl(client: OauthClient, handshake: Handshake): Promise<string> {
  return authorizationUrl(await configurationOf(client), client, handshake);
}

/** Exchanges the code in `query`. */
export async function acceptGithub(
  client: OauthClient,
  callback: Handshake & { readonly query: string },
): Promise<Profile> {
  const configuration = await configurationOf(client);
  const { access_token: token } = await exchangeCode(configuration, client, { ...callback, isOidc: false });
  const api = client.issuer === "https://github.com" ? "https://api.github.com" : `${client.issuer}/api/v3`;
  async function get(path: string): Promise<unknown> {
    const headers = { authorization: `Bearer ${token}`, accept: "application/vnd.github+json" };
    const response = await client.outbound.request(`${api}${path}`, { headers });
    if (!response.ok) throw new ProviderFailure("invalid", `GitHub answered ${response.status} for ${path}.`);
    return response.json();
  }
  const { id, login, name } = User.parse(await get("/user"));
  const emails = Emails.parse(await get("/user/emails"))
    .filter((each) => each.verified)
    .sort((one, other) => Number(other.primary) - Number(one.primary))
    .map((each) => each.email);
  return {
    // Not the login, which anyone can take once its owner has renamed their account.
    subject: String(id),
    name: name ?? login,
    ...emailFields(emails),
    isEmailVerified: true,
    claims: claimsOf({
      id,
      login,
      name,
      email: emails,
      teams: client.scopes.includes("read:org") ? await allTeams(get) : null,
    }),
  };
}

/** The person's GitHub teams, as `organization/team`. Null if there are too many to fetch. */
async function allTeams(get: (path: string) => Promise<unknown>): Promise<string[] | null> {
  const teams: string[] = [];
  for (let page = 1; page <= teamPagesMax; page++) {
    const some = Teams.parse(await get(`/user/teams?per_page=${teamsPerPage}&page=${page}`));
    teams.push(...some.map(({ organization, slug }) => `${organization.login}/${slug}`));
    if (some.length < teamsPerPage) return teams;
  }
  return null;
}

function configurationOf(client: OauthClient): Promise<Configuration> {
  // GitHub names this issuer in its callback (RFC 9207).
  const issuer = `${client.issuer}/login/oauth`;
  return configure(client, {
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/access_token`,
    token_endpoint_auth_methods_supported: ["client_secret_post"],
  });
}
