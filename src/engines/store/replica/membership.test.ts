/** Nodes that join and leave while the cluster works, and different versions of Lyceum together. */
import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { sql } from "kysely";
import { NotLeader } from "../../errors.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { DurableLog } from "../log/durable-log.ts";
import { type Database, type Migration, tablesOf } from "../port.ts";
import { pathsOf } from "../sqlite/folder.ts";
import { sqliteLimits } from "../sqlite/limits.ts";
import { readConfiguration } from "../sqlite/meta.ts";
import { openSqliteStore } from "../sqlite/open.ts";
import { addNote, noteIds, notesMigration } from "../sqlite/test-store.ts";
import { MemoryNetwork } from "./testing/memory-network.ts";
import { aboutOf, memberOf, TestCluster, type TestNode } from "./testing/test-cluster.ts";

const starsMigration: Migration = {
  name: "notes/0002-stars",
  up: (schema) => [schema.alterTable("notes").addColumn("stars", "integer")],
};

const roleAt = (node: TestNode, id: string) =>
  node.store.cluster?.view().nodes.find((each) => each.id === id)?.role ?? null;

const events = (node: TestNode) => node.reports.map(({ event }) => event);

const noteStars = (database: Database) =>
  sql`select stars from notes`.execute(tablesOf<Record<string, never>>(database));

test("a newcomer learns the log, becomes a voter by itself, and its vote counts", async (t) => {
  const cluster = await TestCluster.of(1, t);
  const first = await cluster.leading();
  await cluster.during(first.store.write((tx) => addNote(tx.database, "a")));
  for (const id of ["n2", "n3"]) {
    const node = await cluster.start(id);
    assert.match(node.store.status().readOnlyBecause ?? "", /waiting to join its cluster/);
    await cluster.during(first.store.cluster?.addMember({ id, about: aboutOf(id) }) ?? Promise.reject());
    await cluster.during(node.migrated);
    await cluster.until(() => roleAt(node, id) === "voter", "the newcomer's vote");
  }
  // Adding it again only updates its addresses.
  await cluster.during(
    first.store.cluster?.addMember({ id: "n2", about: aboutOf("n2") }) ?? Promise.reject(),
  );
  const moved = { ...aboutOf("n2"), peerAddress: "elsewhere:1" };
  await cluster.during(first.store.cluster?.addMember({ id: "n2", about: moved }) ?? Promise.reject());
  await cluster.until(() =>
    [...cluster.nodes.values()].every(({ store }) =>
      store.cluster?.view().nodes.some(({ about }) => about.peerAddress === "elsewhere:1"),
    ),
  );
  cluster.network.isolate("n1");
  await cluster.until(() => cluster.leader !== null && cluster.leader !== first, "another leader");
  const next = await cluster.leading();
  await cluster.during(next.store.write((tx) => addNote(tx.database, "b")));
  assert.deepEqual((await next.store.read(noteIds)).value, ["a", "b"]);
});

test("a newcomer gets no vote while it is still starting", async (t) => {
  const cluster = await TestCluster.of(1, t);
  const first = await cluster.leading();
  const newcomer = await cluster.start("n2");
  newcomer.store.cluster?.setStarting(true);
  await cluster.during(
    first.store.cluster?.addMember({ id: "n2", about: aboutOf("n2") }) ?? Promise.reject(),
  );
  await cluster.during(newcomer.migrated);
  await cluster.pass(3_000);
  assert.equal(roleAt(first, "n2"), "learner");
  newcomer.store.cluster?.setStarting(false);
  await cluster.until(() => roleAt(first, "n2") === "voter", "the newcomer's vote");
});

test("a newcomer gets a vote, and leadership, only once it has applied nearly all of its log", async (t) => {
  // One entry at a time, so that applying the log takes much longer than storing it.
  const cluster = await TestCluster.of(1, t, { applyBatchMax: 1, unappliedMax: 10 });
  const first = await cluster.leading();
  const write = async (count: number) => {
    for (let place = 0; place < count; place++)
      await cluster.during(first.store.write((tx) => addNote(tx.database, `${place} of ${count}`)));
  };
  await write(60);
  const newcomer = await cluster.start("n2");
  const lacks = () => first.store.status().position - newcomer.store.status().position;
  await cluster.during(
    first.store.cluster?.addMember({ id: "n2", about: aboutOf("n2") }) ?? Promise.reject(),
  );
  await cluster.until(() => roleAt(first, "n2") === "voter", "the newcomer's vote");
  assert.ok(lacks() <= 12, `it votes and lacks ${lacks()} entries`);
  await cluster.start("n3");
  await cluster.during(
    first.store.cluster?.addMember({ id: "n3", about: aboutOf("n3") }) ?? Promise.reject(),
  );
  await cluster.until(() => roleAt(first, "n3") === "voter", "the next one's vote");
  cluster.network.isolate("n2");
  await write(61);
  cluster.network.heal();
  const lagAtLeader = () => first.store.cluster?.view().nodes.find(({ id }) => id === "n2")?.lagEntries;
  await cluster.until(() => lagAtLeader() === 0, "the log at the newcomer");
  assert.ok(lacks() > 10, "it has the log, and not the data");
  const asked = first.store.cluster?.transferLeadership("n2") ?? Promise.resolve();
  await assert.rejects(cluster.during(asked), { code: "not-caught-up" });
  await cluster.until(() => lacks() <= 10, "the data at the newcomer");
  await cluster.during(first.store.cluster?.transferLeadership("n2") ?? Promise.reject());
  assert.equal(newcomer.store.cluster?.view().role, "leader");
});

/** The membership in a node's database, by which it counts majorities when it starts again. */
function membersInDatabase({ folder }: TestNode): readonly string[] {
  const database = new DatabaseSync(pathsOf(folder, "gen-1").database, { readOnly: true });
  const members = readConfiguration(database)?.configuration.members ?? [];
  database.close();
  return members.map(({ id }) => id);
}

test("a membership that is decided while commands are on their way is kept with the data, at every node", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const leader = await cluster.leading();
  const changed = leader.store.cluster?.addMember({ id: "n4", about: aboutOf("n4") });
  const written = leader.store.write((tx) => addNote(tx.database, "a"));
  await cluster.during(Promise.all([changed, written]));
  const { position } = leader.store.status();
  const nodes = [...cluster.nodes.values()];
  await cluster.until(() => nodes.every(({ store }) => store.status().position >= position));
  for (const node of nodes) assert.deepEqual(membersInDatabase(node), ["n1", "n2", "n3", "n4"], node.id);
});

test("a leader that is deposed while a command runs undoes it, and goes on as a follower and as a leader", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const first = await cluster.leading();
  const [other] = await cluster.followers();
  assert.ok(other);
  const { term = 0 } = first.store.cluster?.view() ?? {};
  const lost = first.store.write(async (tx) => {
    await addNote(tx.database, "lost");
    const heartbeat = { type: "heartbeat", term: term + 1, commitIndex: 0, round: 1 } as const;
    first.transport.deliver({ ...heartbeat, from: other.id, to: first.id });
  });
  await assert.rejects(cluster.during(lost), NotLeader);
  await cluster.during(
    (async () => {
      for (const text of ["a", "b"]) {
        const leader = await nextLeader(cluster);
        await leader.store.write((tx) => addNote(tx.database, text));
        if (leader !== first) await leader.store.cluster?.transferLeadership(first.id);
      }
    })(),
  );
  assert.deepEqual((await first.store.read(noteIds)).value, ["a", "b"]);
});

/** The leader, once one accepts commands. The caller has to let time pass. */
async function nextLeader(cluster: TestCluster): Promise<TestNode> {
  while (cluster.leader === null) await new Promise((resolve) => setImmediate(resolve));
  return cluster.leader;
}

test("a member is removed, the leader too, and the rest goes on", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const first = await cluster.leading();
  const [gone, stays] = await cluster.followers();
  assert.ok(gone && stays);
  await cluster.during(first.store.cluster?.removeMember(gone.id) ?? Promise.reject());
  await cluster.during(first.store.cluster?.removeMember(gone.id) ?? Promise.reject());
  assert.equal(roleAt(first, gone.id), null);
  // An old message from before its removal doesn't bring it back.
  const late = { id: gone.id, about: aboutOf("late") };
  await cluster.during(first.store.cluster?.updateMember(late) ?? Promise.reject());
  assert.equal(roleAt(first, gone.id), null);
  await cluster.stop(gone.id);
  await cluster.during(first.store.write((tx) => addNote(tx.database, "a")));
  await cluster.during(first.store.cluster?.removeMember(first.id) ?? Promise.reject());
  await cluster.until(() => stays.store.cluster?.view().role === "leader", "the last one's leading");
  await cluster.during(stays.store.write((tx) => addNote(tx.database, "b")));
  assert.deepEqual((await stays.store.read(noteIds)).value, ["a", "b"]);
  cluster.nodes.delete(gone.id);
});

test("leadership is handed over while commands are waiting; none is lost or left without an answer", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const leader = await cluster.leading();
  const [next] = await cluster.followers();
  assert.ok(next);
  const outcomes: Promise<unknown>[] = [];
  for (let place = 0; place < 20; place++) {
    outcomes.push(
      leader.store
        .write((tx) => addNote(tx.database, `a${place}`))
        .then(
          () => `a${place}`,
          () => null,
        ),
    );
    if (place === 10) void leader.store.cluster?.transferLeadership(next.id).catch(() => undefined);
    await cluster.step();
  }
  await cluster.until(() => cluster.leader === next, "the other's leading");
  const acknowledged = (await cluster.during(Promise.all(outcomes))).filter((each) => each !== null);
  assert.ok(acknowledged.length > 0);
  const { value } = await cluster.during(next.store.read(noteIds, { strong: true }));
  for (const id of acknowledged) assert.ok(value.includes(String(id)));
});

test("a schema changes once every voter knows it, and not before", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const newer = [notesMigration, starsMigration];
  const position = () => Math.max(...[...cluster.nodes.values()].map(({ store }) => store.status().position));
  for (const id of ["n1", "n2"]) {
    await cluster.stop(id);
    const node = await cluster.start(id, { migrations: newer });
    await cluster.during(node.migrated);
    await cluster.leading();
  }
  await cluster.pass(3_000);
  const stars = (node: TestNode) =>
    node.store.read((database) =>
      noteStars(database).then(
        () => true,
        () => false,
      ),
    );
  assert.ok(position() > 0);
  assert.equal((await stars(cluster.node("n1"))).value, false, "one voter does not know it yet");
  await cluster.stop("n3");
  await cluster.start("n3", { migrations: newer });
  await cluster.leading();
  for (const node of cluster.nodes.values()) {
    await cluster.until(() => node.store.status().figures.schema_version === 2, "the new schema");
    assert.equal((await stars(node)).value, true);
  }
});

test("a learner of an older version stops where it meets a schema that it does not know, and goes on once upgraded", async (t) => {
  const cluster = await TestCluster.of(1, t);
  const first = await cluster.leading();
  const old = await cluster.start("n2");
  await cluster.during(
    first.store.cluster?.addMember({ id: "n2", about: aboutOf("n2") }) ?? Promise.reject(),
  );
  await cluster.during(old.migrated);
  await cluster.until(() => roleAt(first, "n2") === "voter");
  await cluster.during(first.store.cluster?.removeMember("n2") ?? Promise.reject());
  await cluster.stop("n2");
  await cluster.stop("n1");
  const newer = await cluster.start("n1", { migrations: [notesMigration, starsMigration] });
  await cluster.during(newer.migrated);
  const learner = await cluster.start("n2");
  await cluster.during(
    newer.store.cluster?.addMember({ id: "n2", about: aboutOf("n2") }) ?? Promise.reject(),
  );
  await cluster.until(() => events(learner).includes("schema-unknown"), "the learner's saying so");
  assert.match(learner.store.status().readOnlyBecause ?? "", /notes\/0002-stars.*upgrade this node/);
  assert.equal(roleAt(newer, "n2"), "learner", "it gets no vote that it could not use");
  await cluster.stop("n2");
  const upgraded = await cluster.start("n2", { migrations: [notesMigration, starsMigration] });
  await cluster.until(() => upgraded.store.status().position === newer.store.status().position);
  await cluster.until(() => roleAt(newer, "n2") === "voter", "its vote");
});

test("the data of another cluster, or of a member without its identity, is refused", async (t) => {
  const cluster = await TestCluster.of(3, t);
  const { folder } = cluster.node("n1");
  for (const id of [...cluster.nodes.keys()]) await cluster.stop(id);
  const { disk, transport } = cluster.node("n1");
  await assert.rejects(
    openSqliteStore({ folder, logFiles: disk.mount() }),
    (error: unknown) =>
      error instanceof DataFolderRefused && /a cluster of 3\. Start it together/.test(error.message),
  );
  const member = {
    nodeId: "n1",
    about: aboutOf("n1"),
    clusterId: "d".repeat(32),
    founders: [memberOf("n1")],
    transport,
  };
  await assert.rejects(
    openSqliteStore({ folder, logFiles: disk.mount(), member }),
    (error: unknown) =>
      error instanceof DataFolderRefused && /belongs to another cluster/.test(error.message),
  );
});

test("a store of one becomes the first node of a cluster, keeps its data, and may move", async (t) => {
  const cluster = new TestCluster(t);
  const folder = cluster.folderOf("n1");
  const plain = await openSqliteStore({ folder });
  await plain.migrate([notesMigration]);
  await plain.write((tx) => addNote(tx.database, "a"));
  const clusterId = plain.cluster?.view().clusterId ?? "";
  await plain.close();
  const network = new MemoryNetwork();
  for (const peerAddress of ["one:7400", "two:7400"]) {
    const member = {
      nodeId: "0123456789ab",
      about: { ...aboutOf("n1"), peerAddress },
      clusterId,
      founders: [],
      transport: network.connect("0123456789ab"),
    };
    const store = await openSqliteStore({ folder, member });
    await store.migrate([notesMigration]);
    const view = store.cluster?.view();
    assert.equal(view?.leaderId, "0123456789ab");
    assert.deepEqual(
      view?.nodes.map(({ id, about }) => [id, about.peerAddress]),
      [["0123456789ab", peerAddress]],
    );
    await store.write((tx) => addNote(tx.database, peerAddress));
    await store.close();
  }
  const again = await openSqliteStore({ folder });
  assert.deepEqual((await again.read(noteIds)).value, ["a", "one:7400", "two:7400"]);
  await again.close();
  // A leader of the last term that has since been removed may have sent a learner a different entry for the same place.
  const log = await DurableLog.open({
    folder: pathsOf(folder, "gen-1").log,
    storeId: clusterId,
    startAfter: { index: 0, term: 0 },
    segmentBytes: sqliteLimits.segmentBytes,
    entryBytesMax: sqliteLimits.entryBytesMax,
  });
  const entries = [...log.entriesAfter(0)];
  await log.close();
  const moves = entries.filter(({ kind }) => kind === "configuration");
  assert.equal(moves.length, 2);
  for (const { index, term } of moves)
    assert.ok(term > (entries[index - 2]?.term ?? 0), "a move stands in a term that nobody else led");
});
