/** What `lyceum doctor` finds out about the school's files. */

import { hash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { Readable } from "node:stream";
import { minuteMs } from "#base/time-units.ts";
import type { StorageAddress } from "#engines/blobs/bucket/address.ts";
import { encryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import type { Bucket } from "#engines/blobs/bucket/port.ts";
import { type BlobEncryption, noEncryption } from "#engines/blobs/encryption.ts";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { StorageUnavailable } from "#engines/blobs/port.ts";
import { KeyMissing } from "#engines/encryption/keys.ts";
import type { StoreReader } from "#engines/store/sqlite/reader.ts";
import { blobsInUse, countBlobsInUse } from "#kernel/files/scrub.ts";
import { blobKey, findFolder, type Keys, otherClaimsIn } from "#kernel/files/shared/school-folder.ts";
import type { Finding } from "../finding.ts";
import { masterKeysAt } from "../master-key.ts";
import { isIntact } from "../move/file-copy.ts";
import { openBucket, storageAddressOf } from "../open-blobs.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";

const sampleMax = 50;
/** In shared storage, files up to this size are read. Larger ones are only checked to exist, so that `doctor` finishes in seconds. */
const readBytesMax = 8 * 1024 ** 2;
/**
 * Warn if our clock and the storage's differ by more. S3 refuses requests at a difference of 15 minutes. The client corrects for
 * that, but operators should know.
 */
const clockGapMsMax = 5 * minuteMs;

export async function fileFindings(
  config: Config,
  readSchool: () => Promise<StoreReader>,
): Promise<Finding[]> {
  const { blobs, masterKey } = dataPathsOf(config);
  const address = storageAddressOf(config);
  // A key file that can't be read is ignored here, because another check reports it.
  const encryption = await Promise.try(masterKeysAt, masterKey).then(
    ({ files }) => ({ ...noEncryption, keys: files }),
    () => noEncryption,
  );
  try {
    return await (address === null
      ? ownFileFindings(blobs, encryption)
      : storageFindings(address, encryption, readSchool));
  } catch (error) {
    if (!(error instanceof KeyMissing)) throw error;
    return [
      { level: "warn", message: "The files can't be checked without the key that they are encrypted with." },
    ];
  }
}

async function storageFindings(
  address: StorageAddress,
  encryption: BlobEncryption,
  readSchool: () => Promise<StoreReader>,
): Promise<Finding[]> {
  const bucket = await openBucket(address, () => {});
  try {
    const store = await readSchool();
    return await sharedFileFindings(store, encryptedBucket(bucket, encryption)).finally(() => store.close());
  } catch (error) {
    if (error instanceof KeyMissing) throw error;
    if (error instanceof StorageUnavailable) return [{ level: "error", message: error.problem }];
    return [{ level: "warn", message: "The files can't be checked before the school's database works." }];
  } finally {
    bucket.close();
  }
}

async function sharedFileFindings(store: StoreReader, bucket: Bucket): Promise<Finding[]> {
  const keys = await findFolder(store, bucket);
  if (keys === null)
    return [{ level: "warn", message: `The school hasn't used ${bucket.location} yet. Start it first.` }];
  const findings = await probe(bucket, keys);
  for (const claim of await otherClaimsIn(bucket, keys))
    findings.push({
      level: "warn",
      message: `Another copy of this school has used ${bucket.location}, so unused files aren't deleted. If that copy is gone for good, delete ${claim}.`,
    });
  const { value: total } = await store.read(countBlobsInUse);
  const sample = (await store.read((database) => blobsInUse(database, ""))).value.slice(0, sampleMax);
  for (const { sha256, bytes } of sample) {
    const key = keys.blob(sha256);
    const found = await bucket.stat(key);
    if (
      found?.bytes === bytes &&
      (bytes > readBytesMax || (await isIntact({ bucket, keyOf: keys.blob }, sha256)))
    )
      continue;
    const fault = found === null ? "missing" : "damaged";
    findings.push({
      level: "error",
      message: `The file ${key} in ${bucket.location} is ${fault}. Restore it from a backup. To check all files, run: lyceum system check-files`,
    });
  }
  if (findings.every(({ level }) => level !== "error"))
    findings.push({
      level: "ok",
      message: `${total} files in ${bucket.location}. Checked ${sample.length} of them, and they are fine.`,
    });
  return findings;
}

/** Writes and deletes a small object. It's named like a chunk, so it's swept if it stays behind. */
async function probe(bucket: Bucket, keys: Keys): Promise<Finding[]> {
  const content = Buffer.from("lyceum doctor");
  const sha256 = hash("sha256", content);
  const key = keys.chunk(randomUUID(), sha256);
  await bucket.put(key, { sha256, bytes: content.length, open: () => Readable.from([content]) });
  const gapMs = Math.abs(((await bucket.stat(key))?.storedAt ?? Date.now()) - Date.now());
  await bucket.remove(key);
  if (gapMs <= clockGapMsMax) return [];
  const message = `The clocks of this machine and ${bucket.location} differ by ${Math.round(gapMs / 60_000)} minutes. Set the wrong one.`;
  return [{ level: "warn", message }];
}

/** Reads some files again and compares them with their hashes. */
async function ownFileFindings(folder: string, encryption: BlobEncryption): Promise<Finding[]> {
  const root = blobPathsIn(folder).blobs;
  if (!existsSync(root)) return [];
  const entries = await readdir(root, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const findings: Finding[] = [];
  const step = Math.max(1, Math.ceil(files.length / sampleMax));
  const sample = files.filter((_file, index) => index % step === 0);
  const own = { bucket: encryptedBucket(folderBucket(folder), encryption), keyOf: blobKey };
  for (const file of sample)
    if (!(await isIntact(own, basename(file))))
      findings.push({ level: "error", message: `The file ${file} is damaged. Restore it from a backup.` });
  if (findings.length === 0)
    findings.push({
      level: "ok",
      message: `${files.length} files. Checked ${sample.length} of them, and they are fine.`,
    });
  return findings;
}
