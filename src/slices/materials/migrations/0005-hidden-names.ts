/** Whether graders may know who submitted an assignment. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const hiddenNames: Migration = {
  name: "materials/0005-hidden-names",
  up: (schema) => [
    (schema.alterTable("assignments_submitted") as AlterTableBuilder).addColumn(
      "names_hidden",
      "integer",
      (column) => column.notNull().defaultTo(0),
    ),
  ],
};
