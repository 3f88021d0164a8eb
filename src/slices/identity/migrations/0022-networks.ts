/** The school's networks, for what must happen on campus. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const networks: Migration = {
  name: "identity/0022-networks",
  up: (schema) => [(schema.alterTable("school") as AlterTableBuilder).addColumn("networks", "text")],
};
