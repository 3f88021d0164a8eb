/** Exams in a room: Safe Exam Browser, and the school's networks. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const exams: Migration = {
  name: "quizzes/0005-exams",
  up: (schema) => [
    ...["requires_exam_browser", "requires_school_network"].map((name) =>
      (schema.alterTable("quizzes") as AlterTableBuilder).addColumn(name, "integer", (column) =>
        column.notNull().defaultTo(0),
      ),
    ),
    (schema.alterTable("quizzes") as AlterTableBuilder).addColumn("quit_password", "text"),
  ],
};
