/** A quiz has parts, because a section is a group of students. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const parts: Migration = {
  name: "quizzes/0004-parts",
  up: (schema) => [
    (schema.alterTable("quizzes") as AlterTableBuilder).renameColumn("sections", "parts"),
    (schema.alterTable("quiz_answers") as AlterTableBuilder).renameColumn("section_id", "part_id"),
  ],
};
