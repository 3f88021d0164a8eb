/** Where the event log starts and ends, and how far its subscribers have come. */
import { type Database, eventLogCompleteTo, tablesOf } from "#engines/store/port.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { EventLogTables } from "./event-log-tables.ts";

/** A row among the subscribers with the last trimmed position. No subscriber can have this name. */
export const trimmedMark = "(trimmed)";

const lastEvent = prepared<EventLogTables>()((db, p: Parameter<{ last: number }>) =>
  db
    .selectFrom("event_log")
    .select("position")
    .where("position", "<=", p("last"))
    .orderBy("position", "desc")
    .limit(1),
);

/** No event beyond this position may be read on this snapshot. */
export function lastReadable(database: Database): number {
  return database[eventLogCompleteTo] ?? Number.MAX_SAFE_INTEGER;
}

/** The last position of the event log on this snapshot, or 0. */
export async function eventLogEnd(database: Database): Promise<number> {
  const [row] = await lastEvent(database, { last: lastReadable(database) });
  return row?.position ?? (await eventLogStart(database));
}

/** The last trimmed position. A subscriber that hasn't reached it has missed events. */
export async function eventLogStart(database: Database): Promise<number> {
  return (await subscriberPosition(database, trimmedMark)) ?? 0;
}

/** The position of a subscriber that runs once in the cluster, or null if it has never run. */
export async function subscriberPosition(database: Database, name: string): Promise<number | null> {
  const row = await tablesOf<EventLogTables>(database)
    .selectFrom("subscriber_cursors")
    .select("position")
    .where("name", "=", name)
    .executeTakeFirst();
  return row?.position ?? null;
}

/** Saves the position of a subscriber. */
export async function setSubscriberPosition(
  database: Database,
  name: string,
  position: number,
): Promise<void> {
  await tablesOf<EventLogTables>(database)
    .insertInto("subscriber_cursors")
    .values({ name, position })
    .onConflict((conflict) => conflict.column("name").doUpdateSet({ position }))
    .execute();
}
