/** A roster can turn the classes of a course into sections. */
import type { Migration } from "#engines/store/port.ts";

export const combinedClasses: Migration = {
  name: "rosters/0002-combined-classes",
  up: (schema) => [schema.alterTable("roster_syncs").addColumn("combines_classes", "integer")],
};
