/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("calendar/0001-initial", [
    {
      createTable: "calendar_events",
      columns: {
        id: "text not null",
        course_id: "text not null",
        series_id: "text not null",
        title: "text not null",
        place: "text not null",
        note: "text not null",
        starts_at: "integer not null",
        ends_at: "integer not null",
        removed_at: "integer",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "calendar_events_by_course", on: "calendar_events", columns: ["course_id", "starts_at"] },
    { createIndex: "calendar_events_by_series", on: "calendar_events", columns: ["series_id", "starts_at"] },
    {
      createTable: "calendar_feeds",
      columns: {
        person_id: "text not null",
        feed_id: "text not null",
        secret_hash: "text not null",
        created_at: "integer not null",
      },
      key: ["person_id"],
    },
    {
      createIndex: "calendar_feeds_by_secret",
      on: "calendar_feeds",
      columns: ["secret_hash"],
      isUnique: true,
    },
  ]),
];
