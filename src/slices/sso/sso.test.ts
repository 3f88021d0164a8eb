/** Setting up a provider, and what a sign-in through it does to accounts. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { Secret, TOTP } from "otpauth";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { eachEngine, onSqlite, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { codeOf } from "#kernel/testing.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { openOauthProvider } from "./testing/oauth-provider.ts";
import { type Begun, openSsoSchool } from "./testing/school.ts";

const domains = ["lindenhof.example"];
const roleRules = [
  { value: "Staff", role: "instructor" },
  { value: "it", role: "admin" },
];
const claimsOf = (name: string, more: JsonObject = {}) => ({
  sub: `id of ${name}`,
  email: `${name}@lindenhof.example`,
  email_verified: true,
  ...more,
});

async function openWith(t: TestContext, engine: TestEngine, rules: JsonObject) {
  const school = await openSsoSchool(t, engine);
  const idp = await openOauthProvider(t);
  const as = (name: string, more?: JsonObject) => idp.as(claimsOf(name, more));
  const providerId = await school.connect(
    "oidc",
    { ...idp.settings, rules },
    as("ada", { groups: ["staff"] }),
  );
  const byPassword = (email: string, password = fixturePassword) =>
    school.call(null, "identity.signIn", { email, password });
  const enter = (name: string, more?: JsonObject) => school.mustSignIn(providerId, as(name, more));
  const attempt = async (name: string, more?: JsonObject) =>
    codeOf(await school.signIn(providerId, as(name, more)));
  return { ...school, idp, as, providerId, byPassword, enter, attempt };
}

eachEngine("single sign-on", (engine) => {
  test("a test shows the claims and the role, and no one gets in before it", async (t) => {
    const { admin, must, call, update, runTest } = await openSsoSchool(t, engine);
    const idp = await openOauthProvider(t);
    const { providerId } = await must<{ providerId: string }>(admin.token, "sso.addProvider", {
      preset: "oidc",
    });
    const rules = { createsAccounts: true, roleClaim: "realm.roles", roleRules };
    await update(providerId, { ...idp.settings, secret: "a typo", rules });
    const lin = idp.as(claimsOf("lin", { realm: { roles: ["staff"] } }));
    assert.match((await runTest(providerId, lin)).failure ?? "", /invalid_grant/);
    assert.equal(codeOf(await update(providerId, { isEnabled: true })), "not_tested");

    await update(providerId, { secret: idp.settings.secret });
    const { signIn } = await runTest(providerId, lin);
    assert.deepEqual([signIn?.outcome, signIn?.roles], ["create", ["instructor"]]);
    assert.match(JSON.stringify(signIn?.claims), /"name":"realm.roles","values":\["staff"\]/);
    assert.deepEqual(
      (await must<JsonObject>(admin.token, "identity.listPeople", { search: "lin@" })).items,
      [],
    );
    assert.equal(codeOf(await call(null, "sso.beginSignIn", { providerId })), "provider_off");
    assert.doesNotMatch(JSON.stringify(await must(admin.token, "sso.listProviders", {})), /client's secret/);

    await update(providerId, { isEnabled: true });
    assert.equal(codeOf(await call(null, "sso.beginSignIn", { providerId })), "done");
    await update(providerId, (await openOauthProvider(t)).settings);
    assert.deepEqual(
      await must(null, "sso.listSignInOptions", {}),
      { items: [] },
      "another issuer needs a new test",
    );
    await must(admin.token, "sso.removeProvider", { providerId });
  });

  test("the first sign-in creates an account, which follows the subject and the groups", async (t) => {
    const rules = { domains, createsAccounts: true, roleClaim: "groups", roleRules, syncsRoles: true };
    const { enter, attempt, must, admin, byPassword } = await openWith(t, engine, rules);
    assert.equal(await attempt("lin", { groups: ["alumni"] }), "no_role");
    const { person, token } = await enter("lin", { name: "Lin Wei", groups: ["staff"] });
    assert.deepEqual([person?.name, person?.roles, person?.hasJoined], ["Lin Wei", ["instructor"], true]);
    assert.equal(codeOf(await byPassword("lin@lindenhof.example")), "wrong_credentials");

    const renamed = await enter("lin", { email: "wei@elsewhere.example", groups: ["it"] });
    assert.deepEqual([renamed.person?.id, renamed.person?.roles], [person?.id, ["admin"]]);
    const { items } = await must<{ items: JsonObject[] }>(token, "identity.listSessions", {});
    assert.deepEqual(
      items.map(({ signedInBy }) => signedInBy),
      ["external", "external"],
    );
    assert.equal(await attempt("lin", { groups: [] }), "no_role");
    await must(admin.token, "identity.setPersonActive", { personId: person?.id ?? "", active: false });
    assert.equal(await attempt("lin", { groups: ["staff"] }), "account_inactive");
  });

  test("linking needs proof of both accounts", async (t) => {
    const school = await openWith(t, engine, {});
    const { student, otherStudent, call, must, providerId, as, clock } = school;
    assert.equal(await school.attempt("stranger"), "no_account");
    clock.advance(hourMs);
    const begun = await school.begin(providerId);
    const tokens = await school.tokensOf(begun, as("ada")(begun.url));
    const finished = await must<JsonObject>(null, "sso.finishSignIn", tokens);
    assert.deepEqual([finished.token, finished.emailToProve], ["", student.email]);
    const fresh = async (email: string) =>
      (await must<{ token: string }>(null, "identity.signIn", { email, password: fixturePassword })).token;
    assert.equal(codeOf(await call(student.token, "sso.linkAccount", tokens)), "sign_in_again");
    const otherToken = await fresh(otherStudent.email);
    assert.equal(codeOf(await call(otherToken, "sso.linkAccount", tokens)), "other_account");
    const token = await fresh(student.email);
    await must(token, "sso.linkAccount", tokens);
    assert.equal((await school.enter("ada")).person?.id, student.id);

    assert.equal(codeOf(await call(otherStudent.token, "sso.beginLink", { providerId })), "sign_in_again");
    const link = async (name: string) => {
      const linking = await must<Begun>(otherToken, "sso.beginLink", { providerId });
      return codeOf(
        await call(otherToken, "sso.linkAccount", await school.tokensOf(linking, as(name)(linking.url))),
      );
    };
    assert.deepEqual([await link("ada"), await link("ming")], ["linked_to_other", "done"]);
    assert.equal((await school.enter("ming")).person?.id, otherStudent.id);

    const { items } = await must<{ items: { id: string }[] }>(token, "identity.listExternalIdentities", {});
    const input = { externalIdentityId: items[0]?.id ?? "" };
    assert.equal(codeOf(await call(otherToken, "identity.unlinkExternalIdentity", input)), "not_found");
    await must(token, "identity.unlinkExternalIdentity", input);
    assert.equal((await school.enter("ada")).emailToProve, student.email);
  });

  test("someone without a password proves their account with a code, which only fits their own attempt", async (t) => {
    const school = await openWith(t, engine, {});
    const { invited, call, must, providerId, as, mailer, kernel, clock } = school;
    async function arrive(name: string, more?: JsonObject) {
      const begun = await school.begin(providerId);
      return school.tokensOf(begun, as(name, more)(begun.url));
    }
    const finish = async (tokens: JsonObject, emailCode: string) =>
      codeOf(await call(null, "sso.finishSignIn", { ...tokens, emailCode }));
    const { email } = invited;

    assert.equal((await school.enter("ada")).proof, "sign_in");
    assert.equal(codeOf(await call(null, "sso.sendLinkCode", await arrive("ada"))), "code_not_offered");
    mailer.kind = "outbox";
    assert.equal((await school.enter("new", { email })).proof, "ask_admin");
    mailer.kind = "smtp";
    assert.partialDeepStrictEqual(await school.enter("new", { email }), { token: "", proof: "email_code" });

    const guesser = await arrive("impostor", { email });
    for (let guess = 0; guess < 10; guess++) assert.equal(await finish(guesser, "1234"), "invalid_input");
    assert.equal(await finish(await arrive("impostor", { email }), "1234"), "rate_limited");
    clock.advance(hourMs + 1);

    const [own, impostor] = [await arrive("new", { email }), await arrive("impostor", { email })];
    await must(null, "sso.sendLinkCode", own);
    await kernel.settle();
    const mail = mailer.sent.find(({ subject }) => subject.startsWith("Your code"));
    assert.equal(mail?.to, email);
    const [code = ""] = /^\d{8}$/m.exec(mail.text) ?? [];
    assert.equal(await finish(impostor, code), "invalid_input");
    assert.deepEqual([await finish(own, ` ${code}`), await finish(own, code)], ["done", "attempt_ended"]);
    assert.equal((await school.enter("new", { email })).person?.id, invited.id);
    assert.equal(
      await finish(impostor, code),
      "code_not_offered",
      "the address may have gone to someone new",
    );
  });

  onSqlite().test("trust links accounts, but not an admin's or one whose address was reused", async (t) => {
    const { enter, student, invited, admin, call } = await openWith(t, engine, {
      domains,
      linksByEmail: true,
    });
    assert.equal((await enter("ada")).person?.id, student.id);
    assert.equal((await enter("ada", { sub: "the next Ada" })).emailToProve, student.email);
    assert.equal((await enter("noor")).emailToProve, admin.email);
    assert.equal((await enter("new", { email: invited.email })).person?.id, invited.id);
    const invitation = { invitationToken: invited.invitationLink, password: fixturePassword };
    assert.notEqual(codeOf(await call(null, "identity.acceptInvitation", invitation)), "done");
  });

  onSqlite().test("a required provider stops passwords, but an admin always has a way in", async (t) => {
    const rules = { domains, linksByEmail: true, isRequired: true, createsAccounts: true, syncsRoles: true };
    const school = await openWith(t, engine, {
      ...rules,
      roleClaim: "groups",
      roleRules,
      defaultRole: "student",
    });
    const { admin, student, byPassword, providerId, must, call } = school;
    assert.equal(codeOf(await byPassword(student.email)), "provider_required");
    assert.equal(codeOf(await byPassword(admin.email)), "done");

    const second = await school.enter("ops", { groups: ["it"] });
    const closing = await call(second.token, "identity.setPersonActive", {
      personId: admin.id,
      active: false,
    });
    assert.equal(codeOf(closing), "last_admin", "an admin without a password doesn't count");
    const merge = { fromId: admin.id, intoId: second.person?.id ?? "", confirmName: admin.name };
    assert.equal(codeOf(await call(second.token, "identity.mergePeople", merge)), "last_admin");
    const linking = await must<Begun>(admin.token, "sso.beginLink", { providerId });
    await must(
      admin.token,
      "sso.linkAccount",
      await school.tokensOf(linking, school.as("noor")(linking.url)),
    );
    assert.deepEqual((await school.enter("noor", { groups: [] })).person?.roles, ["admin", "student"]);

    await school.update(providerId, { isEnabled: false });
    assert.equal(codeOf(await byPassword(student.email)), "done");
  });

  onSqlite().test("people without a password can add a second step, which then applies", async (t) => {
    const { enter, must, call, clock, byPassword } = await openWith(t, engine, {
      createsAccounts: true,
      defaultRole: "student",
    });
    const { token } = await enter("lin");
    const { items } = await must<{ items: { id: string }[] }>(token, "identity.listExternalIdentities", {});
    const unlinking = await call(token, "identity.unlinkExternalIdentity", {
      externalIdentityId: items[0]?.id ?? "",
    });
    assert.equal(codeOf(unlinking), "only_way_in");
    const app = await must<{ enrollmentId: string; secret: string }>(token, "identity.beginTotp", {
      currentPassword: "",
    });
    const code = () =>
      new TOTP({ secret: Secret.fromBase32(app.secret) }).generate({ timestamp: clock.now() });
    await must(token, "identity.confirmTotp", { enrollmentId: app.enrollmentId, code: code() });
    clock.advance(hourMs);
    const password = { currentPassword: "", newPassword: "nine loud herons" };
    assert.equal(codeOf(await call(token, "identity.changePassword", password)), "sign_in_again");

    const first = await enter("lin");
    assert.equal(first.token, "");
    const second = { challengeToken: first.challengeToken, code: code() };
    const signedIn = await must<{ token: string }>(null, "identity.completeSignIn", second);
    await must(signedIn.token, "identity.changePassword", password);
    assert.equal(codeOf(await byPassword("lin@lindenhof.example", password.newPassword)), "done");
  });

  onSqlite().test("GitHub: the id counts, with a verified school address and teams", async (t) => {
    const school = await openSsoSchool(t, engine);
    const github = await openOauthProvider(t);
    const user = (id: number, verified: boolean) => {
      const emails = [
        { email: "lin@home.example", primary: true, verified: true },
        { email: "lin@lindenhof.example", primary: false, verified },
      ];
      const teams = [{ slug: "staff", organization: { login: "lindenhof" } }];
      return github.as(
        {},
        { api: { "/user": { id, login: "lin", name: null }, "/user/emails": emails, "/user/teams": teams } },
      );
    };
    const roles = { roleClaim: "teams", roleRules: [{ value: "lindenhof/staff", role: "instructor" }] };
    const rules = { domains, createsAccounts: true, ...roles };
    const providerId = await school.connect("github", { ...github.settings, rules }, user(1, true));
    assert.equal(
      codeOf(await school.update(providerId, { rules: { ...rules, domains: [] } })),
      "invalid_input",
    );
    assert.equal(codeOf(await school.signIn(providerId, user(1, false))), "other_domain");
    const { person } = await school.mustSignIn(providerId, user(1, true));
    assert.deepEqual([person?.email, person?.roles], ["lin@lindenhof.example", ["instructor"]]);
    assert.equal(
      (await school.mustSignIn(providerId, user(2, true))).token,
      "",
      "the same login, taken over",
    );
  });
});
