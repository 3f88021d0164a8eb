/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("skills/0001-initial", [
    {
      createTable: "skills",
      columns: {
        id: "text not null",
        course_id: "text not null",
        origin: "text not null",
        module_id: "text not null",
        position: "integer not null",
        title: "text not null",
        sources: "json not null",
        prerequisites: "json not null",
        edited: "json not null",
        removed_at: "integer",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        merged_into: "text",
        outline: "json",
      },
      key: ["id"],
    },
    { createIndex: "skills_by_course", on: "skills", columns: ["course_id"] },
    {
      createTable: "skill_matches",
      columns: {
        course_id: "text not null",
        task_id: "text not null",
        kind: "text not null",
        skill_id: "text",
        is_manual: "flag not null",
        fingerprint: "text not null",
      },
      key: ["course_id", "task_id"],
    },
    {
      createTable: "skill_courses",
      columns: {
        course_id: "text not null",
        counts: "json not null",
        guide_version: "integer not null default 0",
      },
      key: ["course_id"],
    },
    {
      createTable: "student_mastery",
      columns: {
        course_id: "text not null",
        person_id: "text not null",
        skills: "json not null",
        days: "json not null",
        calculated_at: "integer not null",
      },
      key: ["course_id", "person_id"],
    },
    { createIndex: "student_mastery_by_person", on: "student_mastery", columns: ["person_id"] },
    {
      createTable: "skill_updates",
      columns: {
        course_id: "text not null",
        kind: "text not null",
        person_id: "text not null",
        due_at: "integer not null",
        requests: "integer not null",
      },
      key: ["course_id", "kind", "person_id"],
    },
    { createIndex: "skill_updates_by_time", on: "skill_updates", columns: ["due_at"] },
  ]),
  migration("skills/0002-add-material-roles", [
    {
      createTable: "material_roles",
      columns: {
        course_id: "text not null",
        material_id: "text not null",
        is_organizational: "flag not null",
        is_manual: "flag not null",
      },
      key: ["course_id", "material_id"],
    },
  ]),
];
