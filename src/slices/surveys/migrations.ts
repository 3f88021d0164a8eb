/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("surveys/0001-initial", [
    {
      createTable: "surveys",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        description: "text not null",
        questions: "json not null",
        anonymous: "flag not null",
        points_hundredths: "integer not null",
        published: "flag not null",
        ended_at: "integer",
        opens_at: "integer",
        closes_at: "integer",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "surveys_by_course", on: "surveys", columns: ["course_id"] },
    {
      createTable: "survey_participants",
      columns: { survey_id: "text not null", student_id: "text not null", answers: "json" },
      key: ["survey_id", "student_id"],
    },
    { createIndex: "survey_participants_by_student", on: "survey_participants", columns: ["student_id"] },
    {
      createTable: "survey_ballots",
      columns: { survey_id: "text not null", position: "integer not null", answers: "json not null" },
      key: ["survey_id", "position"],
    },
  ]),
  migration("surveys/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, opens_at, closes_at, ended_at, graded, points_max_hundredths)
        select own.id, own.course_id, 'survey', own.title, own.published, own.version, own.updated_by,
          own.updated_at, '', own.opens_at, own.closes_at, own.ended_at, case when own.points_hundredths
          > 0 then 1 else 0 end, own.points_hundredths
        from surveys as own`,
    },
    ...dropColumns("surveys", [
      "title",
      "points_hundredths",
      "published",
      "ended_at",
      "opens_at",
      "closes_at",
      "version",
      "updated_by",
      "updated_at",
    ]),
  ]),
  migration("surveys/0003-finish-deletions", [
    // Up to 0.4, a job deleted the responses after their survey.
    { moveRows: "delete from survey_ballots where survey_id not in (select id from surveys)" },
    { moveRows: "delete from survey_participants where survey_id not in (select id from surveys)" },
    { moveRows: "delete from jobs where name = 'surveys.dropResponses'" },
  ]),
];
