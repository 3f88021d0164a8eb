import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";
import test from "node:test";
import { createOutbound } from "./outbound.ts";
import { serveForTest } from "./testing.ts";

const closed = createOutbound({ networks: [] });
const local = createOutbound({ networks: ["127.0.0.1"] });

test("private addresses are refused, however they are written", async () => {
  const hosts = `127.0.0.1 localhost 2130706433 0x7f.1 0177.0.0.1 0.0.0.0 10.1.2.3 172.16.0.1 192.168.1.1 100.64.0.1
    169.254.169.254 224.0.0.1 [::1] [::] [::ffff:10.0.0.1] [::10.0.0.1] [64:ff9b::a00:1] [2002:a00:1::] [fd00::1] [fe80::1]`;
  for (const host of hosts.split(/\s+/))
    await assert.rejects(closed.request(`https://${host}/`), { kind: "private_address" }, host);
});

test("a public network that the operator calls private is refused, except for its listed addresses", async () => {
  const campus = createOutbound({
    networks: ["93.184.216.34"],
    privateNetworks: ["93.184.0.0/16", "2606:2800::/32"],
    addressesOf: async () => ["93.184.1.1"],
  });
  for (const host of ["93.184.1.1", "[::ffff:93.184.1.1]", "[2606:2800::1]", "intranet.example"])
    await assert.rejects(campus.check(`https://${host}/`), { kind: "private_address" }, host);
  await campus.check("https://93.184.216.34/");
  await campus.check("https://8.8.8.8/");
});

test("other protocols, passwords in the address and the internet without TLS are refused", async () => {
  for (const url of ["file:///etc/passwd", "gopher://a.example", "https://a:b@a.example", "nonsense"])
    await assert.rejects(closed.request(url), { kind: "invalid_url" }, url);
  await assert.rejects(closed.check("http://8.8.8.8/"), { kind: "not_encrypted" });
  await closed.check("https://8.8.8.8/");
});

test("a name is resolved once, so it can't change between the check and the connection", async () => {
  await using server = await serveForTest(async (request) =>
    Response.json([request.headers.get("host"), await request.text()]),
  );
  const answers = [["127.0.0.1"], ["10.0.0.1"]];
  const outbound = createOutbound({
    networks: ["127.0.0.0/8"],
    addressesOf: async () => answers.shift() ?? [],
  });
  const url = new URL(server.origin.replace("127.0.0.1", "tool.example"));
  const response = await outbound.request(url, { method: "POST", body: new URLSearchParams({ a: "b" }) });
  assert.deepEqual(await response.json(), [url.host, "a=b"]);
  await assert.rejects(outbound.request(url), { kind: "private_address" });
});

test("each redirect is checked, loses its credentials on the way to another origin, and only GET follows", async () => {
  await using other = await serveForTest((request) => Response.json(request.headers.get("authorization")));
  await using server = await serveForTest((request) =>
    Response.redirect(new URL(request.url).searchParams.get("to") ?? request.url, 302),
  );
  const to = (url: string) => `${server.origin}/?to=${url}`;
  await assert.rejects(local.request(to("http://169.254.169.254/")), { kind: "private_address" });
  await assert.rejects(local.request(server.origin), { kind: "too_many_redirects" });
  const response = await local.request(to(other.origin), { headers: { authorization: "Bearer secret" } });
  assert.equal(await response.json(), null);
  assert.equal((await local.request(to(other.origin), { method: "POST" })).status, 302);
});

test("large answers and servers that never answer are cut off", async () => {
  await using large = await serveForTest(() => new Response("x".repeat(2_000)));
  await assert.rejects(local.request(large.origin, { bytesMax: 1_000 }), { kind: "too_large" });
  await using silent = await serveForTest(() => new Promise(() => {}));
  await assert.rejects(local.request(silent.origin, { timeoutMs: 20 }), { kind: "timeout" });
});

test("a server that switches to another protocol can't keep a request waiting", async () => {
  const headers = { connection: "upgrade", upgrade: "websocket" };
  // The constructor refuses this status.
  await using server = await serveForTest(() =>
    Object.defineProperty(new Response(null, { headers }), "status", { value: 101 }),
  );
  await assert.rejects(local.request(server.origin), { kind: "unreachable", message: /with HTTP/ });
});

test("a proxy is asked for the address that was checked, and never for a private one", async () => {
  await using site = await serveForTest(({ headers }) => new Response(headers.get("host")));
  const asked: string[] = [];
  await using proxy = createServer().on("connect", ({ url, headers }, socket) => {
    asked.push(`${url} ${headers["proxy-authorization"]}`);
    const onward = connect(Number(new URL(site.origin).port), "127.0.0.1");
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, onward, socket, () => {});
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const outbound = createOutbound({
    networks: [],
    allowsHttp: true,
    proxy: `http://a:b@127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    addressesOf: async (host) => [host === "sky.example" ? "93.184.216.34" : "10.0.0.1"],
  });
  assert.equal(await (await outbound.request("http://sky.example/")).text(), "sky.example");
  await assert.rejects(outbound.request("http://intranet.example/"), { kind: "private_address" });
  assert.deepEqual(asked, ["93.184.216.34:80 Basic YTpi"]);
});
