/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("reviews/0001-initial", [
    {
      createTable: "review_rounds",
      columns: {
        id: "text not null",
        course_id: "text not null",
        assignment_id: "text not null",
        title: "text not null",
        enabled: "flag not null",
        reviews_each: "integer not null",
        days: "integer not null",
        anonymous: "flag not null",
        points_hundredths: "integer not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "review_rounds_by_assignment",
      on: "review_rounds",
      columns: ["assignment_id"],
      isUnique: true,
    },
    { createIndex: "review_rounds_by_course", on: "review_rounds", columns: ["course_id"] },
    {
      createTable: "review_checks",
      columns: { id: "text not null", course_id: "text not null", check_at: "integer not null" },
      key: ["id"],
    },
    { createIndex: "review_checks_by_time", on: "review_checks", columns: ["check_at"] },
    {
      createTable: "peer_reviews",
      columns: {
        id: "text not null",
        course_id: "text not null",
        round_id: "text not null",
        reviewer_id: "text not null",
        submission_id: "text not null",
        attempt: "integer",
        is_extra: "flag not null",
        assigned_at: "integer not null",
        submitted_at: "integer",
        hidden_at: "integer",
        comment: "text not null",
        levels: "json not null",
        scores: "json not null",
        notes: "json not null",
      },
      key: ["id"],
    },
    { createIndex: "peer_reviews_by_course", on: "peer_reviews", columns: ["course_id"] },
    { createIndex: "peer_reviews_by_round", on: "peer_reviews", columns: ["round_id"] },
    { createIndex: "peer_reviews_by_reviewer", on: "peer_reviews", columns: ["reviewer_id", "round_id"] },
    { createIndex: "peer_reviews_by_submission", on: "peer_reviews", columns: ["submission_id"] },
    { createIndex: "peer_reviews_by_time", on: "peer_reviews", columns: ["submitted_at", "assigned_at"] },
    {
      createTable: "review_files",
      columns: {
        id: "text not null",
        course_id: "text not null",
        submission_id: "text not null",
        attempt: "integer not null",
        state: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
      },
      key: ["id"],
    },
    { createIndex: "review_files_by_course", on: "review_files", columns: ["course_id"] },
    { createIndex: "review_files_by_attempt", on: "review_files", columns: ["submission_id", "attempt"] },
  ]),
  migration("reviews/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, parent_id, due_after_ms, hides_names, graded, points_max_hundredths)
        select own.id, own.course_id, 'review_round', own.title, own.enabled, own.version,
          own.updated_by, own.updated_at, '', own.assignment_id, own.days * 86400000,
          coalesce(parent.hides_names, 0), case when own.enabled = 1 and own.points_hundredths > 0 then
          1 else 0 end, own.points_hundredths
        from review_rounds as own left join activities as parent on parent.id = own.assignment_id`,
    },
    ...dropColumns("review_rounds", [
      "title",
      "enabled",
      "days",
      "points_hundredths",
      "version",
      "updated_by",
      "updated_at",
    ]),
  ]),
];
