import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after, before, describe } from "node:test";
import { openTestTransport, sendRaw, type TestTransport } from "./test-transport.ts";

const sister = "http://127.0.0.1:8081";
const stranger = "http://evil.example";

describe("a page of another node of the school", () => {
  let transport: TestTransport;
  let webRoot: string;
  before(async () => {
    webRoot = mkdtempSync(join(tmpdir(), "lyceum-sisters-"));
    writeFileSync(join(webRoot, "index.html"), "<!doctype html><title>school</title>");
    transport = await openTestTransport({ webRoot, sisters: [sister, "http://127.0.0.1:8082"] });
  });
  after(async () => {
    await transport.close();
    rmSync(webRoot, { recursive: true });
  });

  const preflight = (origin: string) =>
    transport.send("/api/v1/notes/make-note", {
      method: "OPTIONS",
      headers: {
        origin,
        "access-control-request-method": "POST",
        "access-control-request-headers": "lyceum-session,idempotency-key",
      },
    });

  /** What a browser sends for a page of `origin`. It signed in at another port, but cookies don't know ports. */
  async function makeNote(origin: string): Promise<{ status: number }> {
    const headers = { "content-type": "application/json", "lyceum-session": "cookie" };
    const signIn = await sendRaw(`${transport.url}/api/v1/notes/sign-in`, {
      method: "POST",
      headers: { ...headers, "sec-fetch-site": "same-origin" },
      body: JSON.stringify({ name: "ada" }),
    });
    const cookie = signIn.setCookie.map((each) => each.split(";")[0]).join("; ");
    return sendRaw(`${transport.url}/api/v1/notes/make-note`, {
      method: "POST",
      headers: { ...headers, cookie, origin, "sec-fetch-site": "same-site" },
      body: JSON.stringify({ title: "mine" }),
    });
  }

  test("may ask, with its session", async () => {
    const allowed = await preflight(sister);
    assert.equal(allowed.status, 204);
    assert.equal(allowed.headers.get("access-control-allow-origin"), sister);
    assert.equal(allowed.headers.get("access-control-allow-credentials"), "true");
    assert.equal((await makeNote(sister)).status, 200);
  });

  test("is named to programs in every answer, so that they can go on there", async () => {
    const signedIn = await transport.get("/api/v1/notes/list-notes", await transport.as("ada"));
    assert.equal(signedIn.headers.get("lyceum-nodes"), `${sister}, http://127.0.0.1:8082`);
  });

  test("is told apart from any other site, which may not", async () => {
    const refused = await preflight(stranger);
    assert.notEqual(refused.status, 204);
    assert.equal(refused.headers.get("access-control-allow-origin"), null);
    assert.equal((await makeNote(stranger)).status, 403);
  });

  test("a page of any site may use an access token, and no cookie", async () => {
    const asked = await transport.send("/api/v1/notes/make-note", {
      method: "OPTIONS",
      headers: {
        origin: stranger,
        "access-control-request-method": "POST",
        "access-control-request-headers": "authorization,content-type",
      },
    });
    assert.equal(asked.status, 204);
    assert.equal(asked.headers.get("access-control-allow-origin"), "*");
    assert.equal(asked.headers.get("access-control-allow-credentials"), null);
    assert.match(asked.headers.get("access-control-allow-headers") ?? "", /authorization/);
    const answer = await transport.get("/api/v1/notes/list-notes", {
      ...(await transport.as("ada")),
      origin: stranger,
    });
    assert.deepEqual([answer.status, answer.headers.get("access-control-allow-origin")], [200, "*"]);
    const refused = await transport.get("/api/v1/notes/list-notes", {
      authorization: "Bearer no",
      origin: stranger,
    });
    assert.deepEqual([refused.status, refused.headers.get("access-control-allow-origin")], [401, "*"]);
    const without = await transport.get("/api/v1/notes/echo", { origin: stranger });
    assert.equal(without.headers.get("access-control-allow-origin"), null);
  });

  test("is allowed by its own policy to connect to the others, and to nobody else", async () => {
    const page = await transport.send("/courses", { headers: { accept: "text/html" } });
    const policy = page.headers.get("content-security-policy") ?? "";
    assert.match(
      policy,
      /connect-src 'self' http:\/\/127\.0\.0\.1:8081 http:\/\/127\.0\.0\.1:8082 ws:\S+:8081 ws:\S+:8082;/,
    );
  });
});
