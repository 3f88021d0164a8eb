/** Tasks that are graded with AI, copies of their answers, reports, and where grades came from. */
import type { Migration } from "#engines/store/port.ts";

export const proposals: Migration = {
  name: "ai-grading/0001-proposals",
  up: (schema) => [
    schema
      .createTable("ai_grading_tasks")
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
      .createIndex("ai_grading_tasks_by_work")
      .on("ai_grading_tasks")
      .columns(["course_id", "work_id", "part_id"])
      .unique(),
    schema
      .createTable("ai_grading_copies")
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
      .createIndex("ai_grading_copies_by_task")
      .on("ai_grading_copies")
      .columns(["task_id", "answer_id"])
      .unique(),
    schema.createIndex("ai_grading_copies_by_student").on("ai_grading_copies").columns(["student_id"]),
    schema
      .createTable("ai_grading_reports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("task_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("content", "text", (column) => column.notNull()),
    schema
      .createIndex("ai_grading_reports_by_task")
      .on("ai_grading_reports")
      .columns(["task_id", "kind"])
      .unique(),
    schema
      .createTable("ai_grading_decisions")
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
      .createIndex("ai_grading_decisions_by_task")
      .on("ai_grading_decisions")
      .columns(["task_id", "answer_id"]),
    schema.createIndex("ai_grading_decisions_by_course").on("ai_grading_decisions").columns(["course_id"]),
    schema
      .createIndex("ai_grading_decisions_by_student")
      .on("ai_grading_decisions")
      .columns(["student_id", "answer_id"]),
  ],
};
