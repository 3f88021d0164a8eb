/** The known attacks on OAuth 2.0 and OpenID Connect clients (RFC 9700), from docs/design/integration-attacks.md. */
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { after, test } from "node:test";
import { SignJWT, UnsecuredJWT } from "jose";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { codeOf } from "#kernel/testing.ts";
import { clientSecret, openOauthProvider, type Tampering } from "./testing/oauth-provider.ts";
import { openSsoSchool, publicUrl } from "./testing/school.ts";

const school = await openSsoSchool({ after });
const [honest, hostile] = [await openOauthProvider({ after }), await openOauthProvider({ after })];
const rules = {
  domains: ["lindenhof.example"],
  createsAccounts: true,
  linksByEmail: true,
  defaultRole: "student",
};
const ada = { sub: "ada", email: school.student.email, email_verified: true };
const mallory = { sub: "mallory", email: "mallory@lindenhof.example", email_verified: true };
const providerId = await school.connect("oidc", { ...honest.settings, rules }, honest.as(ada));
const hostileId = await school.connect("oidc", hostile.settings, hostile.as(ada));
const finish = async (tokens: JsonObject) => codeOf(await school.call(null, "sso.finishSignIn", tokens));
const otherKey = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey;
const signedWith = (alg: string, key: typeof otherKey | Uint8Array): Tampering => ({
  sign: (claims) => new SignJWT(claims).setProtectedHeader({ alg }).sign(key),
});

/** The claims, what else is changed, and the reason for which it must fail. */
const forgeries: Readonly<Record<string, readonly [JsonObject, Tampering, RegExp]>> = {
  "signed by another key": [{}, signedWith("RS256", otherKey), /signature verification failed/],
  unsigned: [{}, { sign: (claims) => new UnsecuredJWT(claims).encode() }, /alg/],
  "signed with the client secret": [{}, signedWith("HS256", Buffer.from(clientSecret)), /alg/],
  expired: [{ exp: 1_000_000_000 }, {}, /"exp"/],
  "for another client": [{ aud: "shop" }, {}, /"aud"/],
  "from another issuer": [{ iss: hostile.issuer }, {}, /"iss"/],
  "from an earlier sign-in": [{ nonce: "earlier" }, {}, /"nonce"/],
  "with user info about someone else": [{}, { userInfo: { sub: "grace" } }, /"sub"/],
};

for (const [title, [claims, tampering, reason]] of Object.entries(forgeries))
  test(`refused: an ID token ${title}`, async () => {
    const visit = honest.as({ ...ada, ...claims }, tampering);
    assert.match((await school.runTest(providerId, visit)).failure ?? "", reason);
    assert.equal(codeOf(await school.signIn(providerId, visit)), "provider_failed");
  });

test("we only ask for a code, with PKCE and one exact redirect URI", async () => {
  const asked = new URL((await school.begin(providerId)).url).searchParams;
  assert.deepEqual(
    ["response_type", "code_challenge_method", "redirect_uri"].map((name) => asked.get(name)),
    ["code", "S256", `${publicUrl}/sso/${providerId}/callback`],
  );
});

test("code injection: a stolen code is useless in the thief's own attempt", async () => {
  const [victim, thief] = [await school.begin(providerId), await school.begin(providerId)];
  const stolen = new URL(honest.as(ada)(victim.url).url);
  stolen.searchParams.set("state", new URL(thief.url).searchParams.get("state") ?? "");
  assert.equal(await finish(await school.tokensOf(thief, { url: stolen.href })), "provider_failed");
});

test("login CSRF: an attacker's callback doesn't sign the victim in", async () => {
  const [victim, attacker] = [await school.begin(providerId), await school.begin(providerId)];
  assert.equal(
    await finish(await school.tokensOf(victim, honest.as(mallory)(attacker.url))),
    "attempt_ended",
  );
});

test("an attacker can't collect a sign-in that they lured someone into", async () => {
  const { url, attemptToken } = await school.begin(providerId);
  const callback = honest.as(ada)(url);
  await school.comeBack(callback);
  assert.equal(await finish({ attemptToken, resultToken: attemptToken }), "attempt_ended");
  assert.equal(await school.comeBack(callback), "/sso/finish#ended");
});

test("mix-up: the honest provider's code never reaches a hostile one", async () => {
  const begun = await school.begin(hostileId);
  const forwarded = new URL(begun.url);
  forwarded.searchParams.set("redirect_uri", `${publicUrl}/sso/${providerId}/callback`);
  const before = hostile.received.length;
  assert.equal(await school.comeBack(honest.as(ada)(forwarded.href)), "/sso/finish#ended");
  const named = await school.signIn(hostileId, (url) => ({
    url: `${honest.as(ada)(url).url}&iss=${honest.issuer}`,
  }));
  assert.equal(codeOf(named), "provider_failed");
  assert.equal(hostile.received.length, before);
});

test("the same subject at another issuer is someone else", async () => {
  assert.equal((await school.mustSignIn(providerId, honest.as(ada))).person?.id, school.student.id);
  const { token, emailToProve } = await school.mustSignIn(hostileId, hostile.as(ada));
  assert.deepEqual([token, emailToProve], ["", ada.email]);
});

test("an unverified or look-alike address gets no one's account", async () => {
  const email = "zoe@lindenhof.example";
  const tryAs = async (claims: JsonObject, tampering?: Tampering) =>
    codeOf(await school.signIn(providerId, honest.as({ sub: "thief", ...claims }, tampering)));
  assert.equal(await tryAs({ email, email_verified: false }), "email_unverified");
  assert.equal(await tryAs({ email, email_verified: "false" }), "email_unverified");
  assert.equal(
    await tryAs({ email, email_verified: false }, { userInfo: { ...mallory, sub: "thief" } }),
    "email_unverified",
  );
  assert.equal(await tryAs({ email: "zo\u200be@lindenhof.example", email_verified: true }), "no_email");
  assert.equal(await tryAs({ email: "zoe@evil.lindenhof.example", email_verified: true }), "other_domain");
});

test("nOAuth: Microsoft's address only counts if the tenant owns its domain", async () => {
  const grace = { sub: "grace", email: school.instructor.email };
  const microsoftId = await school.connect(
    "microsoft",
    { ...hostile.settings, rules },
    hostile.as({ ...grace, xms_edov: true }),
  );
  assert.equal(codeOf(await school.signIn(microsoftId, hostile.as(grace))), "email_unverified");
  const { person } = await school.mustSignIn(microsoftId, hostile.as({ ...grace, xms_edov: true }));
  assert.equal(person?.id, school.instructor.id);
});

test("a callback leaks nothing, and only leads to our own page", async () => {
  const { url } = honest.as(ada)((await school.begin(providerId)).url);
  const { status, headers } = await school.send(`${url}&next=https://evil.example`);
  assert.match(headers.get("location") ?? "", /^\/sso\/finish#[\w.-]+$/);
  assert.deepEqual(
    [status, headers.get("referrer-policy"), headers.get("cache-control"), headers.get("set-cookie")],
    [303, "same-origin", "no-store", null],
  );
});

test("an issuer in a private network is refused, and a secret doesn't follow a new address", async () => {
  const { connection, secret } = honest.settings;
  const inside = await school.update(providerId, {
    connection: { ...connection, url: "https://169.254.169.254" },
    secret,
  });
  assert.match("failure" in inside ? inside.failure.message : "", /private network/);
  assert.equal(
    codeOf(await school.update(providerId, { connection: hostile.settings.connection })),
    "invalid_input",
  );
});

test("an attempt expires", async () => {
  const begun = await school.begin(providerId);
  const tokens = await school.tokensOf(begun, honest.as(ada)(begun.url));
  school.clock.advance(hourMs);
  assert.equal(await finish(tokens), "attempt_ended");
});
