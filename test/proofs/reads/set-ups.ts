/** The three ways to run a school, as the proof of the read cache needs them. */
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import { createMemoryBus, type MemoryBus } from "#engines/bus/memory.ts";
import type { Store } from "#engines/store/port.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { memberOf, TestCluster } from "#engines/store/replica/testing/test-cluster.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { queryOnce } from "../../../bench/crowd/nodes.ts";

export interface SetUp {
  /** Takes commands to a node that can run them. */
  readonly store: Store;
  /** The store of each node, once it has all commits. */
  nodes(): Promise<readonly Store[]>;
  /** Stops the leader, or cuts all connections to the database. */
  fail(): Promise<void>;
}

type Open = (cleanUp: AsyncDisposableStack, below: (count: number) => number) => Promise<SetUp>;

const migrations = migrationsOf(slices);

async function openGroup(cleanUp: AsyncDisposableStack, ids: readonly string[]): Promise<SetUp> {
  const cluster = new TestCluster({ after: (action) => cleanUp.defer(action) }, { segmentBytes: 1 << 22 });
  for (const id of ids) await cluster.start(id, { founders: ids.map(memberOf), migrations });
  await cluster.during(Promise.all(ids.map((id) => cluster.node(id).migrated)));
  let leader = await cluster.leading();
  const toLeader = withAccess(leader.store, {
    read: (work, options) => cluster.during(leader.store.read(work, options)),
    write: (work) => cluster.during(leader.store.write(work)),
  });
  return {
    // The kernel that sends the commands is no member of the group.
    store: new Proxy(toLeader, {
      get: (store, name) =>
        name === "cluster" ? null : name === "migrate" ? async () => {} : Reflect.get(store, name),
    }),
    async nodes() {
      const { position } = leader.store.status();
      await cluster.until(() => ids.every((id) => cluster.store(id).status().position >= position));
      return ids.map((id) => cluster.store(id));
    },
    async fail() {
      const { id } = leader;
      await cluster.stop(id);
      await cluster.pass(5_000);
      await cluster.during((await cluster.start(id, { migrations })).migrated);
      leader = await cluster.leading();
    },
  };
}

/** Either node runs a command, and the bus loses half of its messages. The clock stands still, so no heartbeat tells. */
const openPostgres: Open = async (cleanUp, below) => {
  const server = await serverForTests();
  cleanUp.defer(() => server.stop());
  const name = `read_cache_${process.pid}`;
  await queryOnce(server.url, `create database ${name}`);
  cleanUp.defer(async () => void (await queryOnce(server.url, `drop database ${name} with (force)`)));
  const url = Object.assign(new URL(server.url), { pathname: name }).href;
  const buses: MemoryBus[] = [];
  async function open(node: string): Promise<Store> {
    const bus = createMemoryBus(node, (_other, envelope) => {
      if (below(2) === 0) for (const each of buses) each.receive(envelope);
    });
    buses.push(bus);
    const store = await openPostgresStore({
      url,
      clock: new ManualClock(),
      log: { error() {} },
      bus: { ...bus, status: () => ({ problem: null }) },
    });
    cleanUp.defer(() => store.close());
    await store.migrate(migrations);
    return store;
  }
  const [one, other] = [await open("a"), await open("b")];
  return {
    store: withAccess(one, { read: one.read, write: (work) => (below(2) === 0 ? one : other).write(work) }),
    nodes: async () => [one, other],
    async fail() {
      await queryOnce(
        server.url,
        `select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = '${name}'`,
      );
    },
  };
};

export const setUps: Readonly<Record<string, Open>> = {
  "one node": (cleanUp) => openGroup(cleanUp, ["n1"]),
  "three nodes": (cleanUp) => openGroup(cleanUp, ["n1", "n2", "n3"]),
  "two nodes on PostgreSQL": openPostgres,
};
