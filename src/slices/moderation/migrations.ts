/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("moderation/0001-initial", [
    {
      createTable: "moderation_cases",
      columns: {
        id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        content_id: "text not null",
        concern: "text not null",
        state: "text not null",
        author_id: "text not null",
        body: "text not null",
        flagged_text: "text",
        is_example: "flag not null",
        opened_at: "integer not null",
        decided_by: "text",
        version: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "moderation_cases_by_content",
      on: "moderation_cases",
      columns: ["course_id", "content_id", "kind", "concern"],
      isUnique: true,
    },
    {
      createIndex: "moderation_cases_by_state",
      on: "moderation_cases",
      columns: ["course_id", "concern", "state", "id"],
    },
    {
      createTable: "moderation_reports",
      columns: {
        id: "text not null",
        course_id: "text not null",
        case_id: "text not null",
        reporter_id: "text not null",
        reason: "text not null",
        note: "text not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "moderation_reports_by_case",
      on: "moderation_reports",
      columns: ["course_id", "case_id"],
    },
    {
      createTable: "moderation_backlog",
      columns: {
        id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        content_id: "text not null",
        author_id: "text not null",
      },
      key: ["id"],
    },
    { createIndex: "moderation_backlog_by_course", on: "moderation_backlog", columns: ["course_id", "id"] },
    {
      createTable: "moderation_contacts",
      columns: { id: "text not null", course_id: "text not null", person_id: "text not null" },
      key: ["id"],
    },
  ]),
];
