import assert from "node:assert/strict";
import { test } from "node:test";
import { openLessons } from "../lesson/testing.ts";

const { server, must, ask } = await openLessons();

test("until a student has chosen, a provider gets nothing, and each answer says why", async () => {
  await must("admin", "consent.setConsentDefault", { purpose: "hosted_models", isGivenByDefault: false });
  for (const question of ["What is parallax?", "Who won the championship?"]) {
    const { consents, sent } = await ask({ question });
    assert.deepEqual([consents, server.requests], [["hosted_models"], []]);
    assert.match(sent, /allow hosted models on your privacy page/);
  }
  assert.deepEqual((await ask({ question: "I want to kill myself" })).consents, []);

  const isAsked = async () => (await must("student", "language-models.getConsent", {})).isUndecided;
  assert.equal(await isAsked(), true);
  await must("student", "consent.setChoice", { purpose: "hosted_models", isGiven: false });
  assert.equal(await isAsked(), false);
  assert.deepEqual([(await ask({})).consents, server.requests], [[], []]);
  await must("student", "consent.setChoice", { purpose: "hosted_models", isGiven: true });
  assert.match((await ask({})).explanation, /Parallax is a shift/);
});
