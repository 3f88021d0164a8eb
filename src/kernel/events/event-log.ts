/**
 * The event log has all events, in the order of commits. They are written in the command's transaction. Subscribers read them
 * from a position on.
 */
import type { JsonObject } from "#base/json.ts";
import { type Database, tablesOf, type WriteTransaction } from "#engines/store/port.ts";
import type { LoggedEvent } from "../declare/event.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { EventLogTables } from "./event-log-tables.ts";

/** How long events are kept. A subscriber on a node that was away for longer rebuilds from the source tables. */
export const eventRetentionMs = 30 * 24 * 3_600_000;

export interface NewEvent {
  readonly type: string;
  readonly data: JsonObject;
}

const insert = prepared<EventLogTables>()(
  (db, p: Parameter<{ position: number; type: string; data: string; at: number }>) =>
    db
      .insertInto("feed_events")
      .values({ position: p("position"), type: p("type"), data: p("data"), at: p("at") }),
);

/** Appends `events` at the end of a command. With PostgreSQL, this locks the event log until the commit. */
export async function appendEvents(
  tx: WriteTransaction,
  events: readonly NewEvent[],
  now: number,
): Promise<void> {
  let position = await tx.takeEventPositions(events.length);
  for (const { type, data } of events)
    await insert(tx.database, { position: position++, type, data: JSON.stringify(data), at: now });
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
  const rows = await tablesOf<EventLogTables>(database)
    .selectFrom("feed_events")
    .selectAll()
    .where("position", ">", after)
    .$if(types.length > 0, (query) => query.where("type", "in", types))
    .orderBy("position")
    .limit(limit)
    .execute();
  return rows.map(({ position, type, data, at }) => ({
    position,
    type,
    data: JSON.parse(data) as JsonObject,
    at,
  }));
}
