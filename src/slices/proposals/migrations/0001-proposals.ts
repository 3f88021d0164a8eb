/** Tasks that are graded with AI, copies of their answers, reports, and where grades came from. */
import type { Migration } from "#engines/store/port.ts";

export const proposals: Migration = {
  name: "proposals/0001-proposals",
  up: (schema) => [
    schema
      .createTable("proposal_tasks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("work_id", "text", (column) => column.notNull())
      .addColumn("part_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("notes", "text", (column) => column.notNull())
      .addColumn("reference", "text", (column) => column.notNull())
      .addColumn("step", "text")
      .addColumn("started_at", "integer")
      .addColumn("job_id", "text")
      .addColumn("problem", "text")
      .addColumn("sorting", "text", (column) => column.notNull())
      .addColumn("trials", "text", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("proposal_tasks_by_work")
      .on("proposal_tasks")
      .columns(["course_id", "work_id", "part_id"])
      .unique(),
    schema
      .createTable("proposal_copies")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("task_id", "text", (column) => column.notNull())
      .addColumn("answer_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("edition", "text", (column) => column.notNull())
      .addColumn("concerns", "text", (column) => column.notNull())
      .addColumn("proposal", "text")
      .addColumn("reasons", "text")
      .addColumn("suspected", "text", (column) => column.notNull())
      .addColumn("text", "text", (column) => column.notNull()),
    schema
      .createIndex("proposal_copies_by_task")
      .on("proposal_copies")
      .columns(["task_id", "answer_id"])
      .unique(),
    schema.createIndex("proposal_copies_by_student").on("proposal_copies").columns(["student_id"]),
    schema
      .createTable("proposal_reports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("task_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("content", "text", (column) => column.notNull()),
    schema
      .createIndex("proposal_reports_by_task")
      .on("proposal_reports")
      .columns(["task_id", "kind"])
      .unique(),
    schema
      .createTable("proposal_decisions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("task_id", "text", (column) => column.notNull())
      .addColumn("answer_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("edition", "text", (column) => column.notNull())
      .addColumn("source", "text", (column) => column.notNull())
      .addColumn("model", "text")
      .addColumn("proposed", "text", (column) => column.notNull()),
    schema
      .createIndex("proposal_decisions_by_task")
      .on("proposal_decisions")
      .columns(["task_id", "answer_id"]),
    schema.createIndex("proposal_decisions_by_course").on("proposal_decisions").columns(["course_id"]),
    schema
      .createIndex("proposal_decisions_by_student")
      .on("proposal_decisions")
      .columns(["student_id", "answer_id"]),
  ],
};
