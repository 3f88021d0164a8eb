/**
 * Two kernels run 200 commands per `count` (100,000 in full) through PgBouncer and HAProxy, while Patroni's primary is
 * killed once per 10 of `count`, at most five times. Like clients, callers repeat an unavailable call with the same key. No
 * acknowledged command may be lost or doubled, and a reader of the event log must get every event in its final order.
 * In the meantime, a whole node takes requests over HTTP, and must never answer 500.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { systemClock as clock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { systemRandom as random } from "#base/random.ts";
import { OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { openTestKernel, personToken } from "#kernel/testing.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";
import { startPatroniCluster } from "../postgres/patroni.ts";
import { paymentsSlice } from "../postgres/payments.ts";
import { openSchoolNode, type SchoolNode } from "../postgres/school-node.ts";
import { openServers, rowsOf, urlOf } from "../postgres/servers.ts";
import { until } from "../quiz/school.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

const callers = 32;
/** After this many commands, a caller reads its own payment on the other kernel. */
const readEvery = 50;

export async function prove({ count, print }: ProofOptions): Promise<void> {
  const [total, kills] = [count * 200, Math.min(5, Math.ceil(count / 10))];
  await using servers = await openServers();
  const cluster = await startPatroniCluster(servers);
  const url = urlOf(cluster.poolerPort);
  await rowsOf(url, "create database school");
  await using cleanUp = new AsyncDisposableStack();
  const school = cleanUp.use(
    await openSchoolNode(
      {
        data: join(servers.folder, "node"),
        "database-url": urlOf(cluster.poolerPort, "school"),
        "database-replica-urls": urlOf(cluster.replicaPort, "school"),
      },
      null,
    ),
  );
  async function openKernel(): Promise<Kernel> {
    const replicaUrls = [urlOf(cluster.replicaPort)];
    const store = await openPostgresStore({ url, replicaUrls, clock, log: { error: () => {} } });
    cleanUp.defer(() => store.close());
    const { kernel, close } = await openTestKernel({ slices: [paymentsSlice], store, random });
    cleanUp.defer(close);
    return kernel;
  }
  const [first, second] = [await openKernel(), await openKernel()];

  const acknowledged = new Map<number, string>();
  const tally = { unknown: 0, replayed: 0, reads: 0 };
  const pausesMs: number[] = [];
  let [next, killed, acknowledgedAt] = [0, 0, performance.now()];
  let isRunning = true;

  async function call(
    kernel: Kernel,
    caller: number,
    operation: string,
    input: JsonObject,
    atLeast: number | null,
  ) {
    const origin = { transport: "internal", address: null, agent: null } as const;
    const token = personToken(`caller-${caller}`, "admin");
    const request = {
      operation,
      input,
      token,
      idempotencyKey: JSON.stringify(input),
      atLeast,
      requestId: "proof",
      origin,
    };
    for (;;) {
      try {
        return await kernel.call(request);
      } catch (error) {
        // Anything else would be a 500.
        if (!(error instanceof Unavailable) || !isRunning) throw error;
        if (error instanceof OutcomeUnknown) tally.unknown++;
        await sleep(500);
      }
    }
  }

  async function keepPaying(caller: number): Promise<void> {
    const [own, other] = caller % 2 === 0 ? [first, second] : [second, first];
    while (isRunning && (next < total || killed < kills)) {
      const number = next++;
      const { output, position, replayed } = await call(own, caller, "payments.pay", { number }, null);
      const { id } = output as { id: string };
      acknowledged.set(number, id);
      tally.replayed += Number(replayed);
      pausesMs[killed] = Math.max(pausesMs[killed] ?? 0, performance.now() - acknowledgedAt);
      acknowledgedAt = performance.now();
      if (number % readEvery !== 0) continue;
      const found = await call(other, caller, "payments.findPayment", { id }, position);
      assert.deepEqual(found.output, { isMade: true }, "a reader sees their own change");
      tally.reads++;
    }
  }

  async function keepKilling(): Promise<void> {
    for (; killed < kills; killed++) {
      while (isRunning && acknowledged.size < (total * (killed + 0.5)) / kills) await sleep(100);
      if (!isRunning) return;
      await cluster.killPrimary();
      const before = acknowledged.size;
      await until("commands work again", async () => acknowledged.size > before);
      print(
        `kill ${killed + 1} at ${before} commands: writing paused for ${Math.round((pausesMs[killed] ?? 0) / 1_000)} s`,
      );
    }
  }

  const watchers = Promise.all([
    followEvents(second.store, () => isRunning),
    keepAsking(school, () => isRunning),
  ]);
  const work = Promise.all([
    keepKilling(),
    ...Array.from({ length: callers }, (_, caller) => keepPaying(caller)),
  ]);
  await Promise.race([work, watchers]).finally(() => (isRunning = false));
  const [followed, statuses] = await watchers;

  const payments = await rowsOf<{ number: number; id: string }>(url, "select number::int, id from payments");
  assert.equal(payments.length, acknowledged.size, "no payment is lost or doubled");
  for (const { number, id } of payments) assert.equal(id, acknowledged.get(number));
  const events = await rowsOf<{ data: string }>(url, "select data from event_log order by position");
  const logged = events.map(({ data }) => JSON.parse(data).number as number);
  assert.deepEqual(
    logged.toSorted((a, b) => a - b),
    [...acknowledged.keys()].sort((a, b) => a - b),
  );
  assert.deepEqual(followed, logged, "the reader got every event, in the order of the log");
  const onReplicas = [first, second].reduce(
    (sum, { store }) => sum + (store.status().figures.replica_reads_total ?? 0),
    0,
  );
  print(
    `${acknowledged.size} acknowledged commands, ${kills} kills: none lost or doubled, every event read in order. ` +
      `${tally.unknown} had an unknown outcome, and ${tally.replayed} of those turned out to be saved`,
  );
  print(`${tally.reads} reads right after a command saw it, ${onReplicas} of them on a replica`);

  print(`HTTP statuses of the whole node: ${JSON.stringify(Object.fromEntries(statuses))}`);
  assert.deepEqual(new Set(statuses.keys()), new Set([200, 503]));
  const bugs = school.log.filter(
    ({ message, err }) =>
      err instanceof Error && !(err instanceof Unavailable) && !/interrupted|reached/.test(message),
  );
  assert.deepEqual(bugs, [], "background work sees no error that looks like a bug");
  print(
    present(
      school.log.find(({ message }) => /pooler/.test(message)),
      "the node warns about the pooler",
    ).message,
  );
}

/** Reads the event log like a subscriber, until its end after the run. Returns the payments' numbers. */
async function followEvents(store: Store, isRunning: () => boolean): Promise<number[]> {
  const numbers: number[] = [];
  for (let after = 0; ;) {
    const isLast = !isRunning();
    await sleep(isLast ? 2_000 : 50);
    const read = store.read((database) => readEvents(database, { after, limit: 5_000 }));
    const answer = await read.catch((error: unknown) =>
      error instanceof Unavailable && !isLast ? null : Promise.reject(error),
    );
    for (const { position, data } of answer?.value ?? []) {
      numbers.push(Number(data.number));
      after = position;
    }
    if (isLast && answer?.value.length === 0) return numbers;
  }
}

/** Writes and reads over HTTP. Returns how often each status came. */
async function keepAsking(
  { node: { kernel }, url }: SchoolNode,
  isRunning: () => boolean,
): Promise<Map<number, number>> {
  const { admin } = await buildSchool({ kernel, clock, tokens: kernel.services.tokens });
  const headers = { authorization: `Bearer ${admin.token}`, "content-type": "application/json" };
  const statuses = new Map<number, number>();
  const repeat = async (path: string, request: RequestInit) => {
    while (isRunning()) {
      const response = await fetch(`${url}/api/v1/cluster/${path}`, { ...request, headers });
      await response.body?.cancel();
      statuses.set(response.status, (statuses.get(response.status) ?? 0) + 1);
      await sleep(200);
    }
  };
  await Promise.all([
    repeat("write-probe", { method: "POST", body: JSON.stringify({ key: "proof", value: "1" }) }),
    repeat("read-probe?key=proof", {}),
  ]);
  return statuses;
}
