/** Decides which key encrypts new data: for texts, files and backups alike. */
import type { BlobEncryption } from "#engines/blobs/encryption.ts";
import { type Key, KeyMissing, type Keys, type MasterKeys, requireKey } from "#engines/encryption/keys.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Database, Store } from "#engines/store/port.ts";
import { checkMasterKey } from "../access/keyring.ts";
import { activations } from "./tables.ts";

/** Null if there is no key at all. Throws `KeyMissing` if this node lacks the key. */
export async function currentKey(database: Database, keys: Keys): Promise<Key | null> {
  const activated = await activations(database);
  return activated[0] === undefined ? keys.first : requireKey(keys, activated[0].id);
}

/** Throws `MasterKeyWrong` for another school's keys, and `KeyMissing` if they are from before a rotation. */
export async function checkMasterKeys(store: Pick<Store, "read">, { master }: MasterKeys): Promise<void> {
  if (master.first !== null) await checkMasterKey(store, master.first.bytes);
  for (const { id } of (await store.read(activations)).value) requireKey(master, id);
}

/** How the files of the school in `store` are encrypted. */
export function blobEncryptionOf(store: Pick<Store, "read">, masterKeys: MasterKeys): BlobEncryption {
  const keys = masterKeys.files;
  let latest: Key | null = null;
  return {
    keys,
    async currentKey() {
      try {
        const { value: key } = await store.read((database) => currentKey(database, keys));
        // What is encrypted with another school's key would be lost when the right one is put back.
        if (key !== null && latest === null) await checkMasterKeys(store, masterKeys);
        latest = key;
      } catch (error) {
        // A node that is catching up can't read yet, but it still takes files. They are converted later.
        if (!(error instanceof Unavailable) || error instanceof KeyMissing) throw error;
      }
      return latest;
    },
  };
}
