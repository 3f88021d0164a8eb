/** Runs in the namespaces of the proof `https`: `scenes.ts FOLDER`. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { connect } from "node:tls";
import { duration } from "../containers/commands.ts";
import { setUpAsAdmin } from "../containers/new-school.ts";
import { until } from "../release/demo-journey.ts";
import { openNetwork, otherAddress, ownAddress, validSeconds } from "./network.ts";
import { refusedName } from "./pebble.ts";

const [folder = ""] = process.argv.slice(2);
const network = await openNetwork(folder);
const print = (line: string) => console.log(`  ${line}`);
const accepting = (domain: string) => `serve --domain ${domain} --acme-terms accept`;
const url = "https://school.example";

await failures();
await firstCertificateAndRenewals();
process.exit(0);

async function fails(
  what: string,
  words: string,
  message: RegExp,
  { data = "failing", before = [] as string[] } = {},
) {
  const { status, said } = await network.run(words, data, before);
  print(`${what} (status ${status}): ${said.replaceAll("\n", " ")}`);
  assert.match(said, message);
  assert.ok(status === 69 || status === 78);
}

async function failures(): Promise<void> {
  const school = accepting("school.example");
  await fails("Terms not accepted", "serve --domain school.example", /terms: data:.*--acme-terms accept/s);
  await fails("Unknown name", accepting("unknown.example"), /Can't find an address for unknown.example/);
  await fails(
    "Port 80 closed",
    accepting("closed.example"),
    /Nothing answers at closed.example .* port 80\b/,
  );
  await fails(
    "Port 443 closed",
    `${school} --public-url ${url} --http-port 8443`,
    /Nothing answers .* port 443/,
  );
  const other = createServer((_request, response) => response.end("It works!")).listen(80, otherAddress);
  await once(other, "listening");
  await fails(
    "Name points elsewhere",
    `${accepting("elsewhere.example")} --host ${ownAddress}`,
    /doesn't point to this/,
  );
  await fails("Port in use", school, /needs port 80, but another program uses it/);
  await other[Symbol.asyncDispose]();
  const before = ["setpriv", "--bounding-set=-net_bind_service"];
  await fails("Port not allowed", school, /port 80, which this account may not use/, { before });
  await fails(
    "Authority unreachable",
    `${school} --acme-directory https://localhost:1/dir`,
    /Can't reach the cert/,
  );
  mkdirSync(join(folder, "demo"));
  writeFileSync(join(folder, "demo/demo-password"), "");
  await fails("The demo's folder", school, /contains the demo school/, { data: "demo" });
  assert.deepEqual(network.asked(), { accounts: 0, orders: 0 });
  print("None of these created an account or an order.");

  await fails("Name refused", accepting(refusedName), /refused: .*forbidden by policy/);
  const unchecked = `${accepting("closed.example")} --domain-check off`;
  await fails("Closed, without the check", unchecked, /refused: .*must reach closed.example on port 80/);
  await fails("Started again at once", unchecked, /refused: .*next attempt is possible in 1 min/s);
  assert.equal(network.asked().orders, 1);
}

async function firstCertificateAndRenewals(): Promise<void> {
  const ordersBefore = network.asked().orders;
  const orders = () => network.asked().orders - ordersBefore;
  const settings = "--domain school.example --content-url https://content.example";
  const began = performance.now();
  let server = await network.serve(`serve ${settings} --acme-terms accept`, "school");
  const first = await servedSerial("school.example");
  print(
    `A first certificate, and the school listens, after ${((performance.now() - began) / 1_000).toFixed(1)} s.`,
  );
  assert.equal(await servedSerial("content.example"), first);
  const redirect = await fetch("http://school.example/courses?term=1", { redirect: "manual" });
  assert.deepEqual([redirect.status, redirect.headers.get("location")], [308, `${url}/courses?term=1`]);
  const admin = await setUpAsAdmin(url, async () => server.log());
  assert.ok(server.log().includes(`${url}/set-up#`));

  // The terms are remembered, and so is the certificate.
  assert.ok(await server.stop());
  server = await network.serve(`serve ${settings} --processes 2`, "school");
  assert.deepEqual([await servedSerial("school.example"), orders()], [first, 1]);
  print("A restart keeps the certificate, and orders nothing.");

  let requests = 0;
  const took = await duration(() =>
    until("the certificate is renewed", async () => {
      // A certificate that isn't valid, or a gap, would fail here.
      assert.ok((await fetch(`${url}/readyz`)).ok);
      requests += 1;
      return (await servedSerial("school.example")) !== first;
    }),
  );
  // The second process gets the certificate from the first a moment later. Until then, it serves the old one, which is still valid.
  await until("both processes have it", async () => {
    const serials = await Promise.all(Array.from({ length: 10 }, () => servedSerial("school.example")));
    return !serials.includes(first);
  });
  const second = await servedSerial("school.example");
  for (let count = 0; count < 10; count += 1) assert.equal(await servedSerial("school.example"), second);
  assert.equal(await servedSerial("school.example", 50_051), second);
  assert.equal(orders(), 2);
  print(
    `The ${validSeconds} s certificate was renewed ${took} later, for gRPC too. None of ${requests} requests failed.`,
  );

  network.changeAddress("delete", ownAddress);
  await until("the renewal fails", async () => server.log().includes("couldn't renew the TLS certificate"));
  network.changeAddress("add", ownAddress);
  assert.deepEqual([await servedSerial("school.example"), orders()], [second, 2]);
  const problem = () => admin.call<{ renewalProblem: string | null }>("system.getCertificate", {});
  assert.match(String((await problem()).renewalProblem), /Nothing answers at school.example/);
  assert.match(await (await fetch(`${url}/metrics`)).text(), /^lyceum_tls_renewal_failing 1/m);
  assert.match(
    (await network.run(`doctor ${settings}`, "school")).out,
    /Couldn't get a new certificate. Nothing/,
  );
  print(
    "A failed renewal keeps the old certificate. The log, the admin's home page, the metrics and doctor say so.",
  );

  assert.ok(await server.stop());
  server = await network.serve(`serve ${settings}`, "school");
  await until("it's renewed after all", async () => server.log().includes("using a new TLS certificate"));
  assert.notEqual(await servedSerial("school.example"), second);
  assert.equal((await problem()).renewalProblem, null);
  print("With the port open again, it's renewed, and the warning is gone.");
  assert.ok(await server.stop());
}

/** Fails unless the certificate is valid for the name, and leads to Pebble's root. */
async function servedSerial(host: string, port = 443): Promise<string> {
  const socket = connect({ host, port, servername: host });
  await once(socket, "secureConnect");
  const { serialNumber } = socket.getPeerCertificate();
  socket.destroy();
  return serialNumber;
}
