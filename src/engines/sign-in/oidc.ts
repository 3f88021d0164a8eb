/** OpenID Connect: the authorization code flow with PKCE, `state` and `nonce`, as RFC 9700 asks. */
import { LRUCache } from "lru-cache";
import type { Configuration, CustomFetch, ServerMetadata } from "openid-client";
import { minuteMs } from "#base/time-units.ts";
import type { Outbound } from "../outbound/port.ts";
import {
  type Claim,
  claimsOf,
  emailFields,
  findClaim,
  type NameClaims,
  nameIn,
  type Profile,
  ProviderFailure,
  valuesOf,
} from "./port.ts";

/** How Lyceum is registered at a provider. */
export interface OauthClient {
  readonly outbound: Outbound;
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** Separated by spaces. */
  readonly scopes: string;
  /** Each provider has its own, so that one can't pass for another (RFC 9700 §4.4.2.2). */
  readonly redirectUri: string;
}

/** The secrets of one attempt. */
export interface Handshake {
  readonly state: string;
  readonly nonce: string;
  readonly codeVerifier: string;
}

/** Claims about the token and not the person, which would only clutter a test's result. */
const tokenClaims = ["exp", "iat", "nbf", "jti", "nonce", "at_hash", "auth_time", "sid", "typ", "azp"];

const nameClaims: NameClaims = {
  full: ["name"],
  given: ["given_name"],
  family: ["family_name"],
  other: ["nickname", "preferred_username"],
};

/** Caches each provider's configuration, which also holds its signing keys, so most sign-ins fetch neither keys nor metadata. */
const configurations = new LRUCache<string, Promise<Configuration>>({ max: 50, ttl: 10 * minuteMs });

/** The provider's metadata. The library refuses it if it names another issuer. */
export async function discover(outbound: Outbound, issuer: string): Promise<ServerMetadata> {
  const library = await import("openid-client");
  const found = await library.discovery(new URL(issuer), "discovery", undefined, undefined, {
    [library.customFetch]: guardedFetch(outbound),
    execute: [library.allowInsecureRequests],
  });
  const metadata = found.serverMetadata();
  if (metadata.issuer.includes("{tenantid}"))
    throw new ProviderFailure("invalid", "This address is for all of Microsoft. Use your tenant's ID.");
  return metadata;
}

/** Where to send the browser. */
export async function oidcSignInUrl(client: OauthClient, handshake: Handshake): Promise<string> {
  return authorizationUrl(await configurationOf(client), client, handshake, { nonce: handshake.nonce });
}

/** Exchanges the code in `query`, and checks the ID token's signature, issuer, audience, times and nonce. */
export async function acceptOidc(client: OauthClient, handshake: Handshake, query: string): Promise<Profile> {
  const library = await import("openid-client");
  const configuration = await configurationOf(client);
  const tokens = await exchangeCode(configuration, client, { ...handshake, query, isOidc: true });
  const idToken = tokens.claims();
  if (idToken === undefined) throw new ProviderFailure("invalid", "The provider sent no ID token.");
  const inToken = claimsOf(idToken);
  if (configuration.serverMetadata().userinfo_endpoint === undefined)
    return profileOf(idToken.sub, inToken, []);
  // Many providers keep ID tokens small, and only send the email address or the groups here.
  const userInfo = await library
    .fetchUserInfo(configuration, tokens.access_token, idToken.sub)
    .catch((error: unknown) => {
      const isAboutOther =
        error instanceof library.ClientError && error.code === "OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED";
      // Others, such as AD FS, put everything into the token and refuse this request.
      if (isAboutOther || emailsIn(inToken).length === 0) throw error;
      return {};
    });
  return profileOf(idToken.sub, inToken, claimsOf(userInfo));
}

/** Azure AD B2C calls it `emails`. */
function emailsIn(claims: readonly Claim[]): readonly string[] {
  return (findClaim(claims, "email") ?? findClaim(claims, "emails"))?.values ?? [];
}

function profileOf(subject: string, inToken: readonly Claim[], inUserInfo: readonly Claim[]): Profile {
  const claims = [...inToken, ...inUserInfo.filter(({ name }) => findClaim(inToken, name) === undefined)];
  const emails = emailsIn(claims);
  // Only take `email_verified` from a source that names the same address. Otherwise the flag for one address would vouch for another.
  const [verified] = [inToken, inUserInfo]
    .filter((source) => emailsIn(source).join() === emails.join())
    .flatMap((source) => valuesOf(source, "email_verified"));
  return {
    subject,
    name: nameIn(claims, nameClaims),
    ...emailFields(emails),
    isEmailVerified: verified === undefined ? null : /^(true|1)$/i.test(verified),
    claims: claims.filter(({ name }) => !tokenClaims.includes(name)),
  };
}

/** The library's own rule for HTTPS is turned off, because `outbound` has one that the operator can set. */
export async function configure(client: OauthClient, metadata: ServerMetadata): Promise<Configuration> {
  const library = await import("openid-client");
  const authenticate = metadata.token_endpoint_auth_methods_supported?.includes("client_secret_post")
    ? library.ClientSecretPost(client.clientSecret)
    : library.ClientSecretBasic(client.clientSecret);
  const configuration = new library.Configuration(metadata, client.clientId, undefined, authenticate);
  configuration[library.customFetch] = guardedFetch(client.outbound);
  library.allowInsecureRequests(configuration);
  library.enableNonRepudiationChecks(configuration);
  return configuration;
}

/** The authorization request of RFC 6749 §4.1.1. */
export async function authorizationUrl(
  configuration: Configuration,
  client: OauthClient,
  { state, codeVerifier }: Handshake,
  parameters: Readonly<Record<string, string>> = {},
): Promise<string> {
  const library = await import("openid-client");
  return library.buildAuthorizationUrl(configuration, {
    redirect_uri: client.redirectUri,
    scope: client.scopes,
    state,
    code_challenge: await library.calculatePKCECodeChallenge(codeVerifier),
    code_challenge_method: "S256",
    ...parameters,
  }).href;
}

/** The token request of RFC 6749 §4.1.3. */
export async function exchangeCode(
  configuration: Configuration,
  { redirectUri }: OauthClient,
  callback: Handshake & { readonly query: string; readonly isOidc: boolean },
) {
  const library = await import("openid-client");
  try {
    return await library.authorizationCodeGrant(configuration, new URL(`${redirectUri}?${callback.query}`), {
      expectedState: callback.state,
      pkceCodeVerifier: callback.codeVerifier,
      ...(callback.isOidc && { expectedNonce: callback.nonce }),
    });
  } catch (error) {
    if (error instanceof library.WWWAuthenticateChallengeError)
      throw new ProviderFailure("invalid", "The provider refused the client ID or the client secret.");
    if (!(error instanceof library.AuthorizationResponseError || error instanceof library.ResponseBodyError))
      throw error;
    const message = `The provider answered: ${error.error_description ?? error.error}`;
    throw new ProviderFailure(error.error === "access_denied" ? "denied" : "invalid", message);
  }
}

/** The provider's cached configuration. Anyone can start a sign-in, so concurrent ones share one discovery request. */
function configurationOf(client: OauthClient): Promise<Configuration> {
  const key = JSON.stringify([client.redirectUri, client.issuer, client.clientId, client.clientSecret]);
  const known = configurations.get(key);
  if (known !== undefined) return known;
  const configuration = discover(client.outbound, client.issuer).then((metadata) =>
    configure(client, metadata),
  );
  configurations.set(key, configuration);
  configuration.catch(() => configurations.delete(key));
  return configuration;
}

function guardedFetch(outbound: Outbound): CustomFetch {
  return (url, options) => outbound.request(url, options as RequestInit);
}
