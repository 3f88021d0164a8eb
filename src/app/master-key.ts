/**
 * The master key encrypts the school's secrets, private texts, files and backups. It's 32 bytes in its own file, which
 * isn't in any backup. A rotation adds a line with another key. None is ever removed, so the latest file opens everything.
 */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { chmod, chown, link, mkdir, realpath, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { present } from "#base/assert.ts";
import type { Random } from "#base/random.ts";
import { isCode, nodeFiles } from "#engines/blobs/local/file-port.ts";
import { KeyMissing, type MasterKeys, masterKeysFrom } from "#engines/encryption/keys.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import { MasterKeyWrong, masterKeyBytes } from "#kernel/access/keyring.ts";
import { checkMasterKeys } from "#kernel/encryption/current-key.ts";
import { ConfigError } from "./settings/config.ts";

/** Reads the first key in `file`, or creates one if the school is new. */
export async function masterKeyAt(options: {
  readonly file: string;
  readonly random: Random;
  /** Whether the school has no secrets yet that need the old key. */
  readonly isSchoolNew: boolean;
}): Promise<Uint8Array> {
  const { file, random, isSchoolNew } = options;
  if (!existsSync(file)) {
    if (!isSchoolNew) throw missing(file);
    await putKeys(file, [random.bytes(masterKeyBytes)]).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EROFS" && error.code !== "EACCES") throw error;
      throw new ConfigError(
        `The master key ${file} is missing, and its folder is read-only. Make that folder writable, or put the school's key there. ` +
          "For a new school, you can create one with: openssl rand -base64 32",
      );
    });
  }
  return readMasterKey(file);
}

/** The first key in `file`, which must exist. Throws `ConfigError` for an invalid file. */
export async function readMasterKey(file: string): Promise<Uint8Array> {
  return present(readKeyFile(file)[0], "a key file has a key");
}

/** All keys in `file`, oldest first. */
export function readKeyFile(file: string): Uint8Array[] {
  const lines = readFileSync(file, "utf8").trim().split(/\s+/);
  const keys = lines.map((line) => Buffer.from(line, "base64url"));
  if (keys.some((key) => key.length !== masterKeyBytes))
    throw new ConfigError(
      `${file} is not a master key file. Each line must contain ${masterKeyBytes} bytes in base64url.`,
    );
  return keys;
}

/** The keys in `file`, also those that are added later. None if the file is missing. */
export function masterKeysAt(file: string): MasterKeys {
  let keys = existsSync(file) ? readKeyFile(file) : [];
  return masterKeysFrom(() => {
    try {
      keys = readKeyFile(file);
    } catch {
      // Someone may be replacing the file. The keys that we have stay valid, and a missing one is reported by its user.
    }
    return keys;
  });
}

/** The keys in `file`, for a command that can't do without the right ones. Throws `ConfigError`. */
export async function schoolKeysAt(file: string, store: Pick<Store, "read">): Promise<MasterKeys> {
  if (!existsSync(file)) throw missing(file);
  const masterKeys = masterKeysAt(file);
  await checkMasterKeys(store, masterKeys).catch((error: unknown) => {
    throw explainKeyError(error, file);
  });
  return masterKeys;
}

/**
 * Refuses the master key of another school, because no one could sign in, and a file from before a rotation. If the key
 * was only just created because the file was missing, it's removed again, so that no one mistakes it for the school's.
 */
export async function requireSchoolKey(
  store: Pick<Store, "read">,
  masterKeys: MasterKeys,
  { file, isMadeNow }: { readonly file: string; readonly isMadeNow: boolean },
): Promise<void> {
  try {
    await checkMasterKeys(store, masterKeys);
  } catch (error) {
    // A node that is rebuilding its data has no keys to check yet.
    if (error instanceof Unavailable && !(error instanceof KeyMissing)) return;
    if (!isMadeNow || !(error instanceof MasterKeyWrong)) throw explainKeyError(error, file);
    await rm(file);
    throw missing(file);
  }
}

/** A `ConfigError` that says what to do about a wrong or outdated key file. Other errors stay as they are. */
function explainKeyError(error: unknown, file: string): unknown {
  if (error instanceof MasterKeyWrong) return new ConfigError(foreignKey(file));
  if (!(error instanceof KeyMissing)) return error;
  return new ConfigError(
    `${file} doesn't have the master key ${error.keyId}, which was added in a rotation. ` +
      "Replace it with the latest copy of the file, from another node or from where you keep it safe.",
  );
}

/** What to do if `keyFile` doesn't open `file`. `option` is how the command takes another key file. */
export function keyNeeded(
  { keyId }: KeyMissing,
  { file, keyFile, option }: Readonly<Record<"file" | "keyFile" | "option", string>>,
): ConfigError {
  const advice = existsSync(keyFile)
    ? `${keyFile} doesn't have that key: it's from another school, or from before a rotation. Use the latest copy of the school's master.key.`
    : `Name your copy of the school's master.key with ${option} <file>.`;
  return new ConfigError(`${file} is encrypted with the master key ${keyId}. ${advice}`);
}

/** What to do about another school's master key. */
function foreignKey(file: string): string {
  return (
    `${file} is the master key of another school. With it, no one could sign in. ` +
    "Put back this school's own file, or set LYCEUM_MASTER_KEY to its path."
  );
}

function missing(file: string): ConfigError {
  return new ConfigError(
    `The master key ${file} is missing. Put back the file that was created with this school, ` +
      "or set LYCEUM_MASTER_KEY to its path.",
  );
}

/** Saves the keys from a cluster or another folder. Refuses to replace those of another school. */
export async function keepMasterKeys(file: string, keys: readonly Uint8Array[]): Promise<void> {
  // The file can be a read-only secret.
  if (!existsSync(file)) await putKeys(file, keys);
  const kept = readKeyFile(file);
  const isSame = (one: Uint8Array, other: Uint8Array | undefined) =>
    other !== undefined && Buffer.compare(one, other) === 0;
  if (!kept.slice(0, 1).every((first) => isSame(first, keys[0])))
    throw new ConfigError(
      `${file} is the master key of another school. Move it away, or set LYCEUM_MASTER_KEY to another path.`,
    );
  const later = keys.filter((key) => !kept.some((each) => isSame(each, key)));
  if (later.length > 0) await addMasterKeys(file, later);
}

/** Adds keys at the end of the file, in one step: after a crash, it has all of them or none. */
export async function addMasterKeys(file: string, keys: readonly Uint8Array[]): Promise<void> {
  const target = await realpath(file);
  const { uid, gid, mode } = await stat(target);
  await writeAside(target, [...readKeyFile(target), ...keys], async (aside) => {
    // Root may do this for the account that runs the school.
    if (process.getuid?.() === 0) await chown(aside, uid, gid);
    await chmod(aside, mode);
    await rename(aside, target);
  });
}

/** Links the file into place, so that two processes that start together use the same key. */
async function putKeys(file: string, keys: readonly Uint8Array[]): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeAside(file, keys, (aside) =>
    link(aside, file).catch((error: unknown) => {
      if (!isCode(error, "EEXIST")) throw error;
    }),
  );
}

/** Writes the keys to a file next to `file`, and has `place` put it there. */
async function writeAside(
  file: string,
  keys: readonly Uint8Array[],
  place: (aside: string) => Promise<void>,
): Promise<void> {
  // Not named by the process id, which is 1 in every container that shares the folder.
  const aside = `${file}.${randomUUID()}`;
  const text = keys.map((key) => `${Buffer.from(key).toString("base64url")}\n`).join("");
  try {
    await writeFile(aside, text, { mode: 0o600, flush: true });
    await chmod(aside, 0o600);
    await place(aside);
  } finally {
    await rm(aside, { force: true });
  }
  // Without this, a power failure could lose the key but keep what was encrypted with it.
  await nodeFiles.syncFolder(dirname(file));
}
