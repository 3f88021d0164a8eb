import { appliedMigrations, type Database, eventLogCompleteTo, isSnapshot } from "#engines/store/port.ts";
import { passTextKeys } from "../encryption/encrypted-texts.ts";

/**
 * Copies what is known about `snapshot` to `handle`, a wrapper that passes its queries on to it. `sharedLoad` isn't copied,
 * because shared loads would bypass the wrapper's limits.
 */
export function onSameSnapshot(snapshot: Database, handle: Database): Database {
  passTextKeys(snapshot, handle);
  return Object.assign(handle, {
    [appliedMigrations]: snapshot[appliedMigrations],
    [eventLogCompleteTo]: snapshot[eventLogCompleteTo],
    [isSnapshot]: snapshot[isSnapshot],
  });
}
