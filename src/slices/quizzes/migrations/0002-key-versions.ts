/** The version whose key scores an answer, so that a regrade leaves the version that the student saw alone. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const keyVersions: Migration = {
  name: "quizzes/0002-key-versions",
  up: (schema) => [
    (schema.alterTable("quiz_answers") as AlterTableBuilder).addColumn("key_version", "integer"),
  ],
};
