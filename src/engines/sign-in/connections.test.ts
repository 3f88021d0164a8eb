/** Anyone can begin to sign in, so a flood of that must not become a flood of connections to the provider. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { asCaller } from "../caller.ts";
import { createOutbound } from "../outbound/outbound.ts";
import { bindAs } from "./ldap.ts";
import { oidcSignInUrl } from "./oidc.ts";

/** A network in which no name is found. It counts the lookups, with which each connection starts. */
function countingNetwork() {
  const lookups = { all: 0, open: 0, mostAtOnce: 0 };
  async function addressesOf() {
    lookups.all += 1;
    lookups.mostAtOnce = Math.max(lookups.mostAtOnce, ++lookups.open);
    await setImmediate();
    lookups.open -= 1;
    return [];
  }
  return { lookups, outbound: createOutbound({ networks: [], addressesOf }) };
}

const flood = (begin: () => Promise<unknown>) =>
  asCaller("address:192.0.2.1", () => Promise.allSettled(Array.from({ length: 50 }, begin)));

test("one caller has only a few connections to a directory at a time", async () => {
  const { lookups, outbound } = countingNetwork();
  const directory = {
    outbound,
    url: "ldaps://directory.example",
    caCertificate: "",
    bindDn: "",
    bindPassword: "",
    baseDn: "dc=example",
    userFilter: "(uid={username})",
    attributes: [],
  };
  await flood(() => bindAs(directory, { username: "ada", password: "guess" }, async () => {}));
  assert.equal(lookups.all, 50);
  assert(lookups.mostAtOnce <= 16, `${lookups.mostAtOnce} at a time`);
});

test("sign-ins share one request for the provider's metadata, and a failure isn't kept", async () => {
  const { lookups, outbound } = countingNetwork();
  const client = {
    outbound,
    issuer: "https://provider.example",
    clientId: "lyceum",
    clientSecret: "secret",
    scopes: "openid",
    redirectUri: "https://school.example/callback",
  };
  const begin = () => oidcSignInUrl(client, { state: "s", nonce: "n", codeVerifier: "v" });
  await flood(begin);
  assert.equal(lookups.all, 1);
  await assert.rejects(begin());
  assert.equal(lookups.all, 2);
});
