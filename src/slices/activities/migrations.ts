/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("activities/0001-initial", [
    {
      createTable: "activities",
      columns: {
        id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        parent_id: "text",
        title: "text not null",
        published: "flag not null",
        module_id: "text",
        place: "integer not null default 0",
        opens_at: "integer",
        due_at: "integer",
        closes_at: "integer",
        ended_at: "integer",
        due_after_ms: "integer",
        time_limit_minutes: "integer",
        group_set_id: "text",
        is_exam: "flag not null default 0",
        hides_names: "flag not null default 0",
        graded: "flag not null",
        points_max_hundredths: "integer not null",
        category_id: "text",
        skips_default_category: "flag not null default 0",
        has_old_rules: "flag not null default 0",
        in_total: "flag not null default 1",
        posted: "flag not null default 1",
        grade_release: "text not null default 'after_submit'",
        released_at: "integer",
        facts_cursor: "text",
        deleted_at: "integer",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "activities_by_course", on: "activities", columns: ["course_id", "kind"] },
    { createIndex: "activities_by_parent", on: "activities", columns: ["parent_id"] },
    { createIndex: "activities_by_due_date", on: "activities", columns: ["due_at"] },
    { createIndex: "activities_by_closing", on: "activities", columns: ["closes_at"] },
    { createIndex: "activities_by_facts_cursor", on: "activities", columns: ["facts_cursor"] },
    {
      createTable: "activity_facts",
      columns: {
        activity_id: "text not null",
        owner_id: "text not null",
        course_id: "text not null",
        is_waiting: "flag not null",
        is_started: "flag not null",
        is_in_progress: "flag not null",
        is_submitted: "flag not null",
        submitted_at: "integer",
        group_id: "text",
        to_grade: "integer not null",
        hundredths: "integer",
        partial_hundredths: "integer",
        graded_at: "integer",
        graded_by: "text",
        released_at: "integer",
        own_due_at: "integer",
      },
      key: ["activity_id", "owner_id"],
    },
    { createIndex: "activity_facts_by_course", on: "activity_facts", columns: ["course_id", "is_waiting"] },
    { createIndex: "activity_facts_by_owner", on: "activity_facts", columns: ["owner_id", "course_id"] },
    { createIndex: "activity_facts_by_due_date", on: "activity_facts", columns: ["own_due_at"] },
    { leaveRoomIn: "activity_facts" },
    {
      createTable: "extensions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        scope_id: "text not null",
        owner_id: "text not null",
        opens_at: "integer",
        due_at: "integer",
        closes_at: "integer",
        time_percent: "integer",
        extra_minutes: "integer not null",
        extra_attempts: "integer not null",
        reason: "text not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "extensions_by_owner",
      on: "extensions",
      columns: ["owner_id", "scope_id"],
      isUnique: true,
    },
    { createIndex: "extensions_by_course", on: "extensions", columns: ["course_id"] },
    { createIndex: "extensions_by_scope", on: "extensions", columns: ["scope_id"] },
    { createIndex: "extensions_by_due_date", on: "extensions", columns: ["due_at"] },
    { createIndex: "extensions_by_closing", on: "extensions", columns: ["closes_at"] },
  ]),
  migration("activities/0002-open-materials", [
    { addColumn: "open_materials", to: "activities", as: "json" },
  ]),
  migration("activities/0003-add-late-policies", [
    { addColumn: "late_policy", to: "activities", as: "text not null default 'none'" },
    { addColumn: "late_percent", to: "activities", as: "integer not null default 0" },
    { addColumn: "late_floor_percent", to: "activities", as: "integer not null default 0" },
    { addColumn: "counted_attempt", to: "activities", as: "text not null default 'best'" },
    { addColumn: "has_kept_grades", to: "activities", as: "flag not null default 0" },
    { addColumn: "update_cursor", to: "activities", as: "text" },
    {
      createIndex: "activities_by_update_cursor",
      on: "activities",
      columns: ["update_cursor"],
      where: "update_cursor is not null",
    },
    { addColumn: "attempts", to: "activity_facts", as: "json" },
    {
      createTable: "kept_grades",
      columns: {
        activity_id: "text not null",
        student_id: "text not null",
        course_id: "text not null",
        reason: "text not null",
        hundredths: "integer",
        late_percent: "integer not null",
        late_days: "integer not null",
        is_missing: "flag not null",
        graded_at: "integer",
        given_hundredths: "integer",
      },
      key: ["activity_id", "student_id"],
    },
    { createIndex: "kept_grades_by_course", on: "kept_grades", columns: ["course_id"] },
    { createIndex: "kept_grades_by_student", on: "kept_grades", columns: ["student_id"] },
  ]),
  migration("activities/0004-add-replacements", [
    { addColumn: "replaces", to: "activities", as: "json" },
    { addColumn: "duplicate_of_id", to: "activities", as: "text" },
  ]),
  migration("activities/0005-add-late-rules", [
    { addColumn: "late_unit", to: "activities", as: "text not null default 'percent_of_grade'" },
    { addColumn: "late_hundredths", to: "activities", as: "integer not null default 0" },
    { addColumn: "extra_late_days", to: "extensions", as: "integer not null default 0" },
  ]),
  migration("activities/0006-copies", [
    { addColumn: "first_id", to: "activities", as: "text" },
    { addColumn: "copied_at", to: "activities", as: "integer" },
  ]),
  migration("activities/0007-add-history", [
    {
      createTable: "grade_history",
      columns: {
        id: "text not null",
        activity_id: "text not null",
        student_id: "text not null",
        course_id: "text not null",
        source: "text not null",
        hundredths_before: "integer",
        hundredths_after: "integer",
        changed_by: "text",
        changed_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "grade_history_by_student",
      on: "grade_history",
      columns: ["student_id", "activity_id", "id"],
    },
    { createIndex: "grade_history_by_course", on: "grade_history", columns: ["course_id"] },
  ]),
  migration("activities/0008-add-earlier-hashes", [
    { addColumn: "earlier_hashes", to: "activities", as: "json" },
  ]),
  migration("activities/0009-add-reopened-at", [
    { addColumn: "reopened_at", to: "activities", as: "integer" },
  ]),
  migration("activities/0010-add-trash-periods", [
    { addColumn: "trash_periods", to: "activities", as: "json" },
  ]),
  migration("activities/0011-add-former-extensions", [
    { addColumn: "has_history", to: "extensions", as: "flag not null default 0" },
    {
      createTable: "former_extensions",
      columns: {
        id: "text not null",
        version: "integer not null",
        course_id: "text not null",
        scope_id: "text not null",
        owner_id: "text not null",
        opens_at: "integer",
        due_at: "integer",
        closes_at: "integer",
        time_percent: "integer",
        extra_minutes: "integer not null",
        extra_attempts: "integer not null",
        has_history: "flag not null",
        updated_at: "integer not null",
        until: "integer not null",
      },
      key: ["id", "version"],
    },
    { createIndex: "former_extensions_by_owner", on: "former_extensions", columns: ["owner_id"] },
    { createIndex: "former_extensions_by_course", on: "former_extensions", columns: ["course_id"] },
  ]),
  // It has this number so that it runs after `grades/0012`.
  migration("activities/0013-drop-kept-grades", [
    { dropIndex: "kept_grades_by_course" },
    { dropIndex: "kept_grades_by_student" },
    { dropTable: "kept_grades" },
    { dropIndex: "activities_by_update_cursor" },
    ...dropColumns("activities", [
      "has_kept_grades",
      "update_cursor",
      "has_old_rules",
      "skips_default_category",
    ]),
  ]),
  migration("activities/0014-drop-history-of-dates", [
    // `src/app/migrations/due-work-of-0.5/` replays this history once more, and stores the result.
    {
      moveRows: `insert into conversions (name, item_id, input)
        select 'due-work-of-0.5', id,
          '{"changes":[' || coalesce(changes, '') || '],"extensions":[' || coalesce(versions, '') || ']}'
        from courses
        left join (
          select course_id, string_agg(
            '{"ownerId":"' || student_id || '","at":' || coalesce(changed_at, 0)
            || ',"sectionIdsBefore":' || coalesce(section_ids_before, 'null') || ',"kept":' || activities || '}',
            ',' order by id) as changes
          from kept_activities group by course_id
        ) as kept on kept.course_id = courses.id
        left join (
          select course_id, string_agg(
            '{"id":"' || id || '","scope_id":"' || scope_id || '","owner_id":"' || owner_id
            || '","opens_at":' || coalesce(cast(opens_at as text), 'null')
            || ',"due_at":' || coalesce(cast(due_at as text), 'null')
            || ',"closes_at":' || coalesce(cast(closes_at as text), 'null')
            || ',"time_percent":' || coalesce(cast(time_percent as text), 'null')
            || ',"extra_minutes":' || extra_minutes || ',"extra_attempts":0,"has_history":' || has_history
            || ',"updated_at":' || updated_at || ',"until":' || coalesce(cast(until as text), 'null') || '}',
            ',' order by id, updated_at) as versions
          from (
            select id, course_id, scope_id, owner_id, opens_at, due_at, closes_at, time_percent, extra_minutes,
              has_history, updated_at, until
            from former_extensions
            union all
            select id, course_id, scope_id, owner_id, opens_at, due_at, closes_at, time_percent, extra_minutes,
              has_history, updated_at, null
            from extensions
          ) as granted group by course_id
        ) as history on history.course_id = courses.id`,
    },
    {
      moveRows: `insert into conversions (name, item_id, input)
        select distinct 'late-work-of-0.5', course_id, '{}' from activities where late_policy <> 'none'`,
    },
    { dropIndex: "former_extensions_by_owner" },
    { dropIndex: "former_extensions_by_course" },
    { dropTable: "former_extensions" },
    { dropColumn: "has_history", from: "extensions" },
  ]),
];
