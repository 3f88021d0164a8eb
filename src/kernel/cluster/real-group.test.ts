/** The kernel with real replication: what a client sees on several nodes, and where background work runs. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { openLocalBlobStore } from "#engines/blobs/local/open.ts";
import { openReplicatedBlobs } from "#engines/blobs/replicated/open.ts";
import { createDocumentReader } from "#engines/documents/document-reader.ts";
import { masterKeysFrom } from "#engines/encryption/keys.ts";
import { openTestModels } from "#engines/language-models/testing/test-models.ts";
import { createRecordingMailer } from "#engines/mail/testing/recording-mailer.ts";
import { MemoryPeers } from "#engines/peer/testing/memory-peers.ts";
import { tablesOf } from "#engines/store/port.ts";
import { memberOf, TestCluster } from "#engines/store/replica/testing/test-cluster.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import type { Authenticator } from "../access/authenticator.ts";
import { createKeyring } from "../access/keyring.ts";
import { createAttemptLimiter } from "../access/limiter.ts";
import { createTokenSealer } from "../access/tokens.ts";
import type { Actor } from "../declare/actor.ts";
import { text } from "../declare/column.ts";
import { Refusal, Unavailable } from "../declare/errors.ts";
import { type Job, jobFor } from "../declare/job.ts";
import { operationFor } from "../declare/operation.ts";
import { anyone, signedIn } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { countOpenJobs } from "../jobs/job-admin.ts";
import { enqueueJob } from "../jobs/job-queue.ts";
import { type Kernel, openKernel } from "../kernel.ts";
import type { CallAnswer, CallRequest } from "../run/call.ts";
import { withoutHistory } from "../schema/difference.ts";
import { migrationsOf } from "../tables.ts";

const tables = declareTables({ guests: table({ columns: { id: text }, key: ["id"], personal: [] }) });
type TransportTables = RowsOf<typeof tables>;
const operation = operationFor<TransportTables>();

/** The node of each run of the job. */
type Runs = string[];

function transportSlice(ranAt: () => void, jobs: readonly Job[] = []): Slice {
  const greet = jobFor<TransportTables>()({
    name: "transport.greet",
    title: "Greet",
    inputSchema: z.object({}),
    async run() {
      ranAt();
      return {};
    },
  });
  return {
    name: "transport",
    grpcService: "TransportService",
    summary: "Guests: whoever came in has a session.",
    ...withoutHistory("transport", tables),
    operations: [
      operation({
        name: "transport.comeIn",
        summary: "Opens a session.",
        kind: "command",
        input: z.strictObject({ id: z.string() }),
        output: z.object({ id: z.string() }),
        policy: anyone,
        async handle({ input, tx, enqueue }) {
          await tx.insertInto("guests").values({ id: input.id }).execute();
          await enqueue(greet, {});
          return { id: input.id };
        },
      }),
      operation({
        name: "transport.wave",
        summary: "Waves at whoever was there before.",
        kind: "command",
        input: z.strictObject({}),
        output: z.object({ guests: z.int() }),
        policy: signedIn,
        prepare: async ({ read }) =>
          (await read((db) => db.selectFrom("guests").select("id").execute())).length,
        handle: async ({ facts }) => ({ guests: facts }),
      }),
      operation({
        name: "transport.countGuests",
        summary: "Counts.",
        kind: "read",
        input: z.strictObject({ strong: z.boolean().optional() }),
        output: z.object({ guests: z.int() }),
        policy: signedIn,
        strong: ({ strong }) => strong === true,
        async handle({ db }) {
          const rows = await db.selectFrom("guests").select("id").execute();
          return { guests: rows.length };
        },
      }),
    ],
    jobs: [greet, ...jobs],
  };
}

/** A token is the id of a guest. The snapshot decides whether the guest exists. */
const guests: Authenticator = {
  async verify(token) {
    return { sessionId: token, expiresAt: Number.MAX_SAFE_INTEGER };
  },
  async actorOf(database, { sessionId }): Promise<Actor> {
    const row = await tablesOf<TransportTables>(database)
      .selectFrom("guests")
      .select("id")
      .where("id", "=", sessionId)
      .executeTakeFirst();
    if (row === undefined) throw new Refusal("unauthenticated", "There is no such session.");
    return { kind: "person", personId: sessionId, sessionId, roles: ["student"], scope: "full" };
  },
};

async function setUp(t: TestContext, jobs: readonly Job[] = []) {
  const cluster = new TestCluster(t);
  const peers = new MemoryPeers();
  const kernels = new Map<string, Kernel>();
  const runs: Runs = [];
  const ids = ["n1", "n2", "n3"];
  const founders = ids.map(memberOf);
  const migrations = migrationsOf([transportSlice(() => {})]);
  for (const id of ids) await cluster.start(id, { founders, migrations });
  const { clock } = cluster;
  let opened = 0;
  const open = async (id: string) => {
    const { folder, store } = cluster.node(id);
    const random = seededRandom(++opened);
    const local = await openLocalBlobStore({ folder: join(folder, "blobs"), clock, random });
    const port = peers.of(id);
    const blobs = openReplicatedBlobs({
      local,
      peers: port,
      group: () => store.cluster?.view() ?? { selfId: id, nodes: [] },
    });
    const masterKey = seededRandom(9).bytes(32);
    const keyring = createKeyring({ store, masterKey, clock, random });
    const textIndex = openTextIndex({ folder: join(folder, "text-index") });
    const kernel = await openKernel({
      store,
      blobs: blobs.store,
      documents: createDocumentReader(),
      mailer: createRecordingMailer(),
      languageModels: openTestModels(clock, join(folder, "models")),
      textIndex,
      slices: [transportSlice(() => void runs.push(id), jobs)],
      authenticator: guests,
      tokens: createTokenSealer({ keyring, random }),
      textKeys: masterKeysFrom(() => [masterKey]).texts,
      limiter: createAttemptLimiter(),
      clock,
      random,
      publicUrl: () => "",
      log: () => {},
      heavyReader: null,
      group: {
        peers: port,
        blobs,
        admission: {
          authority: "",
          fingerprint: "",
          keyHashOf: async () => null,
          issue: async () => "",
          masterKey: () => "",
        },
      },
    });
    kernels.set(id, kernel);
    t.after(() => cluster.during(kernel.close()));
    t.after(() => textIndex.close());
    return kernel;
  };
  await cluster.during(Promise.all(ids.map(open)));

  const ask = (id: string, name: string, input: JsonObject, how: Partial<CallRequest> = {}) => {
    const asking = (kernels.get(id) as Kernel).call({
      operation: `transport.${name}`,
      input,
      token: null,
      idempotencyKey: null,
      atLeast: null,
      requestId: "r",
      origin: { transport: "http", address: null, agent: null },
      ...how,
    });
    asking.catch(() => undefined);
    return asking;
  };
  const isolate = (id: string) => {
    cluster.network.isolate(id);
    peers.cut(id);
  };
  const heal = () => {
    cluster.network.heal();
    for (const id of ids) peers.mend(id);
  };
  const restart = async (id: string) => {
    await cluster.during(kernels.get(id)?.close() ?? Promise.resolve());
    await cluster.stop(id);
    await cluster.start(id, { founders, migrations });
    return open(id);
  };
  return { cluster, kernels, runs, ask, isolate, heal, restart };
}

test("commands asked of followers while the leader dies are all done, once, and read everywhere", async (t) => {
  const { cluster, ask, isolate, heal } = await setUp(t);
  const leader = await cluster.leading();
  const [one, other] = (await cluster.followers()).map(({ id }) => id) as [string, string];
  await cluster.during(ask(one, "comeIn", { id: "ada" }));
  const asked = [ask(one, "comeIn", { id: "1" }), ask(other, "comeIn", { id: "2" })];
  isolate(leader.id);
  asked.push(ask(one, "comeIn", { id: "3" }));
  const answers = await cluster.during(Promise.all(asked));
  assert.deepEqual(
    answers.map(({ output }) => (output as { id: string }).id),
    ["1", "2", "3"],
  );
  heal();
  const atLeast = Math.max(...answers.map(({ position }) => position));
  for (const id of [leader.id, one, other]) {
    const { output } = await cluster.during(ask(id, "countGuests", {}, { token: "ada", atLeast }));
    assert.deepEqual(output, { guests: 4 }, id);
  }
});

test("a leader that lost touch gives its commands up, and no strong read", async (t) => {
  const { cluster, ask, isolate } = await setUp(t);
  const leader = await cluster.leading();
  await cluster.during(ask(leader.id, "comeIn", { id: "ada" }));
  isolate(leader.id);
  const command = ask(leader.id, "comeIn", { id: "lost" });
  const read = ask(leader.id, "countGuests", { strong: true }, { token: "ada" });
  await assert.rejects(cluster.during(command), Unavailable);
  await assert.rejects(cluster.during(read), Unavailable);
});

test("a session opened at another node a moment ago is known here, though its row has not come", async (t) => {
  const { cluster, ask } = await setUp(t);
  const leader = await cluster.leading();
  const late = (await cluster.followers())[0] ?? assert.fail();
  cluster.network.passes = (message) => message.to !== late.id || message.type !== "append-request";
  await cluster.during(ask(leader.id, "comeIn", { id: "ada" }));
  const asked = ask(late.id, "countGuests", {}, { token: "ada" });
  await cluster.pass(100);
  cluster.network.passes = () => true;
  assert.deepEqual((await cluster.during(asked)).output, { guests: 1 });
  await assert.rejects(cluster.during(ask(late.id, "countGuests", {}, { token: "eve" })), {
    kind: "unauthenticated",
  });
});

test("a leader that has just been elected gathers no facts before it has what was acknowledged", async (t) => {
  const { cluster, ask, isolate } = await setUp(t);
  const leader = await cluster.leading();
  const followers = await cluster.followers();
  // All nodes get the entry, but none learns that it's committed.
  cluster.network.passes = (message) =>
    message.type !== "heartbeat" && (message.type !== "append-request" || message.entries.length > 0);
  await cluster.during(ask(leader.id, "comeIn", { id: "ada" }));
  isolate(leader.id);
  cluster.network.passes = () => true;
  const { promise: asked, resolve } = Promise.withResolvers<CallAnswer>();
  for (const { id, store } of followers)
    store.cluster?.onLeadership(({ isLeader }) => {
      if (isLeader) resolve(ask(id, "wave", {}, { token: "ada" }));
    });
  assert.deepEqual((await cluster.during(asked)).output, { guests: 1 });
});

test("a strong read at any node holds what was acknowledged before it, whoever lags", async (t) => {
  const { cluster, ask } = await setUp(t);
  const leader = await cluster.leading();
  await cluster.during(ask(leader.id, "comeIn", { id: "ada" }));
  for (const { id } of await cluster.followers()) {
    await cluster.during(ask(leader.id, "comeIn", { id: `seen at ${id}` }));
    const before = await cluster.during(ask(leader.id, "countGuests", {}, { token: "ada" }));
    const strong = await cluster.during(ask(id, "countGuests", { strong: true }, { token: "ada" }));
    assert.deepEqual(strong.output, before.output);
  }
});

test("jobs run at the node that leads, and at its successor when it is gone", async (t) => {
  const { cluster, kernels, runs, ask, isolate } = await setUp(t);
  const leader = await cluster.leading();
  for (const kernel of kernels.values()) kernel.start();
  const [one] = (await cluster.followers()).map(({ id }) => id) as [string];
  await cluster.during(ask(one, "comeIn", { id: "1" }));
  await cluster.until(() => runs.length === 1, "the job's run");
  assert.deepEqual(runs, [leader.id]);
  isolate(leader.id);
  await cluster.during(ask(one, "comeIn", { id: "2" }));
  await cluster.until(() => runs.length === 2, "the next job's run");
  const next = await cluster.leading();
  assert.notEqual(next.id, leader.id);
  assert.deepEqual(runs, [leader.id, next.id]);
});

test("slow jobs run on every node, and only the lost leader's job starts again", async (t) => {
  const gate = Promise.withResolvers<void>();
  const starts: [nodeId: string | undefined, chunksSaved: number][] = [];
  const slow = jobFor<TransportTables>()<{ id: string }, { id: string }, { id: string }>({
    name: "transport.invite",
    title: "Invite two guests",
    where: "anyNode",
    lane: { name: "slow", runningMax: 1 },
    inputSchema: z.object({ id: z.string() }),
    async run({ input, services, chunksSaved, save }) {
      if (chunksSaved === 0) await save({ id: `friend of ${input.id}` });
      starts.push([services.cluster?.view().selfId, chunksSaved]);
      await gate.promise;
      return input;
    },
    save: async ({ tx, chunk }) => void (await tx.insertInto("guests").values(chunk).execute()),
    finish: async ({ tx, result }) => void (await tx.insertInto("guests").values(result).execute()),
  });
  const { cluster, kernels, ask, isolate } = await setUp(t, [slow]);
  const leader = await cluster.leading();
  for (const kernel of kernels.values()) kernel.start();
  for (const id of ["a", "b", "c"])
    await cluster.during(
      leader.store.write(({ database }) => enqueueJob(database, { id, type: slow, input: { id }, now: 0 })),
    );
  await cluster.until(() => starts.length === 3, "a job on each node");
  assert.deepEqual(starts.toSorted(), [
    ["n1", 0],
    ["n2", 0],
    ["n3", 0],
  ]);
  isolate(leader.id);
  gate.resolve();
  await cluster.until(() => starts.length === 4, "the end of the lease");
  const next = await cluster.leading();
  while ((await next.store.read(countOpenJobs)).value.running > 0) await cluster.pass(100);
  assert.deepEqual(
    starts.map(([, chunksSaved]) => chunksSaved),
    [0, 0, 0, 1],
  );
  assert.deepEqual((await cluster.during(ask(next.id, "countGuests", {}, { token: "a" }))).output, {
    guests: 6,
  });
});

test("a node says that it had better not be asked when it hears of no leader", async (t) => {
  const { cluster, kernels, isolate } = await setUp(t);
  const leader = await cluster.leading();
  const kernel = kernels.get(leader.id) ?? assert.fail();
  assert.equal(kernel.unready(), null);
  isolate(leader.id);
  await cluster.until(() => kernel.unready() !== null, "word of it");
  assert.match(kernel.unready() ?? "", /leader/);
});

test("a node that comes back is asked only once it has what it missed", async (t) => {
  const { cluster, ask, isolate, heal, restart } = await setUp(t);
  const leader = await cluster.leading();
  const away = (await cluster.followers())[0] ?? assert.fail();
  isolate(away.id);
  await cluster.during(ask(leader.id, "comeIn", { id: "ada" }));
  const opening = restart(away.id);
  // This node can't learn how far the others are. After a while it opens, but answers nothing.
  cluster.network.isolate(away.id);
  const kernel = await cluster.during(opening);
  assert.match(kernel.unready() ?? "", /is catching up/);
  await assert.rejects(cluster.during(ask(away.id, "countGuests", {}, { token: "ada" })), Unavailable);
  heal();
  await cluster.until(() => kernel.unready() === null, "its readiness");
  assert.deepEqual((await cluster.during(ask(away.id, "countGuests", {}, { token: "ada" }))).output, {
    guests: 1,
  });
});
