/** Two nodes with one database and one folder as their bucket. `npm run prove -- s3` does the same with real S3. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { present } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import type { Bucket } from "#engines/blobs/bucket/port.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Store } from "#engines/store/port.ts";
import { temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { eachEngine, onSqlite, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "../../tables.ts";
import { heldBlobs } from "../blob-holds.ts";
import { sweepSchedule } from "../collector.ts";
import { checkBlob } from "../scrub.ts";
import { openSharedBlobStore, type SharedBlobOptions } from "./open.ts";
import { WrongStorage } from "./school-folder.ts";

const text = Buffer.from("Notes on the night sky.\n".repeat(500));
const sha256 = hash("sha256", text);
const once = (bytes: Uint8Array) => Readable.from([bytes]);

async function openNodes(t: TestContext, engine: TestEngine) {
  const clock = new ManualClock(Date.now());
  const store = await engine.open(t, { migrations: migrationsOf([]) });
  const folder = temporaryFolder(t);
  const root = join(folder, "bucket");
  // Without paths, the folder is used like S3: through the cache.
  const bucket = { ...folderBucket(root), isFolder: false };
  const random = seededRandom(1);
  let count = 0;
  async function openNode(options: Partial<SharedBlobOptions> = {}) {
    const cacheFolder = join(folder, `cache-${++count}`);
    return openSharedBlobStore({ store, bucket, clock, random, cacheFolder, log: () => {}, ...options });
  }
  const sweep = (blobs: BlobStore) => sweepSchedule({ store, blobs, log: () => {} }).run(clock.now());
  const hold = () =>
    store.write(({ database }) => heldBlobs(database, 0).hold({ sha256, bytes: text.length }, "a"));
  return { a: await openNode(), b: await openNode(), openNode, store, bucket, root, clock, sweep, hold };
}

async function upload(blobs: BlobStore, bytes: Uint8Array = text) {
  const { id } = await blobs.beginUpload({ owner: "mira", fileName: "sky.txt", bytesExpected: bytes.length });
  return blobs.appendToUpload(id, 0, once(bytes));
}

eachEngine("shared storage", (engine) => {
  test("an upload continues on any node, and both serve the file", async (t) => {
    const { a, b, root } = await openNodes(t, engine);
    const { id } = await a.beginUpload({ owner: "mira", fileName: "sky.txt", bytesExpected: text.length });
    async function* cutOff() {
      yield text.subarray(0, 100);
      throw new Error("connection lost");
    }
    await assert.rejects(a.appendToUpload(id, 0, cutOff()), /connection lost/);
    assert.deepEqual(
      (await b.unfinishedUploads("mira")).map((each) => each.bytesReceived),
      [100],
    );
    await b.appendToUpload(id, 100, once(text.subarray(100, 5_000)));
    await assert.rejects(a.appendToUpload(id, 100, once(text)), { code: "offset_mismatch" });
    await a.appendToUpload(id, 5_000, once(text.subarray(5_000)));
    assert.deepEqual((await b.upload(id))?.finished, { sha256, bytes: text.length, mediaType: "text/plain" });
    assert.deepEqual(await buffer(await b.open(sha256)), text);
    assert.deepEqual(await buffer(await a.open(sha256, { start: 6, end: 7 })), Buffer.from("on"));
    assert.deepEqual(await readdir(join(root, "chunks")), []);
  });

  test("of two nodes that receive the same part, only one counts", async (t) => {
    const { a, b } = await openNodes(t, engine);
    const { id } = await a.beginUpload({ owner: "mira", fileName: "", bytesExpected: null });
    async function* overtaken() {
      await b.appendToUpload(id, 0, once(text));
      yield Buffer.from("other bytes");
    }
    await assert.rejects(a.appendToUpload(id, 0, overtaken()), { code: "offset_mismatch" });
    assert.equal((await a.finishUpload(id)).finished?.sha256, sha256);
  });

  test("unused files and chunks are deleted, but nothing in use and nothing foreign", async (t) => {
    const { a, b, root, clock, sweep, hold } = await openNodes(t, engine);
    await upload(a);
    await hold();
    const unused = present((await upload(a, Buffer.from("unused"))).finished, "it is finished");
    const { id } = await a.beginUpload({ owner: "mira", fileName: "", bytesExpected: 9 });
    await a.appendToUpload(id, 0, once(Buffer.from("half")));
    const foreign = ["photo.png", `blobs/${unused.sha256}`, "chunks/notes.txt"].map((name) =>
      join(root, name),
    );
    for (const path of foreign) await writeFile(path, "someone else's");
    // However old it looks, the file of a living upload stays.
    assert.equal(await b.remove(unused.sha256, { storedBefore: Number.POSITIVE_INFINITY }), false);
    clock.advance(2 * dayMs);
    await sweep(b);
    const left = await readdir(root, { recursive: true, withFileTypes: true });
    assert.deepEqual(
      left
        .filter((each) => each.isFile() && !each.parentPath.endsWith("claims"))
        .map(({ name }) => name)
        .sort(),
      [sha256, unused.sha256, "notes.txt", "photo.png"].sort(),
    );
    assert.equal(await a.stat(unused.sha256), null, "the other node's copy is gone too");
  });

  test("a file can't be uploaded again while another node deletes it", async (t) => {
    const { a, openNode, bucket, clock } = await openNodes(t, engine);
    await upload(a);
    clock.advance(2 * dayMs);
    await a.expireUploads();
    const remove: Bucket["remove"] = async (key) => {
      await assert.rejects(upload(a), /just being deleted/);
      await bucket.remove(key);
    };
    assert.ok(await (await openNode({ bucket: { ...bucket, remove } })).remove(sha256));
    await upload(a);
    assert.equal(await checkBlob(a, { sha256, bytes: text.length }), "intact");
  });

  onSqlite().test("a restored copy doesn't delete the original's new files", async (t) => {
    const { a, openNode, root, clock, sweep, store } = await openNodes(t, engine);
    await a.folder.keys();
    const path = join(root, "blobs", sha256.slice(0, 2), sha256.slice(2, 4), sha256);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
    const { read, write } = store;
    const restored = {
      read: read.bind(store),
      write: write.bind(store),
      origin: { restoredAt: 1, copyId: "copy" },
    };
    clock.advance(2 * dayMs);
    await sweep(await openNode({ store: restored as Store }));
    assert.notEqual(await a.stat(sha256), null);
  });

  onSqlite().test("a damaged file is never served, and is repaired from a cache", async (t) => {
    const { a, b, root } = await openNodes(t, engine);
    await upload(a);
    await writeFile(join(root, (await a.folder.keys()).blob(sha256)), Buffer.alloc(text.length));
    await assert.rejects(b.open(sha256), { code: "damaged" });
    assert.equal(await checkBlob(a, { sha256, bytes: text.length }), "repaired");
    assert.deepEqual(await buffer(await b.open(sha256)), text);
  });

  onSqlite().test("a node that doesn't see the others' storage says so, and takes no files", async (t) => {
    const { a, openNode, root } = await openNodes(t, engine);
    await upload(a);
    const alone = await openNode({ bucket: folderBucket(`${root}-other`) });
    await assert.rejects(upload(alone), WrongStorage);
    await assert.rejects(alone.stat(sha256), { problem: /same LYCEUM_BLOBS_URL/ });
  });

  test("one person's unused uploads have a limit on all nodes together", async (t) => {
    const { openNode } = await openNodes(t, engine);
    const limits = { unusedBytesPerOwnerMax: 1024 ** 2, unfinishedPerOwnerMax: 2 };
    const [a, b] = [await openNode({ limits }), await openNode({ limits })];
    const begin = (blobs: BlobStore, bytesExpected: number) =>
      blobs.beginUpload({ owner: "mira", fileName: "", bytesExpected });
    const first = await begin(a, 700_000);
    await assert.rejects(begin(b, 700_000), { code: "too_large" });
    await begin(b, 1);
    await begin(b, 1);
    assert.equal(await a.upload(first.id), null, "the oldest made room");
  });
});
