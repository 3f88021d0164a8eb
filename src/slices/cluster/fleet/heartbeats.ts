/**
 * Each node on PostgreSQL keeps one row up to date. They are in the database, not on the bus, so that they can also
 * tell that the bus is down. All times are by the database's clock, so a node with a wrong one doesn't look dead.
 */
import { hourMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { databaseNow } from "#engines/store/postgres/clock.ts";
import type { ClusterTables } from "../tables.ts";
import { NodeReport } from "./schema.ts";

export const heartbeatEveryMs = 5_000;
export const silentAfterMs = 3 * heartbeatEveryMs;
/** A node that crashed is shown for this long, unless it comes back under the same name. */
const forgottenAfterMs = hourMs;

export interface KnownNode extends NodeReport {
  readonly name: string;
  readonly isSilent: boolean;
}

const tables = (database: Database) => tablesOf<ClusterTables>(database);

export async function saveHeartbeat(database: Database, name: string, report: NodeReport): Promise<void> {
  const row = { report, seen_at: await databaseNow(database) };
  await tables(database)
    .insertInto("cluster_nodes")
    .values({ name, ...row })
    .onConflict((conflict) => conflict.column("name").doUpdateSet(row))
    .execute();
}

export async function removeNodeRow(database: Database, name: string): Promise<void> {
  await tables(database).deleteFrom("cluster_nodes").where("name", "=", name).execute();
}

/** Deletes the rows of nodes that crashed long ago. */
export async function trimHeartbeats(database: Database): Promise<void> {
  const before = (await databaseNow(database)) - forgottenAfterMs;
  await tables(database).deleteFrom("cluster_nodes").where("seen_at", "<", before).execute();
}

/** The nodes that are running or crashed recently, by name. */
export async function knownNodes(database: Database): Promise<KnownNode[]> {
  // Only nodes on PostgreSQL have rows here, and only PostgreSQL has a clock to ask.
  const any = await tables(database).selectFrom("cluster_nodes").select("seen_at").limit(1).execute();
  if (any.length === 0) return [];
  const now = await databaseNow(database);
  const rows = await tables(database)
    .selectFrom("cluster_nodes")
    .selectAll()
    .where("seen_at", ">=", now - forgottenAfterMs)
    .orderBy("name")
    .execute();
  return rows.flatMap(({ name, report, seen_at }) => {
    const { data } = NodeReport.safeParse(report);
    return data === undefined ? [] : [{ ...data, name, isSilent: now - seen_at > silentAfterMs }];
  });
}
