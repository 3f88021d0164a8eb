/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("live-classes/0001-initial", [
    {
      createTable: "attendance_marks",
      columns: {
        class_id: "text not null",
        person_id: "text not null",
        status: "text not null",
        marked_by: "text",
      },
      key: ["class_id", "person_id"],
    },
    { createIndex: "attendance_marks_by_person", on: "attendance_marks", columns: ["person_id"] },
    {
      createTable: "attendance_columns",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        points: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "attendance_columns_by_course",
      on: "attendance_columns",
      columns: ["course_id"],
      isUnique: true,
    },
    {
      createTable: "live_classes",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        description: "text not null",
        meeting_url: "text not null",
        starts_at: "integer not null",
        ends_at: "integer not null",
        live_since: "integer",
        ended_at: "integer",
        chat_room_id: "text",
        notes_id: "text",
        recording_id: "text",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        in_room: "flag",
        code_secret: "text",
        network_only: "flag",
      },
      key: ["id"],
    },
    { createIndex: "live_classes_by_course", on: "live_classes", columns: ["course_id", "starts_at"] },
    { createIndex: "live_classes_live", on: "live_classes", columns: ["live_since", "course_id"] },
    {
      createTable: "live_class_stages",
      columns: {
        class_id: "text not null",
        shows: "text not null",
        slide: "integer not null",
        board_page: "integer not null",
        board_revision: "integer not null",
        game_id: "text",
        game_code: "text",
        students_speak: "flag not null",
        students_draw: "flag not null",
        media_round: "integer not null",
      },
      key: ["class_id"],
    },
    {
      createTable: "live_class_attendance",
      columns: {
        class_id: "text not null",
        person_id: "text not null",
        is_host: "flag not null",
        joined_at: "integer not null",
        seen_at: "integer not null",
        present_ms: "integer not null",
        hand_at: "integer",
        invited: "flag not null",
        removed: "flag not null",
        ended_media_session: "text",
      },
      key: ["class_id", "person_id"],
    },
    { createIndex: "live_class_attendance_by_person", on: "live_class_attendance", columns: ["person_id"] },
    {
      createTable: "live_class_questions",
      columns: {
        class_id: "text not null",
        id: "text not null",
        person_id: "text not null",
        text: "text not null",
        state: "text not null",
        hidden_at: "integer",
      },
      key: ["class_id", "id"],
    },
    { createIndex: "live_class_questions_by_person", on: "live_class_questions", columns: ["person_id"] },
    {
      createTable: "live_class_polls",
      columns: {
        class_id: "text not null",
        id: "text not null",
        question: "text not null",
        options: "json not null",
        is_open: "flag not null",
      },
      key: ["class_id", "id"],
    },
    {
      createTable: "live_class_votes",
      columns: {
        class_id: "text not null",
        subject_id: "text not null",
        person_id: "text not null",
        choice: "integer not null",
      },
      key: ["class_id", "subject_id", "person_id"],
    },
    { createIndex: "live_class_votes_by_person", on: "live_class_votes", columns: ["person_id"] },
    {
      createTable: "live_class_shapes",
      columns: {
        class_id: "text not null",
        id: "text not null",
        person_id: "text not null",
        revision: "integer not null",
        shape: "text not null",
      },
      key: ["class_id", "id"],
    },
    { createIndex: "live_class_shapes_by_person", on: "live_class_shapes", columns: ["person_id"] },
    {
      createTable: "live_class_files",
      columns: {
        class_id: "text not null",
        kind: "text not null",
        course_id: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
      },
      key: ["class_id", "kind"],
    },
    { createIndex: "live_class_files_by_course", on: "live_class_files", columns: ["course_id"] },
  ]),
  migration("live-classes/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, graded, points_max_hundredths)
        select own.id, own.course_id, 'attendance', own.title, 1, 1, 'system', 0, '', case when
          own.points > 0 then 1 else 0 end, 100 * own.points
        from attendance_columns as own`,
    },
    { dropIndex: "attendance_columns_by_course" },
    { dropTable: "attendance_columns" },
  ]),
  migration("live-classes/0003-free-absences", [
    {
      createTable: "attendance_rules",
      columns: { course_id: "text not null", free_absences: "integer not null" },
      key: ["course_id"],
    },
  ]),
];
