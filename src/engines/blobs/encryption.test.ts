/** Encrypted blobs in a folder and in a bucket: conversion, rotation, damage and crashes. */
import assert from "node:assert/strict";
import { hash, randomBytes } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { present } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { headerBytes, isWrappedBy } from "#engines/encryption/file-header.ts";
import { type Key, masterKeysFrom } from "#engines/encryption/keys.ts";
import { encryptedBucket } from "./bucket/encrypted.ts";
import { folderBucket } from "./bucket/folder.ts";
import { Crash, FaultyFiles } from "./local/faulty-files.ts";
import { type FilePort, nodeFiles } from "./local/file-port.ts";
import { openLocalBlobStore } from "./local/open.ts";
import { blobPathsIn } from "./local/paths.ts";
import type { BlobStore } from "./port.ts";

const keys = masterKeysFrom(() => [Buffer.alloc(32, 1), Buffer.alloc(32, 2)]).files;
const [oldKey, newKey] = [present(keys.first, "a key"), present(keys.all()[1], "another key")];
const file = randomBytes(150_000);
const sha256 = hash("sha256", file);
const range = { start: 70_000, end: 140_000 };

async function setUp(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-encrypted-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const school = { key: null as Key | null };
  const encryption = { keys, currentKey: async () => school.key, cacheFolder: join(folder, "cache") };
  const open = (files: FilePort = nodeFiles) =>
    openLocalBlobStore({ folder, encryption, files, random, clock: new ManualClock() });
  return { folder, school, encryption, open, path: blobPathsIn(folder).blob(sha256) };
}

async function upload(blobs: BlobStore, bytes: Buffer): Promise<void> {
  const { id } = await blobs.beginUpload({ owner: "ada", fileName: "a", bytesExpected: bytes.length });
  if (bytes.length > 0) await blobs.appendToUpload(id, 0, Readable.from([bytes]));
}

async function damage(path: string, at: number): Promise<void> {
  const bytes = await readFile(path);
  bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
  await writeFile(path, bytes);
}

test("a local file is converted, then rotated in its header only, and reads the same all along", async (t) => {
  const { folder, school, open, path } = await setUp(t);
  const blobs = await open();
  await upload(blobs, file);
  const stored: Buffer[] = [];
  for (const key of [null, oldKey, newKey]) {
    school.key = key;
    assert.deepEqual([await blobs.reencrypt(sha256), await blobs.reencrypt(sha256)], [key !== null, false]);
    assert.deepEqual(await blobs.stat(sha256), { sha256, bytes: file.length });
    assert(file.equals(await buffer(await blobs.open(sha256))));
    assert(file.subarray(range.start, range.end + 1).equals(await buffer(await blobs.open(sha256, range))));
    stored.push(await readFile(path));
  }
  const [plain, converted, rotated] = stored.map((each) => each.subarray(headerBytes).toString("hex", 0, 32));
  assert.notEqual(converted, plain);
  assert.equal(rotated, converted);
  assert(file.equals(await readFile(await blobs.localPath(sha256))));

  await upload(blobs, Buffer.alloc(0));
  assert.equal((await buffer(await blobs.open(hash("sha256", "")))).length, 0);
  await damage(path, 100_000);
  await assert.rejects(buffer(await blobs.open(sha256, range)), { code: "damaged" });
  assert.equal((await buffer(await blobs.open(sha256, { start: 0, end: 9 }))).length, 10);
  await blobs.close();
  assert.deepEqual(await readdir(join(folder, "cache")), [], "no decrypted copy stays behind");
});

test("a power failure at any step of an upload, a conversion or a rotation loses nothing", async (t) => {
  const other = Buffer.from("uploaded under the new key");
  for (let dieAt = 1, isDone = false; !isDone; dieAt++) {
    const { folder, school, open, path } = await setUp(t);
    const before = await open();
    await before.take({ sha256, bytes: file.length }, Readable.from([file]));
    await before.close();
    const files = await FaultyFiles.open(dieAt);
    try {
      const dying = await open(files);
      for (const key of [oldKey, newKey]) {
        school.key = key;
        await dying.reencrypt(sha256);
      }
      await upload(dying, other);
      isDone = true;
    } catch (error) {
      assert(error instanceof Crash, String(error));
    }
    await files.cutPower();
    await files.dispose();

    school.key = newKey;
    const blobs = await open();
    assert(file.equals(await buffer(await blobs.open(sha256))), `after step ${dieAt}`);
    await blobs.reencrypt(sha256);
    assert(isWrappedBy(await readFile(path), sha256, newKey.id));
    if (isDone) assert.deepEqual(await buffer(await blobs.open(hash("sha256", other))), other);
    const parts = (await readdir(join(folder, "uploads"))).filter((name) => name.endsWith(".part"));
    assert(
      parts.length <= (await blobs.unfinishedUploads("ada")).length,
      "only unfinished uploads stay plain",
    );
    await blobs.close();
  }
});

test("objects in a bucket are converted and rotated, and damage is never stored again", async (t) => {
  const { folder, school, encryption } = await setUp(t);
  const bucket = encryptedBucket(folderBucket(folder), encryption);
  const read = async (part?: typeof range) => buffer(present(await bucket.get(sha256, part), "the object"));
  await bucket.put(sha256, { sha256, bytes: file.length, open: () => Readable.from([file]) });
  for (const key of [null, oldKey, newKey]) {
    school.key = key;
    assert.deepEqual([await bucket.reencrypt(sha256), await bucket.reencrypt(sha256)], [key !== null, false]);
    assert.equal((await bucket.stat(sha256))?.bytes, file.length);
    assert(file.equals(await read()));
    assert(file.subarray(range.start, range.end + 1).equals(await read(range)));
    assert.equal((await readFile(join(folder, sha256))).includes(file.subarray(0, 32)), key === null);
  }
  await damage(join(folder, sha256), 100_000);
  school.key = oldKey;
  for (const work of [read, () => read(range), () => bucket.reencrypt(sha256)])
    await assert.rejects(work(), { code: "damaged" });
  const wrong = { sha256, bytes: 5, open: () => Readable.from([Buffer.from("wrong")]) };
  await assert.rejects(bucket.put(sha256, wrong), { code: "damaged" });
});

test("if browsers download from the bucket, only recordings stay plain and get links", async (t) => {
  const { folder, school, encryption } = await setUp(t);
  const linked = {
    ...folderBucket(folder),
    linkOrigin: "https://cdn.test",
    link: async (key: string) => key,
  };
  const bucket = encryptedBucket(linked, encryption);
  school.key = oldKey;
  const recording = Buffer.concat([Buffer.from("RIFF\0\0\0\0WAVEfmt "), file]);
  for (const bytes of [recording, file]) {
    const name = hash("sha256", bytes);
    await bucket.put(name, { sha256: name, bytes: bytes.length, open: () => Readable.from([bytes]) });
    assert.equal(await bucket.reencrypt(name), false);
    assert.equal(bytes.equals(await readFile(join(folder, name))), bytes === recording);
    const link = await bucket.link?.(name, { contentType: "", contentDisposition: "" });
    assert.equal(link, bytes === recording ? name : null);
  }
  const withoutLinks = encryptedBucket(folderBucket(folder), encryption);
  assert.equal(await withoutLinks.reencrypt(hash("sha256", recording)), true);
});
