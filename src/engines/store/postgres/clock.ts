/** The database's clock is the one clock that all nodes on it can read, so they compare their own with it. */
import { sql } from "kysely";
import { type Database, tablesOf } from "../port.ts";

/** Milliseconds UTC. Only on PostgreSQL. */
export async function databaseNow(database: Database): Promise<number> {
  const { now } = await tablesOf<never>(database)
    .selectNoFrom(sql<number>`(extract(epoch from clock_timestamp()) * 1000)::bigint`.as("now"))
    .executeTakeFirstOrThrow();
  return now;
}
