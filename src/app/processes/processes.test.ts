/** A node with two processes behaves like a node with one. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { defaultRateLimits } from "#api/http/rate-limits.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { joinCluster } from "../cluster/join.ts";
import { openTestCluster } from "../testing/test-cluster.ts";
import { eventually, serveTwo, without } from "../testing/two-processes.ts";
import { defaultProcessCount } from "./process-count.ts";

type Served = Awaited<ReturnType<typeof serveTwo>>;
type Client = Served["main"];

const course = (code: string) => ({ code, term: "Now", title: `Course ${code}` });
const tus = { "tus-resumable": "1.0.0" };
const bytesFrom = (offset: number) => ({
  ...tus,
  "content-type": "application/offset+octet-stream",
  "upload-offset": offset,
});

async function beginUpload(client: Client, bytes: number, name = "notes.txt"): Promise<string> {
  const about = { ...tus, "upload-length": bytes, "upload-metadata": `filename ${btoa(name)}` };
  return String((await client.send("POST", "uploads", about)).headers.location);
}

/** Everything that a helper needs the main process for. */
async function work({ pid, main, helper, connect }: Served): Promise<void> {
  const key = { "idempotency-key": "once" };
  const {
    json: { courseId },
    headers,
  } = await helper.post("courses/create-course", course("A"), key);
  const seen = { "lyceum-position": headers["lyceum-position"] };
  const read = `courses/get-course?courseId=${courseId}`;
  assert.equal((await helper.get(read, seen)).json.title, "Course A");
  assert.equal((await helper.get(read, { "lyceum-consistency": "strong" })).status, 200);
  assert.equal((await without(pid, () => helper.get(read))).status, 200, "it reads by itself");
  assert.equal((await main.post("courses/create-course", course("A"), key)).json.courseId, courseId);
  assert.equal((await helper.post("courses/create-course", course(""))).json.problems[0].field, "code");

  const contents = `materials/get-course-contents?courseId=${courseId}`;
  const digest = (await helper.get(contents)).headers["lyceum-digest"];
  const live = (await without(pid, connect)).begin("POST", "live");
  const watch = [{ id: "w", read: "materials.getCourseContents", input: { courseId }, digest }];
  live.sending.end(JSON.stringify({ watch, sync: 1 }));
  const heard: unknown[] = [];
  (await live.response).on("data", (chunk) => heard.push(chunk));
  await eventually(() => heard.join("").includes("synced"));
  assert.doesNotMatch(heard.join(""), /changed/);

  const half = "Gnomons cast shadows.\n".repeat(5_000);
  const upload = await beginUpload(helper, 2 * half.length);
  await main.send("PATCH", upload, bytesFrom(0), half);
  assert.equal((await helper.send("PATCH", upload, bytesFrom(half.length), half)).status, 204);
  const uploadId = upload.split("/").at(-1);
  const { json } = await helper.post("materials/course-material-upload", {
    courseId,
    title: "Sundials",
    uploadId,
  });
  await eventually(() => heard.join("").includes("changed"));
  live.sending.destroy();
  const { url } = (await helper.get(`materials/get-course-material?materialId=${json.materialId}`)).json;
  assert.equal((await helper.get(url)).text, half + half);
  await eventually(
    async () => (await helper.get(`search/search?text=sundials&courseId=${courseId}`)).json.items?.length,
  );
  assert.match((await helper.post("system/check-files", {})).text, /"checked":1,"repaired":0,"problems":0/);
}

test("a small machine runs one process", () => {
  const counts = [
    [2, 16],
    [16, 2],
    [4, 8],
    [64, 256],
  ].map(([cores, gibibytes = 0]) => defaultProcessCount(cores, gibibytes * 1024 ** 3));
  assert.deepEqual(counts, [1, 1, 2, 8]);
});

test("a single node", async (t) => {
  const node = await serveTwo(t);
  const { pid, main, helper, connect } = node;
  await t.test("a helper does everything", () => work(node));

  await t.test("heavy reads and gRPC too", async () => {
    const trail = await helper.get("system/list-audit-entries?operation=courses.createCourse&outcome=done");
    assert.equal(trail.json.items[0].address, "127.0.0.1");
    await without(pid, async () => {
      const session = connectHttp2(`https://127.0.0.1:${node.grpcPort}`, node.tls);
      const call = session.request({
        ":method": "POST",
        ":path": "/lyceum.v1.RaftService/GetLeader",
        "content-type": "application/grpc",
      });
      const [trailers] = await once(call.end(Buffer.alloc(5)).resume(), "trailers");
      session.close();
      assert.equal(trailers["grpc-status"], "0");
    });
  });

  await t.test("rate limits and metrics count the requests of both", async () => {
    for (const [name, busy, other] of [
      ["a", main, helper],
      ["b", helper, main],
    ] as const) {
      const used = async (client: Client) => {
        const { headers } = await client.get("identity/who-am-i", { authorization: `Bearer ${name}` });
        return Number(headers["ratelimit-limit"]) - Number(headers["ratelimit-remaining"]);
      };
      await used(busy);
      let sent = 1;
      await eventually(async () => (await used(other)) === ++sent);
      await busy.get("courses/list-terms");
    }
    for (const client of [main, helper])
      await eventually(async () =>
        (await client.get("/metrics")).text.includes('listTerms",status="200"} 2\n'),
      );
  });

  await t.test("gRPC has the same rate limit as HTTP", async () => {
    const authorization = "Bearer c";
    const session = connectHttp2(`https://127.0.0.1:${node.grpcPort}`, node.tls);
    async function isLimited(type: string): Promise<boolean> {
      const path = "/lyceum.v1.AuthService/WhoAmI";
      const call = session.request({ ":method": "POST", ":path": path, "content-type": type, authorization });
      const told = {};
      for (const event of ["response", "trailers"]) call.on(event, (each) => Object.assign(told, each));
      await once(call.end(type.endsWith("json") ? "\0\0\0\0\x02{}" : Buffer.alloc(5)).resume(), "close");
      return "lyceum-code" in told && told["lyceum-code"] === "rate_limited";
    }
    try {
      const limit = defaultRateLimits.sessionPerMinuteMax;
      const calls = Array.from({ length: limit + 1 }, () => isLimited("application/grpc"));
      assert.equal((await Promise.all(calls)).filter(Boolean).length, 1);
      assert.ok(await isLimited("application/grpc+json"));
    } finally {
      session.close();
    }
    for (const client of [main, helper])
      await eventually(async () => (await client.get("identity/who-am-i", { authorization })).status === 429);
  });

  await t.test("a renewed certificate reaches the helper", async () => {
    await node.renewCertificate();
    for (const each of [pid, await node.helperPid()]) process.kill(each, "SIGHUP");
    await eventually(() => without(pid, connect).catch(() => null));
  });

  /** An upload that has sent only the first of its two bytes. */
  async function stalledUpload() {
    const client = await without(pid, connect);
    const upload = await beginUpload(client, 2);
    const { sending, response } = client.begin("PATCH", upload, {
      ...bytesFrom(0),
      "content-length": 2,
      expect: "100-continue",
    });
    await once(sending, "continue");
    sending.write("a");
    return { upload, sending, response };
  }

  await t.test("a helper that dies is replaced, and its upload continues", async () => {
    const { upload, response } = await stalledUpload();
    await helper.get("/metrics");
    process.kill(await node.helperPid(), "SIGKILL");
    await assert.rejects(response);
    const client = await connect();
    const offset = Number((await client.send("HEAD", upload, tus)).headers["upload-offset"]);
    assert.equal((await client.send("PATCH", upload, bytesFrom(offset), "ab".slice(offset))).status, 204);
    await node.helperPid(1);
  });

  await t.test("when the node stops, a helper finishes its requests", async () => {
    const { sending, response } = await stalledUpload();
    for (const each of [pid, await node.helperPid(1)]) process.kill(each, "SIGTERM");
    await eventually(() =>
      connect().then(
        () => false,
        ({ code }) => code === "ECONNREFUSED",
      ),
    );
    sending.end("b");
    assert.equal((await response).resume().statusCode, 204);
    assert.deepEqual(await node.ended, [0, null]);
  });
});

test("with two helpers, the main process passes its connections on, and jobs still finish", async (t) => {
  const { pid, helper, helperPid, connect, ended } = await serveTwo(t, { processes: "3" });
  const helpers = [await helperPid(0), await helperPid(1)];
  // Only the main process can accept this one, and it gives it away.
  const client = await without(helpers[0] ?? 0, () =>
    without(helpers[1] ?? 0, async () => {
      const connecting = connect();
      await sleep(200);
      return { connecting };
    }),
  ).then(({ connecting }) => connecting);
  assert.equal((await without(pid, () => client.get("identity/who-am-i"))).status, 200);

  const { courseId } = (await helper.post("courses/create-course", course("A"))).json;
  const notebook = JSON.stringify({
    nbformat: 4,
    metadata: {},
    cells: [{ cell_type: "markdown", source: "Gnomons" }],
  });
  const upload = await beginUpload(helper, notebook.length, "notes.ipynb");
  await helper.send("PATCH", upload, bytesFrom(0), notebook);
  const uploadId = upload.split("/").at(-1);
  const { materialId } = (
    await helper.post("materials/course-material-upload", { courseId, title: "Notes", uploadId })
  ).json;
  await eventually(
    async () =>
      (await helper.get(`materials/get-material-document?materialId=${materialId}`)).json.state === "ready",
  );

  const unfinished = await beginUpload(client, 2);
  const { sending, response } = client.begin("PATCH", unfinished, {
    ...bytesFrom(0),
    "content-length": 2,
    expect: "100-continue",
  });
  await once(sending, "continue");
  process.kill(pid, "SIGTERM");
  await sleep(500);
  sending.end("ab");
  assert.equal((await response).resume().statusCode, 204, "a connection that was passed on is finished too");
  assert.deepEqual(await ended, [0, null]);
});

test("with PostgreSQL; and no helper outlives a killed node", async (t) => {
  const database = await createTestDatabase();
  const node = await serveTwo(t, { "database-url": database.url });
  t.after(() => database.drop());
  await work(node);
  process.kill(node.pid, "SIGKILL");
  await node.ended;
  await assert.rejects(node.connect());
});

test("in a cluster, on a node that has joined", async (t) => {
  const cluster = await openTestCluster();
  t.after(() => cluster.close());
  const config = await cluster.configOf("b");
  await joinCluster(config, await cluster.joinToken());
  const node = await serveTwo(
    t,
    { data: config.data, "peer-port": String(config.peerPort) },
    cluster.adminToken(),
  );
  await work(node);
  assert.equal((await node.helper.get("cluster/get-cluster")).json.nodes.length, 2);
  process.kill(node.pid, "SIGTERM");
  assert.deepEqual(await node.ended, [0, null]);
});
