/**
 * The event log has all events, in the order of commits. They are written in the command's transaction. Subscribers read them
 * from a position on.
 */
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { type Database, tablesOf, type WriteTransaction } from "#engines/store/port.ts";
import type { LoggedEvent } from "../declare/event.ts";
import { lastReadable } from "./event-log-ends.ts";
import type { EventLogTables } from "./event-log-tables.ts";

/** How long events are kept. A subscriber on a node that was away for longer rebuilds from the source tables. */
export const eventRetentionMs = 30 * dayMs;

export interface NewEvent {
  readonly type: string;
  readonly data: JsonObject;
}

/** Appends `events` at the end of a command. */
export function appendEvents(tx: WriteTransaction, events: readonly NewEvent[], now: number): Promise<void> {
  return tx.appendEvents(events.map(({ type, data }) => ({ type, data: JSON.stringify(data), at: now })));
}

/** The next events after `after`, in order, up to `limit`. Of all types, unless `types` names some. */
export async function readEvents(
  database: Database,
  {
    after,
    limit,
    types = [],
  }: { readonly after: number; readonly limit: number; readonly types?: readonly string[] },
): Promise<LoggedEvent[]> {
  return tablesOf<EventLogTables>(database)
    .selectFrom("event_log")
    .selectAll()
    .where("position", ">", after)
    .where("position", "<=", lastReadable(database))
    .$if(types.length > 0, (query) => query.where("type", "in", types))
    .orderBy("position")
    .limit(limit)
    .execute();
}
