/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("system/0001-backup-settings", [
    {
      createTable: "backup_settings",
      columns: { id: "integer not null", nightly: "flag not null" },
      key: ["id"],
    },
  ]),
  migration("system/0002-requested-backups", [
    { addColumn: "requested_at", to: "backup_settings", as: "integer" },
  ]),
];
