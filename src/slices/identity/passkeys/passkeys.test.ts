/**
 * Passkeys, tested with an authenticator made with WebCrypto: everything a browser may send, and what must be refused.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { codeOf } from "#kernel/testing.ts";
import { type BuiltPerson, fixturePassword } from "../fixtures.ts";
import { openSchool, type TestSchool } from "../testing.ts";
import { relyingPartyOf } from "./relying-party.ts";
import { Authenticator, publicUrl, type Signing } from "./test-authenticator.ts";

interface Begun {
  readonly challengeId: string;
  readonly nonce: string;
  readonly userHandle: string;
  readonly excludeCredentialIds: string[];
}
interface Asked {
  readonly challengeToken: string;
  readonly passkey: { readonly nonce: string };
}

async function addPasskey({ must }: TestSchool, person: BuiltPerson, phone = new Authenticator()) {
  const begun = await must<Begun>(person.token, "identity.beginPasskey", {
    currentPassword: fixturePassword,
  });
  const added = await must<{ passkey: { id: string }; recoveryCodes: string[] | null }>(
    person.token,
    "identity.addPasskey",
    { challengeId: begun.challengeId, name: "Phone", made: phone.make(begun.nonce, begun.userHandle) },
  );
  return { phone, ...added };
}

/** Signs in with only the passkey. `signing` says what is wrong with the answer. */
async function signInBy(test: TestSchool, phone: Authenticator, signing: Omit<Signing, "nonce"> = {}) {
  const { challengeToken, passkey } = await test.must<Asked>(null, "identity.beginPasskeySignIn", {});
  return test.call(null, "identity.completeSignIn", {
    challengeToken,
    passkey: phone.answer({ nonce: passkey.nonce, ...signing }),
  });
}

eachEngine("passkeys", (engine) => {
  onSqlite().test(
    "for someone who requires their own sign-in, only a passkey of theirs unlocks as the second step",
    async (t) => {
      const test = await openSchool(t, engine, { publicUrl });
      const { student, admin } = test.school;
      const { phone, recoveryCodes } = await addPasskey(test, student);
      const password = fixturePassword;
      await test.must(student.token, "identity.requireOwnSignIn", {
        isRequired: true,
        currentPassword: password,
      });
      async function signIn(answer: (nonce: string) => object) {
        const { secondStep, challengeToken } = await test.must<{ secondStep: Asked; challengeToken: string }>(
          null,
          "identity.signIn",
          { email: student.email, password },
        );
        const { token } = await test.must<{ token: string }>(null, "identity.completeSignIn", {
          challengeToken,
          ...answer(secondStep.passkey.nonce),
        });
        return { token, ...(await test.must<{ isLocked: boolean }>(token, "identity.whoAmI", {})) };
      }
      const { resetLink } = await test.must<{ resetLink: string }>(
        admin.token,
        "identity.createPasswordReset",
        { personId: student.id },
      );
      await test.must(null, "identity.resetPassword", { resetToken: resetLink, password });
      const { token } = await signIn(() => ({ code: recoveryCodes?.[0] }));
      const planted = (await addPasskey(test, { ...student, token })).phone;
      assert.equal((await signIn((nonce) => ({ passkey: planted.answer({ nonce }) }))).isLocked, true);
      assert.equal((await signIn((nonce) => ({ passkey: phone.answer({ nonce }) }))).isLocked, false);
    },
  );

  onSqlite().test(
    "one signs in with a passkey alone, and it stands beside the password as the second step",
    async (t) => {
      const test = await openSchool(t, engine, { publicUrl });
      const { student } = test.school;
      const { phone, recoveryCodes } = await addPasskey(test, student);
      assert.equal(recoveryCodes?.length, 10, "with the first second step");
      const alone = await signInBy(test, phone);
      assert("output" in alone);
      const { person, session } = alone.output as { person: { id: string }; session: { signedInBy: string } };
      assert.deepEqual([person.id, session.signedInBy], [student.id, "passkey"]);
      const answer = await test.must<{
        challengeToken: string;
        secondStep: { passkey: { nonce: string; credentialIds: string[] } };
      }>(null, "identity.signIn", { email: student.email, password: fixturePassword });
      assert.deepEqual(answer.secondStep.passkey.credentialIds, [phone.id]);
      const passkey = phone.answer({ nonce: answer.secondStep.passkey.nonce, verified: false });
      const { challengeToken } = answer;
      assert.equal(
        codeOf(await test.call(null, "identity.completeSignIn", { challengeToken, passkey })),
        "done",
      );
      assert.equal(
        codeOf(await test.call(null, "identity.completeSignIn", { challengeToken, passkey })),
        "challenge_ended",
      );
    },
  );

  onSqlite().test(
    "requests from another page, another school or someone without the key are refused",
    async (t) => {
      const test = await openSchool(t, engine, { publicUrl });
      const { phone } = await addPasskey(test, test.school.student);
      const refused = async (signing: Omit<Signing, "nonce">) => codeOf(await signInBy(test, phone, signing));
      assert.equal(await refused({ origin: "https://school.example.evil.example" }), "passkey_invalid");
      assert.equal(await refused({ origin: "http://school.example" }), "passkey_invalid");
      assert.equal(await refused({ rpId: "evil.example" }), "passkey_invalid");
      assert.equal(
        await refused({ verified: false }),
        "passkey_invalid",
        "alone it must have asked for a finger or a PIN",
      );
      assert.equal(codeOf(await signInBy(test, new Authenticator())), "passkey_invalid");
      const asked = await test.must<Asked>(null, "identity.beginPasskeySignIn", {});
      const stale = phone.answer({ nonce: Buffer.from("another challenge").toString("base64url") });
      const { challengeToken } = asked;
      assert.equal(
        codeOf(await test.call(null, "identity.completeSignIn", { challengeToken, passkey: stale })),
        "passkey_invalid",
      );
    },
  );

  test("a counter that does not grow is a copy's", async (t) => {
    const test = await openSchool(t, engine, { publicUrl });
    const { phone } = await addPasskey(test, test.school.student);
    assert.equal(codeOf(await signInBy(test, phone, { counter: 5 })), "done");
    assert.equal(codeOf(await signInBy(test, phone, { counter: 5 })), "passkey_invalid");
    assert.equal(codeOf(await signInBy(test, phone, { counter: 4 })), "passkey_invalid");
    assert.equal(codeOf(await signInBy(test, phone, { counter: 6 })), "done");
  });

  onSqlite().test("someone else's passkey doesn't work as a second step, and can't be added", async (t) => {
    const test = await openSchool(t, engine, { publicUrl });
    const { student, otherStudent } = test.school;
    const mine = await addPasskey(test, student);
    const theirs = await addPasskey(test, otherStudent);
    const answer = await test.must<{ challengeToken: string; secondStep: { passkey: { nonce: string } } }>(
      null,
      "identity.signIn",
      { email: student.email, password: fixturePassword },
    );
    const passkey = theirs.phone.answer({ nonce: answer.secondStep.passkey.nonce });
    const { challengeToken } = answer;
    assert.equal(
      codeOf(await test.call(null, "identity.completeSignIn", { challengeToken, passkey })),
      "passkey_invalid",
    );
    const begun = await test.must<Begun>(otherStudent.token, "identity.beginPasskey", {
      currentPassword: fixturePassword,
    });
    const made = mine.phone.make(begun.nonce, begun.userHandle);
    const twice = await test.call(otherStudent.token, "identity.addPasskey", {
      challengeId: begun.challengeId,
      name: "Mine",
      made,
    });
    assert.equal(codeOf(twice), "passkey_invalid");
    const stolen = await test.call(student.token, "identity.addPasskey", {
      challengeId: begun.challengeId,
      name: "Mine",
      made,
    });
    assert.equal(codeOf(stolen), "passkey_invalid", "another's challenge");
  });

  test("removed, it opens nothing; with the last second step the codes go too", async (t) => {
    const test = await openSchool(t, engine, { publicUrl });
    const { student } = test.school;
    const { phone, passkey } = await addPasskey(test, student);
    await test.must(student.token, "identity.removePasskey", {
      passkeyId: passkey.id,
      currentPassword: fixturePassword,
    });
    assert.equal(codeOf(await signInBy(test, phone)), "passkey_invalid");
    const methods = await test.must(student.token, "identity.getSignInMethods", {});
    assert.deepEqual(methods, {
      isTwoStep: false,
      isRequired: false,
      totpSince: null,
      requiresOwnSignIn: false,
      recoveryCodesLeft: 0,
      passkeys: [],
    });
  });
});

test("passkeys are for a name with TLS, or for this machine", () => {
  const rpIdAt = (url: string) => relyingPartyOf(url)?.rpId ?? null;
  assert.deepEqual(
    [
      "https://school.example",
      "https://school.example:8443",
      "http://school.example",
      "https://192.0.2.7",
      "https://[2001:db8::1]",
      "http://127.0.0.1:8080",
      "http://localhost:8080",
      "",
    ].map(rpIdAt),
    ["school.example", "school.example", null, null, null, "localhost", "localhost", null],
  );
  assert.equal(relyingPartyOf("http://127.0.0.1:8080")?.isOwn("http://localhost:8081"), true);
  assert.equal(relyingPartyOf("http://127.0.0.1:8080")?.isOwn("http://localhost.evil.example"), false);
});
