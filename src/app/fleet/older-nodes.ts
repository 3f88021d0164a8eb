/**
 * On PostgreSQL, the tables change while nodes of the old version still run. If those can't decrypt, nothing may be
 * encrypted until the last one has gone. They can't start again on the new tables.
 */
import type { Store } from "#engines/store/port.ts";
import { isEncryptionPaused, pauseEncryption } from "#kernel/encryption/tables.ts";
import { knownNodes } from "#slices/cluster/api.ts";

/** Call it before this node stores anything, and then with each heartbeat. */
export async function pauseEncryptionForOlderNodes(store: Pick<Store, "read" | "write">): Promise<void> {
  const { value } = await store.read(async (database) => ({
    isPaused: await isEncryptionPaused(database),
    isNeeded: (await knownNodes(database)).some(
      ({ canDecrypt, isSilent }) => canDecrypt !== true && !isSilent,
    ),
  }));
  if (value.isPaused !== value.isNeeded)
    await store.write(({ database }) => pauseEncryption(database, value.isNeeded));
}
