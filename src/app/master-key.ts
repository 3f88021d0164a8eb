/**
 * The master key encrypts the school's secrets in the store. It's 32 bytes in its own file, which isn't in any backup,
 * so a stolen backup is useless.
 */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { chmod, link, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { Random } from "#base/random.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import { checkMasterKey, MasterKeyWrong, masterKeyBytes } from "#kernel/access/keyring.ts";
import { ConfigError } from "./settings/config.ts";

/** Reads the key in `file`, or creates one if the school is new. */
export async function masterKeyAt(options: {
  readonly file: string;
  readonly random: Random;
  /** Whether the school has no secrets yet that need the old key. */
  readonly isSchoolNew: boolean;
}): Promise<Uint8Array> {
  const { file, random, isSchoolNew } = options;
  if (!existsSync(file)) {
    if (!isSchoolNew) throw missing(file);
    await putKey(file, random.bytes(masterKeyBytes)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EROFS" && error.code !== "EACCES") throw error;
      throw new ConfigError(
        `The master key ${file} is missing, and its folder is read-only. Make that folder writable, or put the school's key there. ` +
          "For a new school, you can create one with: openssl rand -base64 32",
      );
    });
  }
  return readMasterKey(file);
}

/** The key in `file`, which must exist. Throws `ConfigError` for an invalid file. */
export async function readMasterKey(file: string): Promise<Uint8Array> {
  const bytes = Buffer.from((await readFile(file, "utf8")).trim(), "base64url");
  if (bytes.length !== masterKeyBytes)
    throw new ConfigError(
      `${file} is not a master key. It must contain ${masterKeyBytes} bytes in base64url.`,
    );
  return bytes;
}

/**
 * Refuses the master key of another school, because no one could sign in. If the key was only just created because the
 * file was missing, it's removed again, so that no one mistakes it for the school's.
 */
export async function requireSchoolKey(
  store: Pick<Store, "read">,
  masterKey: Uint8Array,
  { file, isMadeNow }: { readonly file: string; readonly isMadeNow: boolean },
): Promise<void> {
  try {
    await checkMasterKey(store, masterKey);
  } catch (error) {
    // A node that is rebuilding its data has no keys to check yet.
    if (error instanceof Unavailable) return;
    if (!(error instanceof MasterKeyWrong)) throw error;
    if (!isMadeNow) throw new ConfigError(foreignKey(file));
    await rm(file);
    throw missing(file);
  }
}

/** What to do about another school's master key. */
export function foreignKey(file: string): string {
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

/** Saves the key from a cluster. Refuses to replace another one. */
export async function keepMasterKey(file: string, key: Uint8Array): Promise<void> {
  // The file can be a read-only secret.
  if (!existsSync(file)) await putKey(file, key);
  const kept = Buffer.from((await readFile(file, "utf8")).trim(), "base64url");
  if (!kept.equals(key))
    throw new ConfigError(
      `${file} is the master key of another school. Move it away, or set LYCEUM_MASTER_KEY to another path.`,
    );
}

/** Writes the key to another file first, then links it, so that two processes that start together use the same key. */
async function putKey(file: string, key: Uint8Array): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  // Not named by the process id, which is 1 in every container that shares the folder.
  const aside = `${file}.${randomUUID()}`;
  await writeFile(aside, `${Buffer.from(key).toString("base64url")}\n`, { mode: 0o600, flush: true });
  await chmod(aside, 0o600);
  try {
    await link(aside, file);
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "EEXIST")) throw error;
  } finally {
    await rm(aside, { force: true });
  }
}
