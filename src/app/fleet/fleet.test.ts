/** Nodes with different roles on one PostgreSQL, which is also their bus. `npm run prove -- fleet` has the real engines. */

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { on, once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { sql } from "kysely";
import { WebSocket } from "ws";
import { defaultRateLimits } from "#api/http/rate-limits.ts";
import { sharedBatch } from "#api/http/request-counts.ts";
import { present } from "#base/assert.ts";
import { freePorts, isFree } from "#base/free-ports.ts";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { knownNodes, removeNodeRow, saveHeartbeat } from "#slices/cluster/api.ts";
import { silentAfterMs } from "#slices/cluster/fleet/heartbeats.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { schoolClient } from "../cluster/school-client.ts";
import { examine } from "../commands/doctor.ts";
import { type Node, openNode } from "../compose.ts";
import { type Config, readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { adminEmail as email, password } from "../testing/test-node.ts";
import { eventually } from "../testing/two-processes.ts";

interface Member {
  readonly node: Node;
  readonly config: Config;
  readonly url: string;
  readonly logged: string[];
}

const limits = { ...defaultRateLimits, sessionPerMinuteMax: 2 * sharedBatch };
const opened: Node[] = [];
let database: Awaited<ReturnType<typeof createTestDatabase>>;
let folder: string;
let [web, live, worker, second] = [] as Member[] as [Member, Member, Member, Member];
let token: string;

/** Nothing runs in the background until `node.start`. */
async function open(name: string, roles: string, more: Record<string, string> = {}): Promise<Member> {
  const [http, grpc] = await freePorts(2);
  const flags = {
    data: join(folder, name),
    roles,
    "node-name": name,
    "http-port": `${http}`,
    "grpc-port": `${grpc}`,
    "database-url": database.url,
    "blobs-url": pathToFileURL(join(folder, "files")).href,
    "master-key": join(folder, "master.key"),
    ...more,
  };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const logged: string[] = [];
  const node = await openNode({
    config,
    limits,
    webRoot: null,
    log: (_level, message) => logged.push(message),
  });
  opened.push(node);
  await node.listen();
  return { node, config, logged, url: `http://127.0.0.1:${config.httpPort}` };
}

async function call<Output>({ url }: Member, operation: string, input: JsonObject): Promise<Output> {
  return (await schoolClient([url], token ?? null)(operation, input)) as Output;
}

const reports = async () => (await web.node.kernel.store.read(knownNodes)).value;
const statusOf = async (url: string, init?: RequestInit) => (await fetch(url, init)).status;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-fleet-"));
  database = await createTestDatabase();
  [worker, web, live] = [
    await open("worker", "worker"),
    await open("web", "web"),
    await open("live", "live"),
  ];
  for (const { node } of [worker, web, live]) node.start();
  const setUp = {
    setUpToken: await setUpToken(web.node.kernel.services.tokens, Date.now()),
    schoolName: "Fleet",
  };
  ({ token } = await call<{ token: string }>(web, "identity.setUpSchool", {
    ...setUp,
    name: "Rowan",
    email,
    password,
  }));
});

after(async () => {
  await Promise.all(opened.map((node) => node.close()));
  await database.drop();
  await rm(folder, { recursive: true, force: true });
});

test("a node opens only what its roles need, and all have health checks and metrics", async () => {
  for (const { url, config } of [live, worker]) {
    assert.equal(await statusOf(`${url}/api/v1/identity/get-school`), 421);
    assert.equal(await statusOf(`${url}/readyz`), 200);
    assert.ok(await isFree(config.grpcPort));
  }
  assert.deepEqual(
    await Promise.all([web, live, worker].map(({ url }) => statusOf(`${url}/api/v1/live`))),
    [426, 426, 421],
  );
  assert.ok(!existsSync(dataPathsOf(live.config).textIndex));
  const metrics = await (await fetch(`${worker.url}/metrics`)).text();
  for (const name of ["sockets", "jobs_due", "bus_connected"])
    assert.match(metrics, new RegExp(`^lyceum_${name} \\d`, "m"));
});

test("a live node tells pages of changes on a web node, and has them repeat the reads that need an index", async (t) => {
  const socket = new WebSocket(`${live.url}/api/v1/live`, { headers: { authorization: `Bearer ${token}` } });
  t.after(() => socket.terminate());
  const messages = on(socket, "message");
  async function changeOf(id: string): Promise<void> {
    for (;;) {
      const message = JSON.parse(String((await messages.next()).value?.[0])) as { type: string; id?: string };
      assert.notEqual(message.type, "refused");
      if (message.type === "changed" && message.id === id) return;
    }
  }
  const watch = (id: string, read: string, input = {}) =>
    socket.send(JSON.stringify({ watch: [{ id, read, input, digest: "old" }] }));
  await once(socket, "open");
  watch("courses", "courses.listCourses", { view: "all" });
  await changeOf("courses");
  await call(web, "courses.createCourse", { code: "SKY-1", term: "Fall", title: "Quasars", summary: "" });
  await changeOf("courses");
  watch("index", "search.getIndexState");
  await changeOf("index");
  assert.ok(!existsSync(dataPathsOf(live.config).textIndex));
  assert.match(await (await fetch(`${live.url}/metrics`)).text(), /^lyceum_sockets 1$/m);
});

test("a new web node copies the search index instead of building it, and then keeps it up to date", async () => {
  const found = async (at: Member, text: string) =>
    (await call<{ items: unknown[] }>(at, "search.search", { text, wait: true })).items.length;
  for (const { node } of [worker, web]) await node.kernel.settle();
  await eventually(async () => (await reports()).some(({ hasIndex }) => hasIndex));
  second = await open("second", "web", { "drain-seconds": "1" });
  const { textIndex } = second.node.kernel.services;
  assert.ok((await textIndex.status()).entries > 0, "it has entries before its own work has begun");

  await call(web, "courses.createCourse", { code: "SKY-2", term: "Fall", title: "Pulsars", summary: "" });
  second.node.start();
  await second.node.kernel.settle();
  assert.deepEqual([await found(second, "quasars"), await found(second, "pulsars")], [1, 1]);
  for (const { config } of [worker, web, second]) {
    const copies = join(dataPathsOf(config).textIndex, "copies");
    assert.deepEqual(existsSync(copies) ? readdirSync(copies) : [], [], "no copy is left behind");
  }
});

test("admins and doctor see every node and engine", async () => {
  await eventually(async () => (await reports()).length === 4);
  const { fleet } = await call<{ fleet: Record<string, { name?: string; kind?: string }[]> }>(
    web,
    "cluster.getCluster",
    {},
  );
  assert.deepEqual(
    fleet.nodes?.map(({ name }) => name),
    ["live", "second", "web", "worker"],
  );
  assert.deepEqual(
    fleet.engines?.map(({ kind }) => kind),
    ["database", "bus", "storage"],
  );
  const findings = (await examine(web.config)).map(({ message }) => message).join("\n");
  assert.match(findings, /Node live is running: live, version/);
  assert.ok(!`${findings}${JSON.stringify(fleet)}`.includes(new URL(database.url).password));
});

test("guesses and requests on one node count on the others", async () => {
  const once = { attemptsMax: 1, windowMs: 60_000 };
  const [here, there] = [web.node.kernel.services.limiter, second.node.kernel.services.limiter];
  const [key, now] = [randomUUID(), Date.now()];
  here.count("from a node with a wrong clock", now + 3_600_000);
  here.count(key, now);
  await eventually(async () => there.wait(key, once, now));
  assert.equal(there.wait("from a node with a wrong clock", once, now), null);
  here.takeBack(key, now);
  await eventually(async () => there.wait(key, once, now) === null);

  const init = { headers: { authorization: `Bearer ${randomUUID()}` } };
  const request = ({ url }: Member) => statusOf(`${url}/api/v1/identity/get-school`, init);
  for (let sent = 0; sent < limits.sessionPerMinuteMax; sent++) assert.notEqual(await request(web), 429);
  // The bus keeps the order, so this arrives after the counts.
  here.count(key, now);
  await eventually(async () => there.wait(key, once, now));
  assert.equal(await request(second), 429);
});

test("a stopping node says so before it closes its port, and then leaves the list", async () => {
  const closing = second.node.close();
  assert.equal(await statusOf(`${second.url}/readyz`), 503);
  const { status, headers } = await fetch(`${second.url}/api/v1/identity/get-school`);
  assert.deepEqual([status, headers.get("connection")], [200, "close"]);
  await closing;
  assert.deepEqual(
    (await reports()).map(({ name }) => name),
    ["live", "web", "worker"],
  );
});

test("a master key is only activated once the heartbeat of every node names it", async () => {
  const { store, services } = web.node.kernel;
  const [keyId = ""] = services.masterKeyIds();
  const { masterKeyIds, ...report } = present((await reports())[0], "a report");
  assert.deepEqual(masterKeyIds, [keyId]);
  const activate = (skipUnreachable: boolean) => call(web, "system.activateMasterKey", { skipUnreachable });

  await store.write(({ database }) => saveHeartbeat(database, "forgotten", { ...report, masterKeyIds: [] }));
  await assert.rejects(activate(true), /This key is missing on forgotten\./);
  await store.write(({ database }) =>
    sql`update cluster_nodes set seen_at = seen_at - ${2 * silentAfterMs} where name = 'forgotten'`.execute(
      tablesOf(database),
    ),
  );
  await assert.rejects(activate(false), /Can't check the keys on forgotten/);
  assert.deepEqual(await activate(true), { keyId });
  await store.write(({ database }) => removeNodeRow(database, "forgotten"));
});

test("a worker whose port is taken works without it", async () => {
  const { logged } = await open("other-worker", "worker", { "http-port": `${web.config.httpPort}` });
  assert.match(logged.join("\n"), /no health checks or metrics/);
});
