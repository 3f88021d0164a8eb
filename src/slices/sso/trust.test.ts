/** What a provider can open and take away, when an admin may be behind it. */

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { minuteMs } from "#base/time-units.ts";
import { serveForTest } from "#engines/outbound/testing.ts";
import { codeOf } from "#kernel/testing.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { openOauthProvider } from "./testing/oauth-provider.ts";
import { openSamlProvider } from "./testing/saml-provider.ts";
import { type Finished, openSsoSchool } from "./testing/school.ts";

const school = await openSsoSchool({ after });
const rules = { domains: ["lindenhof.example"], createsAccounts: true, linksByEmail: true };
const roles = { roleClaim: "groups", roleRules: [{ value: "staff", role: "instructor" }] };
const idp = await openOauthProvider({ after });
// The tests share these, because generating their keys is slow.
const [real, forged] = [await openSamlProvider(), await openSamlProvider()];
const as = (email: string, groups = ["staff"]) => idp.as({ sub: email, email, email_verified: true, groups });
const providerId = await school.connect(
  "oidc",
  { ...idp.settings, rules: { ...rules, ...roles } },
  as("tester@lindenhof.example"),
);
const enter = (email: string, groups?: string[]) => school.mustSignIn(providerId, as(email, groups));
const me = ({ token }: { token: string }) =>
  school.must<{ isLocked: boolean; roles: string[] }>(token, "identity.whoAmI", {});
const isLocked = async (session: { token: string }) => (await me(session)).isLocked;

test("a link that the owner didn't make is locked until they enter their password there", async () => {
  const { student } = school;
  const linked = await enter(student.email);
  assert.deepEqual([await isLocked(linked), await isLocked(student)], [true, false]);
  await school.must(linked.token, "identity.unlockPrivateData", { currentPassword: fixturePassword });
  assert.equal(await isLocked(await enter(student.email)), false);
});

test("so is a link that a merge brings, and starting over there locks the other ways in", async () => {
  const [puppet, owner] = [await enter("puppet@lindenhof.example"), await enter("lin@lindenhof.example")];
  await school.must(school.admin.token, "identity.mergePeople", {
    fromId: puppet.person?.id ?? "",
    intoId: owner.person?.id ?? "",
    confirmName: "puppet",
  });
  await school.kernel.settle();
  const merged = await enter("puppet@lindenhof.example");
  assert.equal(await isLocked(merged), true);
  const unlock = async (input: object) =>
    codeOf(await school.call(merged.token, "identity.unlockPrivateData", { ...input }));
  assert.equal(await unlock({ currentPassword: "" }), "password_untrusted");
  assert.equal(await unlock({ startsOver: true }), "done");
  await assert.rejects(me(owner), { code: "unauthenticated" });
  assert.equal(await isLocked(await enter("lin@lindenhof.example")), true);
});

async function resetByMail(email: string) {
  const password = fixturePassword;
  await school.must(null, "identity.requestPasswordReset", { email });
  await school.must(null, "identity.resetPassword", { resetToken: await mailedToken(), password });
  return school.must<{ token: string }>(null, "identity.signIn", { email, password });
}

async function mailedToken(): Promise<string> {
  await school.kernel.settle();
  return JSON.stringify(school.mailer.sent.toReversed()).match(/#([\w.-]{40,})/)?.[1] ?? "";
}

test("being the first one in, or starting over, opens nothing that the mailbox's owner writes later", async () => {
  const email = "ines@lindenhof.example";
  await enter(email);
  assert.equal(await isLocked(await resetByMail(email)), false);
  const intruder = await enter(email);
  assert.equal(await isLocked(intruder), true);
  await school.must(intruder.token, "identity.unlockPrivateData", { startsOver: true });
  school.clock.advance(10 * minuteMs);
  const owner = await resetByMail(email);
  assert.equal(await isLocked(owner), true);
  await school.must(owner.token, "identity.unlockPrivateData", { startsOver: true });
  assert.equal(await isLocked(await enter(email)), true);
});

test("unlocking doesn't trust an address that the session never used", async () => {
  const [own, email] = ["jo@lindenhof.example", "j0@lindenhof.example"];
  await enter(own);
  await resetByMail(own);
  const { token, person } = await enter(own);
  await school.must(school.admin.token, "identity.updatePerson", {
    personId: person?.id ?? "",
    version: 1,
    email,
  });
  await school.must(null, "identity.confirmEmail", { confirmationToken: await mailedToken() });
  await school.must(token, "identity.unlockPrivateData", { currentPassword: fixturePassword });
  school.clock.advance(10 * minuteMs);
  assert.equal(await isLocked(await resetByMail(email)), true);
});

test("another certificate for the same issuer is locked, even if it's changed back before the sign-in ends", async () => {
  const id = await school.connect(
    "saml",
    { ...real.settings, rules: { ...rules, defaultRole: "student" } },
    real.as(),
  );
  assert.equal(await isLocked(await school.mustSignIn(id, real.as())), false);
  await school.update(id, forged.settings);
  const begun = await school.begin(id);
  const tokens = await school.tokensOf(begun, forged.as()(begun.url));
  await school.update(id, real.settings);
  assert.equal(await isLocked(await school.must<Finished>(null, "sso.finishSignIn", tokens)), true);
});

test("unlocking doesn't trust an admin's certificate next to the real one", async () => {
  const [added] = /<KeyDescriptor>.*/.exec(forged.settings.connection.metadataXml) ?? [];
  const metadataXml = real.settings.connection.metadataXml.replace("<KeyDescriptor>", `${added}$&`);
  const owner = { nameId: "other", email: school.otherStudent.email };
  const id = await school.connect("saml", { connection: { metadataXml }, rules }, real.as(owner));
  const { token } = await school.mustSignIn(id, real.as(owner));
  await school.must(token, "identity.unlockPrivateData", { currentPassword: fixturePassword });
  assert.equal(await isLocked(await school.mustSignIn(id, forged.as(owner))), true);
  await school.update(id, real.settings);
  assert.equal(await isLocked(await school.mustSignIn(id, real.as(owner))), false);
});

test("a trusted address can replace its key, but a trusted key doesn't vouch for another address", async () => {
  const [first, second] = [real, await openSamlProvider()];
  let served = first;
  await using host = await serveForTest(() => new Response(served.settings.connection.metadataXml));
  const at = (path: string) => ({ connection: { url: host.origin + path } });
  const owner = { nameId: "uma", email: "uma@lindenhof.example" };
  const id = await school.connect(
    "saml",
    { ...at("/real"), rules: { ...rules, defaultRole: "student" } },
    first.as(owner),
  );
  const locks = [];
  for (const [path, signer] of [
    ["/real", first],
    ["/real", second],
    ["/copy", second],
    ["/copy", forged],
  ] as const) {
    served = signer;
    await school.update(id, at(path));
    locks.push(await isLocked(await school.mustSignIn(id, signer.as(owner))));
  }
  assert.deepEqual(locks, [false, false, false, true]);
});

test("a role from the provider follows it downward, even if the sign-in is then refused", async () => {
  await enter("tess@lindenhof.example");
  assert.deepEqual((await enter("tess@lindenhof.example", ["alumni"])).person?.roles, ["student"]);
  const { instructor } = school;
  await enter(instructor.email);
  assert.deepEqual((await enter(instructor.email, ["alumni"])).person?.roles, ["instructor"], "given here");
  await school.update(providerId, { rules: { ...rules, ...roles, syncsRoles: true } });
  assert.equal(codeOf(await school.signIn(providerId, as(instructor.email, ["alumni"]))), "no_role");
  assert.deepEqual((await me(instructor)).roles, ["student"]);
});

test("someone who requires their own sign-in is safe from their provider and their mailbox", async () => {
  const email = "vera@lindenhof.example";
  const run = async ({ token }: { token: string }, name: string, input: object) =>
    codeOf(await school.call(token, `identity.${name}`, { ...input }));
  const currentPassword = "only Vera knows this one";
  const own = await enter(email);
  assert.equal(
    await run(own, "requireOwnSignIn", { isRequired: true, currentPassword: "" }),
    "no_own_sign_in",
  );
  await run(own, "changePassword", { currentPassword: "", newPassword: currentPassword });
  const earlier = await enter(email);
  assert.equal(await run(own, "requireOwnSignIn", { isRequired: true, currentPassword }), "done");
  await assert.rejects(me(earlier), { code: "unauthenticated" });

  await run(await enter(email), "unlockPrivateData", { currentPassword });
  const provider = await enter(email);
  assert.deepEqual(
    [await isLocked(own), await isLocked(provider)],
    [false, true],
    "unlocking lasts one session",
  );
  assert.equal(await run(provider, "createAccessToken", { name: "Way in" }), "private_data_locked");
  assert.equal(await run(provider, "unlockPrivateData", { startsOver: true }), "invalid_input");
  assert.equal(
    await isLocked(await school.must(null, "identity.signIn", { email, password: currentPassword })),
    false,
  );

  const mailbox = await resetByMail(email);
  const reset = { currentPassword: fixturePassword };
  assert.equal(await run(mailbox, "unlockPrivateData", reset), "password_untrusted");
  assert.equal(
    await run(mailbox, "requireOwnSignIn", { ...reset, isRequired: false }),
    "private_data_locked",
  );
  assert.equal(await run(mailbox, "unlockPrivateData", { ...reset, startsOver: true }), "done");
  assert.equal(await isLocked(await enter(email)), true);
});
