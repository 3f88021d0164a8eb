/** A backup on disk: the archive, encrypted like any file. After `lyceum decrypt`, it's a plain archive. */
import { hash } from "node:crypto";
import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import { CiphertextDamaged, headerBytes, isEncrypted, openHeader } from "#engines/encryption/file-header.ts";
import { decryptFile, fileEncryptor } from "#engines/encryption/files.ts";
import type { Key, Keys } from "#engines/encryption/keys.ts";
import { ArchiveDamaged } from "./archive.ts";

const name = hash("sha256", "lyceum backup");

export interface BackupFile {
  readonly path: string;
  /** The keys for files. Empty if there is no master key. */
  readonly keys: Keys;
}

export function encryptBackup(archive: AsyncIterable<Uint8Array>, key: Key): AsyncIterable<Uint8Array> {
  return fileEncryptor(key, name)(archive);
}

/** The key that opens the backup, or null if it needs none. Throws `KeyMissing` or `ArchiveDamaged`. */
export async function keyOfBackup({ path, keys }: BackupFile): Promise<Key | null> {
  const header = await buffer(createReadStream(path, { end: headerBytes - 1 }));
  if (!isEncrypted(header, name)) return null;
  try {
    return openHeader(header, name, keys).key;
  } catch (error) {
    throw explainDamage(error, path);
  }
}

/** The archive in the file. Throws like `keyOfBackup`. */
export async function* archiveIn({ path, keys }: BackupFile): AsyncGenerator<Uint8Array> {
  try {
    yield* decryptFile(createReadStream(path, { highWaterMark: 1024 ** 2 }), name, keys);
  } catch (error) {
    throw explainDamage(error, path);
  }
}

function explainDamage(error: unknown, path: string): unknown {
  return error instanceof CiphertextDamaged
    ? new ArchiveDamaged(`${path} is damaged or incomplete. Use another backup.`)
    : error;
}
