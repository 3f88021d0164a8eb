/** Lyceum as an authorization server: a standard OAuth client, the command line, and the attacks of RFC 9700 on both. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { after, before, test } from "node:test";
import * as oauth from "openid-client";
import { runAt, runInScript } from "../testing/run-cli.ts";
import { adminEmail, openTestNode, password } from "../testing/test-node.ts";

const node = await openTestNode();
after(() => node.close());
const { url } = node.addresses.http;

function post(path: string, bearer: string | null, input: object): Promise<Response> {
  const headers = {
    "content-type": "application/json",
    ...(bearer && { authorization: `Bearer ${bearer}` }),
  };
  return fetch(`${url}/api/v1/${path}`, { method: "POST", headers, body: JSON.stringify(input) });
}
const json = async (response: Promise<Response>) => (await (await response).json()) as Record<string, string>;
const whoAmI = (bearer: string) =>
  fetch(`${url}/api/v1/identity/who-am-i`, { headers: { authorization: `Bearer ${bearer}` } });
const askToken = (form: Record<string, string>) =>
  json(fetch(`${url}/oauth/token`, { method: "POST", body: new URLSearchParams(form) }));

const admin = { name: "Rowan", email: adminEmail, password };
let token = "";
// Not while the file loads: some tests need a recent sign-in, and other files may run first.
before(async () => {
  const setUp = { ...admin, setUpToken: await node.setUpToken(), schoolName: "Lindenhof" };
  token = (await json(post("identity/set-up-school", null, setUp))).token ?? "";
});

test("an OAuth library gets tokens with client credentials, until the client is revoked", async () => {
  const input = { name: "Reports", oauthClient: true, readOnly: true };
  const { clientId = "", secret = "" } = await json(post("identity/create-access-token", token, input));
  const options = {
    algorithm: "oauth2",
    execute: [oauth.allowInsecureRequests],
  } satisfies oauth.DiscoveryRequestOptions;
  const client = await oauth.discovery(
    new URL(url),
    clientId,
    undefined,
    oauth.ClientSecretBasic(secret),
    options,
  );
  const { access_token: issued, expires_in: seconds = 0 } = await oauth.clientCredentialsGrant(client);
  assert(seconds > 3_000 && seconds < 4_000);
  assert.equal((await whoAmI(issued)).status, 200);
  assert.equal(
    (await post("identity/set-time-zone", issued, { timeZone: "UTC" })).status,
    403,
    "it can only read",
  );
  assert.equal((await whoAmI(secret)).status, 401, "the secret isn't a token");

  const form = { grant_type: "client_credentials", client_id: clientId, client_secret: secret };
  assert.equal(
    (await askToken({ ...form, client_secret: issued })).error,
    "invalid_client",
    "a token isn't a secret",
  );
  assert.equal((await askToken({ ...form, client_id: "another" })).error, "invalid_client");
  assert.equal((await askToken({ ...form, scope: "grades" })).error, "invalid_scope");
  assert.equal((await askToken({ ...form, grant_type: "password" })).error, "unsupported_grant_type");
  await post("identity/revoke-access-token", token, { accessTokenId: clientId });
  assert.equal((await whoAmI(issued)).status, 401);
  assert.equal((await askToken(form)).error, "invalid_client");
});

test("a code only goes to this computer, and works once, with its verifier and its redirect URI", async () => {
  const verifier = "v".repeat(43);
  const asked = {
    redirectUri: "http://127.0.0.1:5000/callback",
    codeChallenge: createHash("sha256").update(verifier).digest("base64url"),
  };
  for (const redirectUri of ["https://evil.example/callback", "http://127.0.0.1:1@evil.example/callback"])
    assert.equal((await post("identity/authorize-cli", token, { ...asked, redirectUri })).status, 400);
  assert.equal((await post("identity/authorize-cli", token, { ...asked, codeChallenge: "" })).status, 400);

  const { code = "" } = await json(post("identity/authorize-cli", token, asked));
  const grant = {
    grant_type: "authorization_code",
    client_id: "lyceum-cli",
    code,
    redirect_uri: asked.redirectUri,
  };
  assert.equal((await askToken(grant)).error, "invalid_request");
  assert.equal((await askToken({ ...grant, code_verifier: asked.codeChallenge })).error, "invalid_grant");
  const right = { ...grant, code_verifier: verifier };
  assert.equal(
    (await askToken({ ...right, redirect_uri: "http://127.0.0.1:5001/callback" })).error,
    "invalid_grant",
  );
  assert.equal((await whoAmI((await askToken(right)).access_token ?? "")).status, 200);
  assert.equal((await askToken(right)).error, "invalid_grant");
});

test("the page that allows it can't be framed", async () => {
  const { headers } = await fetch(`${url}/oauth/authorize`);
  assert.match(headers.get("content-security-policy") ?? "", /frame-ancestors 'none'/);
});

for (const way of ["its port", "a pasted address"])
  test(`the command line signs in through the browser, by ${way}`, async () => {
    const environment = { XDG_CONFIG_HOME: join(node.folder, way) };
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
    const status = runAt({ stdin, stdout, stderr, environment }, ["sign-in", "--browser", "--server", url]);
    const query = new URL(/http\S+/.exec(String(await once(stderr, "data")))?.[0] ?? "").searchParams;
    const input = { redirectUri: query.get("redirect_uri"), codeChallenge: query.get("code_challenge") };
    const { code } = await json(post("identity/authorize-cli", token, input));
    assert.equal((await fetch(`${input.redirectUri}?code=planted&state=guessed`)).status, 400);
    const callback = `${input.redirectUri}?code=${code}&state=${query.get("state")}`;
    if (way === "its port") assert.match(await (await fetch(callback)).text(), /close this tab/);
    else stdin.write(`${callback}\n`);
    assert.equal(await status, 0);
    const { out } = await runInScript(["who-am-i", "--field", "person.email"], environment, "");
    assert.equal(out.trim(), adminEmail);
  });
