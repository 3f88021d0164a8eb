import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, rm } from "node:fs/promises";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import test, { after, before, describe } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock, systemClock } from "#base/clock.ts";
import { fileUrl } from "./files/files.ts";
import { bodyMsMax } from "./server.ts";
import { openRead, partsOfLinks } from "./test-slice.ts";
import { openTestTransport, type TestTransport } from "./test-transport.ts";

describe("the HTTP transport", () => {
  let transport: TestTransport;
  before(async () => {
    transport = await openTestTransport();
  });
  after(() => transport.close());

  const problemOf = (answer: { status: number; headers: Headers; body: Record<string, unknown> }) => {
    assert.match(answer.headers.get("content-type") ?? "", /^application\/problem\+json/);
    assert.equal(answer.body.status, answer.status);
    assert.equal(answer.body.requestId, answer.headers.get("x-request-id"));
    assert.equal(answer.body.type, `/docs#problem-${String(answer.body.code)}`);
    return answer.body;
  };

  test("query parameters become numbers, booleans, lists and objects as the schema has them", async () => {
    const { body } = await transport.get(
      "/api/v1/notes/echo?count=-3&share=null&yes=true&tags=a&numbers=1&numbers=2&where=%7B%22x%22:1%7D&text=12",
    );
    assert.deepEqual(JSON.parse(String(body.json)), {
      count: -3,
      share: null,
      yes: true,
      tags: ["a"],
      numbers: [1, 2],
      where: { x: 1 },
      text: "12",
    });
  });

  test("input that does not fit is answered field by field", async () => {
    const query = problemOf(await transport.get("/api/v1/notes/echo?count=three&yes=maybe&colour=red"));
    assert.deepEqual((query.problems as { field: string }[]).map(({ field }) => field).sort(), [
      "colour",
      "count",
      "yes",
    ]);
    const twice = problemOf(await transport.get("/api/v1/notes/echo?count=1&count=2"));
    assert.deepEqual(twice.problems, [
      { field: "count", message: "Send this only once. It can only have one value." },
    ]);
    const body = problemOf(
      await transport.post("/api/v1/notes/make-note", { weight: 10, extra: 1 }, await transport.as("ada")),
    );
    assert.equal(body.code, "invalid_input");
    assert.deepEqual((body.problems as { field: string }[]).map(({ field }) => field).sort(), [
      "extra",
      "title",
      "weight",
    ]);
  });

  test("every way of asking wrongly gets its own problem", async () => {
    const ada = await transport.as("ada");
    const make = "/api/v1/notes/make-note";
    const cases: readonly (readonly [number, string, Promise<Awaited<ReturnType<TestTransport["get"]>>>])[] =
      [
        [404, "not_found", transport.get("/api/v1/notes/no-such-thing")],
        [404, "not_found", transport.get("/nowhere")],
        [404, "not_found", transport.post("/api/v1/notes/sweep", {}, ada)],
        [405, "method_not_allowed", transport.get(make)],
        [405, "method_not_allowed", transport.post("/api/v1/notes/echo", {})],
        [400, "invalid_input", transport.get("/%zz")],
        [400, "invalid_input", transport.post(make, '{"title": ', ada)],
        [400, "invalid_input", transport.post(make, '{"__proto__": {"title": "x"}}', ada)],
        [400, "invalid_input", transport.post(make, "null", ada)],
        [400, "invalid_input", transport.post(make, "[]", ada)],
        [
          415,
          "unsupported_type",
          transport.post(make, "title=x", { ...ada, "content-type": "application/x-www-form-urlencoded" }),
        ],
        [415, "unsupported_type", transport.post(make, "x", { ...ada, "content-type": "text/plain" })],
        [413, "too_large", transport.post(make, { title: "x".repeat(10_000_000) }, ada)],
        // Input that is too large for sign-in is refused before it's parsed.
        [413, "too_large", transport.post("/api/v1/notes/sign-in", { name: "x".repeat(20_000) })],
        [413, "too_large", transport.post("/api/v1/notes/sign-in", `{"name": [${"0,".repeat(2_000)}0]}`)],
        [400, "invalid_input", transport.post("/api/v1/notes/sign-in", `${"[".repeat(5_000)}`)],
        [401, "unauthenticated", transport.post(make, { title: "x" })],
        [401, "unauthenticated", transport.post(make, { title: "x" }, { authorization: "Bearer nonsense" })],
        [401, "unauthenticated", transport.post(make, { title: "x" }, { authorization: "Basic eDp5" })],
        [400, "invalid_input", transport.post(make, { title: "x" }, { ...ada, "idempotency-key": "a b" })],
        [
          400,
          "invalid_input",
          transport.post(make, { title: "x" }, { ...ada, "idempotency-key": "k".repeat(500) }),
        ],
        [400, "invalid_input", transport.get("/api/v1/notes/echo", { "lyceum-position": "soon" })],
        [
          400,
          "invalid_input",
          transport.get("/api/v1/notes/list-notes", { ...ada, "lyceum-consistency": "weak" }),
        ],
      ];
    for (const [status, code, answer] of cases) {
      const body = problemOf(await answer);
      assert.deepEqual([body.status, body.code], [status, code], JSON.stringify(body));
      assert.match(String(body.detail), /^[A-Z/_a-z].*\.$/s);
    }
    assert.equal((await transport.get(make)).headers.get("allow"), "POST");
    const list = await transport.get("/api/v1/notes/list-notes", ada);
    assert.deepEqual(list.body.items, [], "none of these changed anything");
  });

  test("a fault of ours shows a request id and no reason; the log has the reason", async () => {
    const body = problemOf(await transport.get("/api/v1/notes/break-down"));
    assert.equal(body.status, 500);
    assert.doesNotMatch(JSON.stringify(body), /secret reason/);
    const line = transport.logged.find(({ facts }) => facts.requestId === body.requestId);
    assert.match(JSON.stringify(line?.facts.err), /"message":"[^"]*the secret reason/);
  });

  test("a refused request is in the log with its id, and without what was sent", async () => {
    const { requestId } = problemOf(await transport.get("/api/v1/notes/echo?count=three"));
    const line = transport.logged.find(({ facts }) => facts.requestId === requestId);
    assert.deepEqual(line?.facts, { requestId, path: "/api/v1/notes/echo", code: "invalid_input" });
    const unknown = problemOf(await transport.get("/api/v1/wp-login"));
    assert(!transport.logged.some(({ facts }) => facts.requestId === unknown.requestId));
  });

  test("a fault in serving a file does not put its signed address into the log", async () => {
    const { services } = transport.kernel.kernel;
    const content = Buffer.from("soon gone");
    const upload = await services.blobs.upload(await transport.kernel.upload("person:ada", "a.txt", content));
    const { finished } = upload ?? {};
    assert.ok(finished);
    const address = await fileUrl(
      partsOfLinks(transport.kernel),
      { ...finished, fileName: "a.txt" },
      openRead(finished),
      systemClock.now(),
    );
    assert.equal((await transport.get(address)).text, "soon gone");
    // Something else is in the file's place, so the disk returns an unexpected error.
    const place = await services.blobs.localPath(finished.sha256);
    await rm(place);
    await mkdir(place);
    const { requestId } = problemOf(await transport.get(address));
    const line = transport.logged.find(({ facts }) => facts.requestId === requestId);
    assert.equal(line?.facts.path, "/files/:token");
    await rm(place, { recursive: true });
  });

  test("a command without input may come without a body", async () => {
    const ada = await transport.as("ada");
    assert.equal(
      (await transport.send("/api/v1/notes/sign-out", { method: "POST", headers: ada })).status,
      200,
    );
    assert.equal((await transport.post("/api/v1/notes/sign-out", "", ada)).status, 200);
  });

  test("a retry with the same key gets the first answer; another body with it is a conflict", async () => {
    const headers = { ...(await transport.as("grace")), "idempotency-key": "key-1" };
    const first = await transport.post("/api/v1/notes/make-note", { title: "once" }, headers);
    const again = await transport.post("/api/v1/notes/make-note", { title: "once" }, headers);
    assert.equal(first.headers.get("lyceum-replayed"), null);
    assert.equal(again.headers.get("lyceum-replayed"), "true");
    assert.deepEqual(again.body, first.body);
    const other = problemOf(await transport.post("/api/v1/notes/make-note", { title: "another" }, headers));
    assert.equal(other.status, 409);
    const refused = { ...headers, "idempotency-key": "key-2" };
    const no = problemOf(await transport.post("/api/v1/notes/make-note", { title: "once" }, refused));
    const noAgain = problemOf(await transport.post("/api/v1/notes/make-note", { title: "once" }, refused));
    assert.deepEqual([no.code, noAgain.code], ["note_exists", "note_exists"]);
  });

  test("a read that has not changed is answered with 304 and no body", async () => {
    const ada = await transport.as("etag");
    const first = await transport.get("/api/v1/notes/list-notes", ada);
    const tag = first.headers.get("etag") ?? "";
    assert.match(tag, /^W\/"/);
    const same = await transport.get("/api/v1/notes/list-notes", {
      ...ada,
      "if-none-match": `"other", ${tag}`,
    });
    assert.deepEqual([same.status, same.text], [304, ""]);
    await transport.post("/api/v1/notes/make-note", { title: "new" }, ada);
    assert.equal(
      (await transport.get("/api/v1/notes/list-notes", { ...ada, "if-none-match": tag })).status,
      200,
    );
  });

  test("answers carry the position, and one that is sent back is honoured", async () => {
    const ada = await transport.as("position");
    const count = (text: string | null) => Number.parseInt(text ?? "", 10);
    const made = await transport.post("/api/v1/notes/make-note", { title: "at" }, ada);
    const position = made.headers.get("lyceum-position") ?? "";
    assert.match(position, /^\d+\.[0-9a-f]{8}$/);
    const read = await transport.get("/api/v1/notes/list-notes", { ...ada, "lyceum-position": position });
    assert.ok(count(read.headers.get("lyceum-position")) >= count(position));
    const strong = await transport.get("/api/v1/notes/list-notes", {
      ...ada,
      "lyceum-consistency": "strong",
    });
    assert.ok(count(strong.headers.get("lyceum-position")) >= count(position));
    assert.equal((read.body.items as unknown[]).length, 1);
  });

  test("long answers are compressed for those who take it", async () => {
    const url = `/api/v1/notes/echo?text=${"a".repeat(3_000)}`;
    assert.equal(
      (await transport.get(url, { "accept-encoding": "gzip" })).headers.get("content-encoding"),
      "gzip",
    );
    assert.equal(
      (await transport.get(url, { "accept-encoding": "br, gzip" })).headers.get("content-encoding"),
      "br",
    );
    assert.equal(
      (await transport.get(url, { "accept-encoding": "identity" })).headers.get("content-encoding"),
      null,
    );
  });

  test("plain HTTP gets strict headers without those that need TLS", async () => {
    const { headers } = await transport.get("/healthz");
    assert.equal(headers.get("x-content-type-options"), "nosniff");
    assert.match(headers.get("content-security-policy") ?? "", /^default-src 'none'/);
    assert.equal(headers.get("strict-transport-security"), null);
    const page = (await transport.get("/docs")).headers.get("content-security-policy") ?? "";
    assert.match(page, /script-src 'self'/);
    assert.doesNotMatch(page, /unsafe-inline|unsafe-eval(?<!wasm-unsafe-eval)|upgrade-insecure-requests/);
  });

  test("health, readiness and figures are at their well-known places", async () => {
    assert.equal((await transport.get("/healthz")).status, 200);
    assert.equal((await transport.get("/readyz")).body.status, "ready");
    await transport.get("/api/v1/notes/echo");
    const { headers, text } = await transport.get("/metrics");
    assert.match(headers.get("content-type") ?? "", /^application\/openmetrics-text/);
    assert.match(text, /lyceum_http_requests_total\{operation="notes.echo",status="200"\} \d+/);
    assert.match(
      text,
      /lyceum_http_request_duration_seconds_bucket\{le="\+Inf",operation="notes.echo"\} \d+/,
    );
    assert.match(text, /# EOF\n$/);
  });

  test("the figures are not for whom a proxy lets through that nobody has named", async () => {
    const relayed = await transport.get("/metrics", { "x-forwarded-for": "203.0.113.9" });
    assert.equal(relayed.status, 403);
    assert.match(String(relayed.body.detail), /trusted-proxies/);
  });

  test("what is not HTTP at all closes the connection and nothing else", async () => {
    const { hostname, port } = new URL(transport.url);
    const socket = connect(Number(port), hostname);
    socket.write("\x16\x03\x01 hello\r\n\r\n");
    let text = "";
    socket.on("data", (chunk) => {
      text += String(chunk);
    });
    await once(socket, "close");
    assert.match(text, /^HTTP\/1.1 400 /);
    assert.equal((await transport.get("/healthz")).status, 200);
  });

  test("made-up input of every shape is refused, never a fault of ours", async () => {
    const ada = await transport.as("fuzz");
    const values = [
      null,
      true,
      0,
      -1,
      1e308,
      "",
      "\u0000",
      "\ud800",
      "x".repeat(5_000),
      [],
      {},
      [[]],
      { a: { b: [] } },
      "__proto__",
      "constructor",
      "' or 1=1 --",
      "../../etc/passwd",
      "\u202e",
      "NaN",
    ];
    const fields = [
      "title",
      "weight",
      "kind",
      "uploadId",
      "id",
      "name",
      "limit",
      "cursor",
      "constructor",
      "__proto__",
      "",
    ];
    const before = transport.logged.length;
    for (const { method, path } of transport.kernel.kernel.registry.operations) {
      if (path.endsWith("/break-down")) continue;
      for (const [index, value] of values.entries()) {
        const field = fields[index % fields.length] ?? "";
        const text = typeof value === "string" ? value : JSON.stringify(value);
        const answer =
          method === "GET"
            ? await transport.get(
                `${path}?${encodeURIComponent(field)}=${encodeURIComponent(text.toWellFormed())}`,
                ada,
              )
            : await transport.post(path, `{${JSON.stringify(field)}:${JSON.stringify(value)}}`, ada);
        assert.ok(
          answer.status < 500,
          `${method} ${path} with ${field}=${text.slice(0, 40)}: ${answer.text}`,
        );
      }
    }
    for (const { message } of transport.logged.slice(before)) assert.equal(message, "a request was refused");
  });
});

test("whoever asks too often is told when to come back", async (t) => {
  const limits = { sessionPerMinuteMax: 3, anonymousPerMinuteMax: 5, addressPerMinuteMax: 9 };
  const transport = await openTestTransport({ settings: { limits } });
  t.after(() => transport.close());
  const ada = await transport.as("ada");
  const statuses: number[] = [];
  for (let index = 0; index < 4; index++)
    statuses.push((await transport.get("/api/v1/notes/list-notes", ada)).status);
  assert.deepEqual(statuses, [200, 200, 200, 429]);
  const refused = await transport.get("/api/v1/notes/list-notes", ada);
  assert.equal(refused.body.code, "rate_limited");
  assert.ok(Number(refused.headers.get("retry-after")) > 0);
  assert.equal(refused.headers.get("ratelimit-limit"), "3");
  assert.equal(refused.headers.get("ratelimit-remaining"), "0");
  // Other sessions don't wait for the first one, until the address reaches its own limit.
  assert.equal((await transport.get("/api/v1/notes/echo", { authorization: "Bearer aaaa" })).status, 401);
  for (let index = 0; index < 3; index++)
    await transport.get("/api/v1/notes/echo", { authorization: `Bearer made-up-${index}` });
  assert.equal(
    (await transport.get("/api/v1/notes/echo", { authorization: "Bearer made-up-9" })).status,
    429,
  );
  assert.equal((await transport.get("/healthz")).status, 200, "a probe is never limited");
});

test("all addresses of one IPv6 network share their limits", async (t) => {
  const limits = { sessionPerMinuteMax: 9, anonymousPerMinuteMax: 2, addressPerMinuteMax: 4 };
  const transport = await openTestTransport({ settings: { limits, trustedProxies: ["127.0.0.1"] } });
  t.after(() => transport.close());
  const isLimited = async (address: string, headers: Record<string, string> = {}) =>
    (await transport.get("/api/v1/notes/echo", { "x-forwarded-for": address, ...headers })).status === 429;
  const limited: boolean[] = [];
  for (const host of [1, 2, 3]) limited.push(await isLimited(`2001:db8:0:1::${host}`));
  for (const host of [1, 2, 3, 4, 5])
    limited.push(await isLimited(`2001:db8:0:2::${host}`, { authorization: `Bearer made-up-${host}` }));
  assert.deepEqual(limited, [false, false, true, false, false, false, false, true]);
});

test("a few requests can be sent without waiting for answers, and too many end the connection", async (t) => {
  const transport = await openTestTransport();
  t.after(() => transport.close());
  const { hostname, port } = new URL(transport.url);
  async function answersTo(count: number): Promise<number> {
    const socket = connect(Number(port), hostname);
    const head = "GET /api/v1/notes/list-notes HTTP/1.1\r\nHost: a\r\n";
    socket.write(`${`${head}\r\n`.repeat(count - 1)}${head}Connection: close\r\n\r\n`);
    return (await text(socket).catch(() => "")).split("HTTP/1.1 ").length - 1;
  }
  assert.equal(await answersTo(10), 10);
  assert.ok((await answersTo(200)) < 200);
});

test("a connection that was answered while the node stopped does not keep it", {
  timeout: 10_000,
}, async () => {
  const transport = await openTestTransport();
  const { hostname, port } = new URL(transport.url);
  const socket = connect(Number(port), hostname);
  const body = JSON.stringify({ name: "ada" });
  const head = ["POST /api/v1/notes/sign-in HTTP/1.1", "Host: a", "Content-Type: application/json"];
  socket.write([...head, `Content-Length: ${body.length}`, "Expect: 100-continue", "", ""].join("\r\n"));
  // The server has the request and is waiting for the rest.
  assert.match(String((await once(socket, "data"))[0]), /^HTTP\/1.1 100 /);
  const closing = transport.close();
  socket.write(body);
  assert.match(String((await once(socket, "data"))[0]), /^HTTP\/1.1 200 /);
  await closing;
  socket.destroy();
});

test("a request whose body never arrives is cut off", { timeout: 10_000 }, async (t) => {
  const clock = new ManualClock();
  const transport = await openTestTransport({ clock });
  t.after(() => transport.close());
  const { port, hostname } = new URL(transport.url);
  const socket = connect(Number(port), hostname).on("error", () => {});
  // The connection isn't a silent one, which would be closed too.
  socket.write("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n");
  await once(socket, "data");
  const head =
    "POST /api/v1/notes/echo HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 9";
  socket.write(`${head}\r\n\r\n{`);
  while (!socket.closed) {
    clock.advance(bodyMsMax);
    await nextTurn();
  }
});

test("a connection on which nobody asked anything does not keep the node", { timeout: 10_000 }, async () => {
  const transport = await openTestTransport();
  const { hostname, port } = new URL(transport.url);
  const socket = connect(Number(port), hostname);
  const ended = once(socket, "close");
  await once(socket, "connect");
  // Connections are accepted in order: if a later one has an answer, the server has this one too.
  await transport.get("/healthz");
  await transport.close();
  await ended;
});
