/** The tables of the system slice. Jobs and audit entries belong to the kernel. */
import { flag, integer } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const systemTables = declareTables({
  /** One row, once an admin has chosen. */
  backup_settings: table({
    columns: {
      id: integer,
      nightly: flag,
      /** When an admin last asked for a backup. */
      requested_at: integer.orNull,
    },
    key: ["id"],
    personal: [],
  }),
});

export type SystemTables = RowsOf<typeof systemTables>;
