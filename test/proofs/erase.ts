/**
 * Erases someone who left something in every slice, on one node and on three. After all retention times have passed and
 * each node has restarted, no data folder may contain a byte of them: no name, address, word or file. Only their id may
 * remain, in the audit trail. Encryption hides nothing from the search: files are decrypted, and the ciphertext of their
 * private texts must be gone too.
 */

import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { sql } from "kysely";
import { masterKeysAt } from "#app/master-key.ts";
import { dataPathsOf } from "#app/settings/data-paths.ts";
import { systemClock } from "#base/clock.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "#kernel/files/blob-holds.ts";
import { openTestCluster, type TestCluster } from "../../src/app/testing/test-cluster.ts";
import { erase, type LeftBehind, leaderOf, liveInSchool } from "./erase/person.ts";
import { countOf, type Found, searchDecrypted, searchFolder } from "./erase/search.ts";
import type { ProofOptions } from "./run.ts";

/** Later than all retention times except the audit trail's. */
const laterMs = 40 * dayMs;
/** Long enough for a schedule that has just missed its turn, and waits a minute for the next. */
const patienceMs = 150_000;

export async function prove({ count, seed, print }: ProofOptions): Promise<void> {
  const rounds = Math.max(1, Math.round(count / 100));
  // Three nodes have everything that one has, and what they send each other. That is enough for a sample.
  const isSample = count < 100;
  for (const nodes of isSample ? [3] : [1, 3])
    for (let round = 0; round < rounds; round++)
      print(await proveOn(nodes, `Xanthe${(seed + round).toString(36)}q7`));
}

async function proveOn(nodes: number, mark: string): Promise<string> {
  let aheadMs = 0;
  const clock = { ...systemClock, now: () => systemClock.now() + aheadMs };
  const logged: string[] = [];
  const cluster = await openTestCluster({
    clock,
    log: (_level, message, facts) => void logged.push(`${message} ${JSON.stringify(facts ?? {})}`),
  });
  try {
    for (const name of ["b", "c"].slice(0, nodes - 1)) await cluster.add(name);
    await cluster.settled(nodes);
    const person = await liveInSchool(cluster, mark);
    await untilIndexed(cluster, mark);
    const keys = masterKeysAt(dataPathsOf(leaderOf(cluster).config).masterKey).files;
    const search = (words: readonly string[]) => searchDecrypted(cluster.folder, words, keys);
    const ciphertexts = await ciphertextsOf(cluster, person);
    for (const each of ciphertexts)
      assert(searchFolder(cluster.folder, [each]).places.size > 0, "before, it's stored");
    const before = await search(person.words);
    for (const part of ["state.db", "log", join("blobs", "blobs"), "outbox", "text-index"])
      assert(
        [...before.places.keys()].some((place) => place.includes(part)),
        `before, the words stand in ${part}`,
      );
    const report = await erase(cluster, person);
    assert(!JSON.stringify(report.shares).includes(mark), "the report names nobody");

    aheadMs = laterMs;
    // The first start trims what is old by now, and the second one rewrites the store.
    await restartInTurn(cluster, nodes);
    await untilTrimmed(cluster);
    await untilCompactionRequested(cluster);
    await restartTogether(cluster, nodes);
    await untilSwept(cluster);
    const members = [...cluster.members];
    for (const member of members) await cluster.stop(member);

    const words = [...person.words, person.email, ...ciphertexts];
    const after = await search(words);
    assert.deepEqual([...after.places], [], "no byte of any file holds a word of theirs");
    const logs = logged.filter((line) => words.some((word) => line.includes(word)));
    assert.deepEqual(logs, [], "no line of the log does");
    // A nightly backup from after the erasure is a copy of the database.
    const withId = [...(await search([person.id])).places.keys()].filter((each) => !each.endsWith(".backup"));
    // A node that was behind when the others restarted may have got a snapshot, which is a copy of the database.
    const databases = withId.filter((place) => place.endsWith("state.db"));
    const snapshots = withId.filter((place) => /[\\/]snapshots[\\/][^\\/]+\.db$/.test(place));
    assert.equal(databases.length, nodes, `the id stands in each database: ${withId.join(", ")}`);
    assert.equal(
      databases.length + snapshots.length,
      withId.length,
      `and nowhere else: ${withId.join(", ")}`,
    );
    const [ids = 0] = [...databases, ...snapshots].map((place) =>
      idsInAudit(join(cluster.folder, place), person),
    );
    assertShared(await search([person.sharedFile]));
    const removed = (report.shares as { removed: number }[]).reduce((sum, share) => sum + share.removed, 0);
    return (
      `erasing on ${nodes === 1 ? "one node" : `${nodes} nodes`}: ${removed} rows gone; ${after.files} files of ` +
      `${Math.round(after.bytes / 1e6)} MB searched, words in ${before.places.size} of them before, in 0 after; ` +
      `the id ${ids} times in the audit trail, nowhere else`
    );
  } finally {
    await cluster.close();
  }
}

/** The start of what is stored for their message and their question to the tutor. A longer piece could span two pages. */
async function ciphertextsOf(cluster: TestCluster, { id }: LeftBehind): Promise<string[]> {
  const { value } = await leaderOf(cluster).node.kernel.store.read((database) =>
    sql<{ text: string }>`select body as text from chat_messages where author_id = ${id}
      union all select question from tutor_turns where person_id = ${id}
      union all select title from tutor_conversations where person_id = ${id}`.execute(tablesOf(database)),
  );
  assert.equal(value.rows.length, 3);
  return value.rows.map(({ text }) => text.slice(0, 50));
}

/** Restarts one node after the other, so that people can keep working. */
async function restartInTurn(cluster: TestCluster, nodes: number): Promise<void> {
  for (const member of [...cluster.members]) {
    await cluster.stop(member);
    await cluster.start(member.name, member.config);
    await cluster.settled(nodes);
  }
}

/** Stops the whole school and starts it again. */
async function restartTogether(cluster: TestCluster, nodes: number): Promise<void> {
  const members = [...cluster.members];
  for (const member of members) await cluster.stop(member);
  await Promise.all(members.map(({ name, config }) => cluster.start(name, config)));
  await cluster.settled(nodes);
}

async function untilIndexed(cluster: TestCluster, mark: string): Promise<void> {
  await until("every node has indexed the query", () =>
    cluster.members.every(({ name }) => {
      const places = searchFolder(join(cluster.folder, name, "text-index"), [mark]).places;
      return places.size > 0;
    }),
  );
}

/** Waits until nothing is older than allowed, and no file waits to be deleted. */
async function untilTrimmed(cluster: TestCluster): Promise<void> {
  const { store } = leaderOf(cluster).node.kernel;
  type Tables = Record<"idempotency_records" | "blobs", Record<string, number>>;
  const before = systemClock.now() + dayMs;
  await until("what is old has been trimmed", async () => {
    const { value } = await store.read(async (database) => {
      const db = tablesOf<Tables>(database);
      const rows = [
        ...(await db
          .selectFrom("idempotency_records")
          .select("at")
          .where("at", "<", before)
          .limit(1)
          .execute()),
        ...(await db
          .selectFrom("blobs")
          .select("released_at")
          .where("released_at", "<", before)
          .limit(1)
          .execute()),
      ];
      return rows.length;
    });
    return value === 0;
  });
}

/** A node that was restarting while the others deleted a file finds out by itself, some time after its start. */
async function untilSwept(cluster: TestCluster): Promise<void> {
  for (const { name, node } of cluster.members)
    await until(`${name} has deleted the files that no row refers to`, async () => {
      const { value: rows } = await node.kernel.store.read((database) =>
        tablesOf<BlobTables>(database).selectFrom("blobs").select("sha256").execute(),
      );
      const files = await Array.fromAsync(node.kernel.services.blobs.list());
      return files.every((file) => rows.some(({ sha256 }) => sha256 === file.sha256));
    });
}

/** Waits until every node knows that it must rewrite its files, also for what was trimmed in the meantime. */
async function untilCompactionRequested(cluster: TestCluster): Promise<void> {
  await until("every node wishes to be written anew", () =>
    cluster.members.every(({ name }) =>
      fs.existsSync(join(cluster.folder, name, "store", "compact-at-start")),
    ),
  );
}

async function until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
  const giveUpAt = performance.now() + patienceMs;
  while (!(await isSo())) {
    if (performance.now() > giveUpAt) throw new Error(`not in time: ${what}`);
    await sleep(50);
  }
}

/**
 * How often the id is in a database. Fails if that is more often than in a copy with nothing but rows, or if it is in
 * any row outside the audit trail.
 */
function idsInAudit(file: string, { id }: LeftBehind): number {
  const copy = `${file}.copy`;
  const found = countOf(fs.readFileSync(file), id);
  const database = new DatabaseSync(file);
  database.prepare("vacuum into ?").run(copy);
  database.close();
  assert.equal(found, countOf(fs.readFileSync(copy), id), "the id stands in no page that holds no row of it");
  const withoutAudit = new DatabaseSync(copy);
  withoutAudit.exec(
    "pragma journal_mode = delete; delete from audit_entries; delete from audit_subjects; vacuum",
  );
  withoutAudit.close();
  assert.equal(countOf(fs.readFileSync(copy), id), 0, "without the audit trail, the id stands nowhere");
  fs.rmSync(copy);
  return found;
}

/** Files that others have submitted too must still exist. */
function assertShared({ places }: Found): void {
  assert(
    [...places.keys()].some((place) => place.includes("blobs")),
    "a file of somebody else's stays",
  );
}
