import { appliedMigrations, type Database, eventLogCompleteTo, isSnapshot } from "#engines/store/port.ts";
import { passTextKeys } from "../encryption/encrypted-texts.ts";

/** Tells `handle`, which passes its queries on to `snapshot`, what is known about that. It doesn't get `sharedLoad`, which would go around its limits. */
export function onSameSnapshot(snapshot: Database, handle: Database): Database {
  passTextKeys(snapshot, handle);
  return Object.assign(handle, {
    [appliedMigrations]: snapshot[appliedMigrations],
    [eventLogCompleteTo]: snapshot[eventLogCompleteTo],
    [isSnapshot]: snapshot[isSnapshot],
  });
}
