/** Lets a page start from one student's rows, or one course's. */
import type { Migration } from "#engines/store/port.ts";

export const workByStudent: Migration = {
  name: "assignments/0008-work-by-student",
  up: (schema) => [
    schema.createIndex("submissions_of_student").on("submissions").columns(["student_id", "assignment_id"]),
    schema.createIndex("assignment_extensions_of_owner").on("assignment_extensions").column("owner_key"),
    schema.createIndex("assignment_grading_of_course").on("assignment_grading").column("course_id"),
  ],
};
