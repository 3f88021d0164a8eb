import assert from "node:assert/strict";
import test, { after, before } from "node:test";
import { batchPath, readsPerBatchMax } from "#shared/batched-reads.ts";
import { defaultRateLimits } from "./rate-limits.ts";
import { openTestTransport, type TestTransport } from "./test-transport.ts";

let transport: TestTransport;
before(async () => {
  transport = await openTestTransport({
    settings: { limits: { ...defaultRateLimits, sessionPerMinuteMax: 30 } },
  });
});
after(() => transport.close());

async function batch(reads: readonly string[], headers: Record<string, string> = {}) {
  const query = new URLSearchParams(reads.map((read): [string, string] => ["read", `/api/v1/notes/${read}`]));
  const response = await transport.get(`${batchPath}?${query}`, headers);
  const answers = response.body.answers as { status: number; digest: string | null; body: object }[];
  return { ...response, answers };
}

test("a batch returns the same answers as separate requests, for any caller", async () => {
  const reads = ["list-notes", "echo?tags=a%26b&tags=c+d&text=why?", "echo?count=many", "break-down"];
  const ada = await transport.as("ada");
  for (const who of [ada, { ...ada, "accept-language": "de" }, {}, { authorization: "Bearer forged" }]) {
    const { answers } = await batch(reads, who);
    for (const [at, read] of reads.entries()) {
      const { status, headers, body } = await transport.get(`/api/v1/notes/${read}`, who);
      assert.deepEqual(
        { ...answers[at], body: { ...answers[at]?.body, requestId: "" } },
        { status, digest: headers.get("lyceum-digest"), body: { ...body, requestId: "" } },
      );
    }
  }
});

test("a batch has a position, and isn't sent again if nothing has changed", async () => {
  const { headers } = await batch(["echo", "echo?count=1"]);
  const alone = await transport.get("/api/v1/notes/echo");
  assert.equal(headers.get("lyceum-position"), alone.headers.get("lyceum-position"));
  const again = await batch(["echo", "echo?count=1"], { "if-none-match": headers.get("etag") ?? "" });
  assert.equal(again.status, 304);
});

test("a batch runs no command, download or other batch, and has a largest size", async () => {
  const { answers } = await batch(
    ["make-note?title=x", "download-notes", "../reads"],
    await transport.as("bo"),
  );
  assert.deepEqual(
    answers.map(({ status }) => status),
    [404, 404, 404],
  );
  for (const count of [0, readsPerBatchMax + 1])
    assert.equal((await batch(Array(count).fill("echo"))).body.code, "invalid_input");
});

test("each read counts toward the rate limit", async () => {
  const cy = await transport.as("cy");
  assert.equal((await batch(Array(20).fill("echo"), cy)).status, 200);
  assert.equal((await batch(Array(10).fill("echo"), cy)).status, 200);
  assert.equal((await transport.get("/api/v1/notes/echo", cy)).status, 429);
});
