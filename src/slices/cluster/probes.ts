/** The rows of probes. They are read and written all the time, so the queries are compiled once. */
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import type { ClusterProbesTable, ClusterTables } from "./tables.ts";

/** At most one row. */
export const probeByKey = prepared<ClusterTables>()((db, p: Parameter<{ key: string }>) =>
  db.selectFrom("cluster_probes").select(["value", "version"]).where("key", "=", p("key")),
);

/** Replaces the previous value. */
export const putProbe = prepared<ClusterTables>()(
  (db, p: Parameter<{ [column in keyof ClusterProbesTable]: ClusterProbesTable[column] }>) =>
    db
      .insertInto("cluster_probes")
      .values({ key: p("key"), value: p("value"), version: p("version"), written_at: p("written_at") })
      .onConflict((conflict) =>
        conflict.column("key").doUpdateSet(({ ref }) => ({
          value: ref("excluded.value"),
          version: ref("excluded.version"),
          written_at: ref("excluded.written_at"),
        })),
      ),
);
