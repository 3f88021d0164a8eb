/**
 * Lyceum, acme-client and the library for passkeys each bring a version of `@peculiar/x509`. These versions share one
 * registry of algorithms, so they only work in one process if they also share one `@peculiar/asn1-schema`.
 */
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import acme from "acme-client";
import { createSamlKey } from "#engines/sign-in/saml-metadata.ts";

test("a process that has checked a passkey can still request and create certificates", async () => {
  await import("@simplewebauthn/server");
  const { certificate } = await createSamlKey(Date.now());
  assert.equal(new X509Certificate(certificate).subject, "CN=Lyceum");
  const key = await acme.crypto.createPrivateEcdsaKey();
  const [, request] = await acme.crypto.createCsr({ altNames: ["school.example"] }, key);
  assert.deepEqual(acme.crypto.readCsrDomains(request).altNames, ["school.example"]);
});
