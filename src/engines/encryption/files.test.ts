/** The format of encrypted files: sizes, ranges, and what happens to every kind of change. */
import assert from "node:assert/strict";
import { createDecipheriv, hash, hkdfSync, randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { CiphertextDamaged, headerBytes, isEncrypted, openHeader, rewrap } from "./file-header.ts";
import {
  decryptFile,
  decryptSegments,
  encryptedSize,
  fileEncryptor,
  plainSize,
  segmentBytes,
  storedRange,
} from "./files.ts";
import { fixedKeys, KeyMissing, masterKeysFrom } from "./keys.ts";

const masters = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];
const keys = masterKeysFrom(() => masters).files;
const [oldKey, newKey] = [present(keys.first, "a key"), present(keys.all()[1], "another key")];

const inChunks = (bytes: Buffer) =>
  Readable.from(
    Array.from({ length: Math.ceil(bytes.length / 9_999) }, (_each, at) =>
      bytes.subarray(at * 9_999, (at + 1) * 9_999),
    ),
  );

async function encrypted(bytes: number) {
  const plain = randomBytes(bytes);
  const name = hash("sha256", plain);
  const stored = await buffer(fileEncryptor(oldKey, name)(inChunks(plain)));
  const read = (changed: Buffer = stored, withKeys = keys) =>
    buffer(decryptFile(inChunks(changed), name, withKeys));
  return { plain, name, stored, read };
}

function flipped(bytes: Buffer, at: number): Buffer {
  const copy = Buffer.from(bytes);
  copy.writeUInt8(copy.readUInt8(at) ^ 1, at);
  return copy;
}

test("files of every size come back, whole and in ranges", async () => {
  for (const size of [0, 1, segmentBytes - 1, segmentBytes, segmentBytes + 1, 3 * segmentBytes]) {
    const { plain, name, stored, read } = await encrypted(size);
    assert.equal(stored.length, encryptedSize(size));
    assert.equal(plainSize(stored.length), size);
    assert(plain.equals(await read()));
    const edges = [0, 1, segmentBytes - 1, segmentBytes, 2 * segmentBytes + 5, size - 1].filter(
      (at) => at >= 0 && at < size,
    );
    for (const start of edges)
      for (const end of edges.filter((each) => each >= start)) {
        const at = storedRange({ start, end });
        const source = inChunks(stored.subarray(at.start, at.end + 1));
        const part = await buffer(
          decryptSegments(source, openHeader(stored, name, keys).fileKey, { start, end }),
        );
        assert(part.equals(plain.subarray(start, end + 1)), `${start} to ${end} of ${size}`);
      }
  }
});

test("the stored format is the documented one, so that later versions can read today's files", async () => {
  const { plain, stored } = await encrypted(100);
  function open(key: Uint8Array, nonce: Buffer, bytes: Buffer, context: Buffer = Buffer.alloc(0)): Buffer {
    const decipher = createDecipheriv("aes-256-gcm", key, nonce)
      .setAAD(context)
      .setAuthTag(bytes.subarray(-16));
    return Buffer.concat([decipher.update(bytes.subarray(0, -16)), decipher.final()]);
  }
  const wrappingKey = Buffer.from(hkdfSync("sha256", Buffer.alloc(32, 1), "", "lyceum files 1", 32));
  const fileKey = open(
    wrappingKey,
    stored.subarray(48, 60),
    stored.subarray(60, 108),
    stored.subarray(0, 40),
  );
  assert.equal(stored.toString("latin1", 0, 8), "LYCENC01");
  assert.deepEqual(
    open(fileKey, Buffer.from("000000000000000000000001", "hex"), stored.subarray(184)),
    plain,
  );
});

test("a changed byte is noticed, unless it's in one of the two slots: then the other one works", async () => {
  const { plain, stored, read } = await encrypted(20);
  for (let at = 0; at < stored.length; at++)
    if (at >= 40 && at < headerBytes) assert.deepEqual(await read(flipped(stored, at)), plain);
    else await assert.rejects(read(flipped(stored, at)), CiphertextDamaged, `byte ${at}`);
  await assert.rejects(read(flipped(flipped(stored, 41), 113)), CiphertextDamaged);
});

test("segments can't be swapped, dropped, added or taken from another file", async () => {
  const { stored, read } = await encrypted(2 * segmentBytes);
  const other = await encrypted(2 * segmentBytes);
  const size = segmentBytes + 16;
  const header = stored.subarray(0, headerBytes);
  const segment = (number: number, from = stored) =>
    from.subarray(headerBytes + number * size).subarray(0, size);
  for (const parts of [
    [header, segment(1), segment(0), segment(2)],
    [header, segment(0), segment(2)],
    [header, segment(0), segment(1)],
    [header],
    [stored, segment(2)],
    [header, segment(0), segment(1, other.stored), segment(2)],
  ])
    await assert.rejects(read(Buffer.concat(parts)), CiphertextDamaged);
});

test("a missing key isn't called damage, and an uploaded file that looks encrypted is a plain one", async () => {
  const { stored, read } = await encrypted(20);
  await assert.rejects(
    read(stored, fixedKeys([newKey])),
    (error) => error instanceof KeyMissing && error.keyId === oldKey.id,
  );
  assert.equal(isEncrypted(stored, hash("sha256", stored)), false);
});

test("a rotation can stop after any byte, also if a slot was already damaged", async () => {
  const { plain, name, stored, read } = await encrypted(20);
  for (const file of [stored, flipped(stored, 50), flipped(stored, 130)]) {
    for (const { position, bytes } of rewrap(file, name, { keys, key: newKey }))
      for (const [at, byte] of bytes.entries()) {
        file.writeUInt8(byte, position + at);
        assert.deepEqual(await read(file), plain);
      }
    assert.deepEqual(await read(file, fixedKeys([newKey])), plain);
    await assert.rejects(read(file, fixedKeys([oldKey])), KeyMissing);
  }
});
