/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("assignments/0001-initial", [
    {
      createTable: "assignments",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        instructions: "text not null",
        points_max_hundredths: "integer not null",
        due_at: "integer",
        due_key: "integer not null",
        published: "flag not null",
        version: "integer not null",
        created_by: "text not null",
        created_at: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        available_from: "integer",
        until_at: "integer",
        late_policy: "text not null default 'none'",
        late_percent: "integer not null default 0",
        late_floor_percent: "integer not null default 0",
        accepted_kinds: "json not null default '[]'",
        accepted_endings: "json not null default '[]'",
        file_bytes_max: "integer not null default 2147483648",
        files_max: "integer not null default 1",
        accepts_text: "flag not null default 0",
        attempts_max: "integer",
        resubmission: "text not null default 'until_graded'",
        withdrawal: "text not null default 'until_graded'",
        group_set_id: "text",
        anonymous: "flag not null default 0",
      },
      key: ["id"],
    },
    { createIndex: "assignments_by_course", on: "assignments", columns: ["course_id", "due_key", "id"] },
    {
      createTable: "assignment_attachments",
      columns: {
        id: "text not null",
        course_id: "text not null",
        assignment_id: "text not null",
        version: "integer not null",
        removed_at: "integer",
      },
      key: ["id"],
    },
    {
      createIndex: "assignment_attachments_by_assignment",
      on: "assignment_attachments",
      columns: ["assignment_id", "id"],
    },
    {
      createTable: "assignment_attachment_versions",
      columns: {
        attachment_id: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
        version: "integer not null",
        added_by: "text not null",
        added_at: "integer not null",
      },
      key: ["attachment_id", "version"],
    },
    {
      createTable: "assignment_extensions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        assignment_id: "text not null",
        owner_key: "text not null",
        due_at: "integer",
        until_at: "integer",
        extra_attempts: "integer not null",
        reason: "text not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "assignment_extensions_by_owner",
      on: "assignment_extensions",
      columns: ["assignment_id", "owner_key"],
      isUnique: true,
    },
    { createIndex: "assignment_extensions_of_owner", on: "assignment_extensions", columns: ["owner_key"] },
    {
      createTable: "submission_drafts",
      columns: {
        assignment_id: "text not null",
        owner_key: "text not null",
        course_id: "text not null",
        text: "text not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["assignment_id", "owner_key"],
    },
    {
      createTable: "submission_draft_files",
      columns: {
        id: "text not null",
        assignment_id: "text not null",
        owner_key: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
        added_by: "text not null",
        added_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "submission_draft_files_by_draft",
      on: "submission_draft_files",
      columns: ["assignment_id", "owner_key", "id"],
    },
    {
      createTable: "submissions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        assignment_id: "text not null",
        student_id: "text not null",
        attempt: "integer not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        group_id: "text",
        withdrawn_at: "integer",
      },
      key: ["id"],
    },
    {
      createIndex: "submissions_by_one_student",
      on: "submissions",
      columns: ["assignment_id", "student_id"],
      where: "group_id is null",
      isUnique: true,
    },
    {
      createIndex: "submissions_by_group",
      on: "submissions",
      columns: ["assignment_id", "group_id"],
      where: "group_id is not null",
      isUnique: true,
    },
    { createIndex: "submissions_by_assignment", on: "submissions", columns: ["assignment_id", "id"] },
    { createIndex: "submissions_of_student", on: "submissions", columns: ["student_id", "assignment_id"] },
    {
      createTable: "submission_attempts",
      columns: {
        submission_id: "text not null",
        attempt: "integer not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
        received_at: "integer not null",
        late: "flag not null",
        submitted_by: "text not null",
        text_answer: "text",
        text_sha256: "text",
        receipt_text: "text",
        withdrawn_at: "integer",
        queued_at: "integer",
      },
      key: ["submission_id", "attempt"],
    },
    {
      createTable: "submission_files",
      columns: {
        submission_id: "text not null",
        attempt: "integer not null",
        place: "integer not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
      },
      key: ["submission_id", "attempt", "place"],
    },
    {
      createTable: "submission_members",
      columns: {
        submission_id: "text not null",
        attempt: "integer not null",
        student_id: "text not null",
        assignment_id: "text not null",
      },
      key: ["submission_id", "attempt", "student_id"],
    },
    {
      createIndex: "submission_members_by_student",
      on: "submission_members",
      columns: ["assignment_id", "student_id", "submission_id"],
    },
    {
      createTable: "moved_attempts",
      columns: {
        submission_id: "text not null",
        attempt: "integer not null",
        course_id: "text not null",
        to_submission_id: "text not null",
        to_attempt: "integer not null",
      },
      key: ["submission_id", "attempt"],
    },
    { createIndex: "moved_attempts_by_course", on: "moved_attempts", columns: ["course_id"] },
    {
      createTable: "grades",
      columns: {
        submission_id: "text not null",
        student_id: "text not null",
        course_id: "text not null",
        assignment_id: "text not null",
        attempt: "integer not null",
        points_hundredths: "integer not null",
        feedback: "text not null",
        graded_by: "text not null",
        graded_at: "integer not null",
        released_at: "integer",
        raw_hundredths: "integer not null",
        late_percent: "integer not null default 0",
        late_due_at: "integer",
        levels: "json",
        rubric_version: "integer",
        release_id: "text",
        late_waived: "flag not null",
      },
      key: ["submission_id", "student_id"],
    },
    { createIndex: "grades_by_course", on: "grades", columns: ["course_id", "submission_id"] },
    { createIndex: "grades_by_student", on: "grades", columns: ["course_id", "student_id", "submission_id"] },
    { createIndex: "grades_by_assignment", on: "grades", columns: ["assignment_id", "submission_id"] },
    {
      createIndex: "grades_by_release",
      on: "grades",
      columns: ["release_id", "submission_id", "student_id"],
    },
    {
      createTable: "annotations",
      columns: {
        id: "text not null",
        submission_id: "text not null",
        attempt: "integer not null",
        course_id: "text not null",
        sha256: "text not null",
        shape: "json not null",
        comment: "text not null",
        author_id: "text not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "annotations_by_submission", on: "annotations", columns: ["submission_id", "id"] },
    { createIndex: "annotations_by_course", on: "annotations", columns: ["course_id", "id"] },
    {
      createTable: "rubrics",
      columns: {
        assignment_id: "text not null",
        version: "integer not null",
        course_id: "text not null",
        criteria: "json not null",
        points_max_hundredths: "integer not null",
        state: "text not null",
        grades: "integer not null",
        grades_done: "integer not null",
        made_by: "text not null",
        made_at: "integer not null",
        applied_at: "integer",
      },
      key: ["assignment_id", "version"],
    },
    {
      createTable: "assignment_grading",
      columns: {
        assignment_id: "text not null",
        course_id: "text not null",
        workflow: "text not null",
        regrade_request_days: "integer",
        pseudonym_key: "text",
        names_shown_at: "integer",
        names_shown_by: "text",
        names_shown_reason: "text",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["assignment_id"],
    },
    { createIndex: "assignment_grading_of_course", on: "assignment_grading", columns: ["course_id"] },
    {
      createTable: "assignment_graders",
      columns: { assignment_id: "text not null", place: "text not null", grader_id: "text not null" },
      key: ["assignment_id", "place", "grader_id"],
    },
    {
      createTable: "provisional_grades",
      columns: {
        submission_id: "text not null",
        place: "text not null",
        assignment_id: "text not null",
        course_id: "text not null",
        grader_id: "text not null",
        attempt: "integer not null",
        points_hundredths: "integer not null",
        levels: "json",
        rubric_version: "integer",
        feedback: "text not null",
        graded_at: "integer not null",
      },
      key: ["submission_id", "place"],
    },
    {
      createIndex: "provisional_grades_by_assignment",
      on: "provisional_grades",
      columns: ["assignment_id", "submission_id", "place"],
    },
    {
      createTable: "grade_changes",
      columns: {
        id: "text not null",
        submission_id: "text not null",
        student_id: "text not null",
        assignment_id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        attempt: "integer not null",
        from_hundredths: "integer",
        to_hundredths: "integer not null",
        raw_hundredths: "integer not null",
        late_percent: "integer not null",
        levels: "json",
        rubric_version: "integer",
        feedback: "text not null",
        reason: "text not null",
        changed_by: "text not null",
        changed_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "grade_changes_by_grade",
      on: "grade_changes",
      columns: ["submission_id", "student_id", "id"],
    },
    {
      createTable: "grade_releases",
      columns: {
        id: "text not null",
        assignment_id: "text not null",
        course_id: "text not null",
        kind: "text not null",
        undoes: "text",
        chosen: "json",
        reason: "text not null",
        total: "integer not null",
        done: "integer not null",
        finished_at: "integer",
        made_by: "text not null",
        made_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "grade_releases_by_assignment", on: "grade_releases", columns: ["assignment_id", "id"] },
    {
      createTable: "regrade_requests",
      columns: {
        id: "text not null",
        submission_id: "text not null",
        student_id: "text not null",
        assignment_id: "text not null",
        course_id: "text not null",
        released_at: "integer not null",
        points_hundredths: "integer not null",
        reason: "text not null",
        state: "text not null",
        outcome: "text",
        answer: "text not null",
        opened_at: "integer not null",
        answered_by: "text",
        answered_at: "integer",
        reopened: "flag not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "regrade_requests_by_grade",
      on: "regrade_requests",
      columns: ["submission_id", "student_id", "id"],
    },
    {
      createIndex: "regrade_requests_by_assignment",
      on: "regrade_requests",
      columns: ["assignment_id", "state", "id"],
    },
    {
      createTable: "feedback_files",
      columns: {
        id: "text not null",
        submission_id: "text not null",
        assignment_id: "text not null",
        course_id: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
        added_by: "text not null",
        added_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "feedback_files_by_submission", on: "feedback_files", columns: ["submission_id", "id"] },
    {
      createTable: "grading_comments",
      columns: {
        id: "text not null",
        owner_id: "text not null",
        text: "text not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "grading_comments_by_owner", on: "grading_comments", columns: ["owner_id", "id"] },
  ]),
  migration("assignments/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, opens_at, due_at, closes_at, group_set_id, graded, points_max_hundredths,
          hides_names, has_old_rules)
        select own.id, own.course_id, 'assignment', own.title, own.published, own.version,
          own.updated_by, own.updated_at, '', own.available_from, own.due_at, own.until_at,
          own.group_set_id, 1, own.points_max_hundredths, case when grading.pseudonym_key is not null
          and grading.names_shown_at is null then 1 else 0 end,
          case when own.group_set_id is null then 0 else 1 end
        from assignments as own left join assignment_grading as grading on grading.assignment_id =
          own.id`,
    },
    {
      moveRows: `insert into extensions (id, course_id, scope_id, owner_id, due_at, closes_at, extra_minutes,
          extra_attempts, reason, version, updated_by, updated_at)
        select id, course_id, assignment_id, owner_key, due_at, until_at, 0,
          extra_attempts, reason, version, updated_by, updated_at
        from assignment_extensions`,
    },
    {
      createTable: "counted_submissions",
      columns: {
        assignment_id: "text not null",
        student_id: "text not null",
        submission_id: "text not null",
        is_from_update: "flag not null",
      },
      key: ["assignment_id", "student_id"],
    },
    { createIndex: "counted_submissions_by_student", on: "counted_submissions", columns: ["student_id"] },
    // The order is the one in which 0.3 chose among a student's groups, so that no total changes.
    {
      moveRows: `insert into counted_submissions (assignment_id, student_id, submission_id, is_from_update)
        select assignment_id, student_id, submission_id, 1 from (
          select work.assignment_id, part.student_id, part.submission_id, row_number() over (
            partition by work.assignment_id, part.student_id
            order by grade.student_id is null, grade.released_at is null, grade.released_at,
              graded.received_at, work.withdrawn_at is not null, latest.received_at desc, work.id
          ) as choice
          from (
            select members.submission_id, members.student_id from submission_members as members
            join submissions on submissions.id = members.submission_id and submissions.attempt = members.attempt
            union select submission_id, student_id from grades
          ) as part
          join submissions as work on work.id = part.submission_id
          join submission_attempts as latest on latest.submission_id = work.id and latest.attempt = work.attempt
          left join grades as grade on grade.submission_id = work.id and grade.student_id = part.student_id
          left join submission_attempts as graded on graded.submission_id = work.id and graded.attempt = grade.attempt
          where work.group_id is not null
        ) as ranked where choice = 1`,
    },
    { dropIndex: "assignment_extensions_by_owner" },
    { dropIndex: "assignment_extensions_of_owner" },
    { dropTable: "assignment_extensions" },
    { dropIndex: "assignments_by_course" },
    ...dropColumns("assignments", [
      "title",
      "points_max_hundredths",
      "due_at",
      "due_key",
      "published",
      "available_from",
      "until_at",
      "group_set_id",
      "version",
      "updated_by",
      "updated_at",
    ]),
    { createIndex: "assignments_by_course", on: "assignments", columns: ["course_id"] },
  ]),
  migration("assignments/0003-add-deductions", [
    { addColumn: "staff_reason", to: "submission_attempts", as: "text" },
    { addColumn: "staff_submitted_at", to: "submission_attempts", as: "integer" },
    { addColumn: "deductions", to: "grades", as: "json" },
    {
      createTable: "deductions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        activity_id: "text not null",
        part_id: "text not null",
        position: "integer not null",
        title: "text not null",
        hundredths: "integer not null",
        is_used: "flag not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "deductions_by_part",
      on: "deductions",
      columns: ["activity_id", "part_id", "position"],
      isUnique: true,
    },
    { createIndex: "deductions_by_course", on: "deductions", columns: ["course_id"] },
    { addColumn: "deductions", to: "provisional_grades", as: "json" },
    { addColumn: "deductions", to: "grade_changes", as: "json" },
  ]),
  migration("assignments/0004-keep-on-time-grades", [
    { addColumn: "on_time_hundredths", to: "grades", as: "integer" },
  ]),
  migration("assignments/0005-add-seen-work", [
    { addColumn: "created_at", to: "submission_drafts", as: "integer" },
    { addColumn: "allows_revision", to: "assignments", as: "flag" },
    {
      createTable: "seen_work",
      columns: { assignment_id: "text not null", student_id: "text not null", seen_at: "integer not null" },
      key: ["assignment_id", "student_id"],
    },
    { createIndex: "seen_work_by_student", on: "seen_work", columns: ["student_id"] },
  ]),
  migration("assignments/0006-move-points-to-scores", [
    { addColumn: "chosen_attempt", to: "submissions", as: "integer" },
    {
      moveRows: `update activities set late_policy = own.late_policy, late_percent = own.late_percent,
          late_floor_percent = own.late_floor_percent, facts_cursor = ''
        from assignments as own where own.id = activities.id`,
    },
    {
      moveRows: `insert into scores (work_id, student_id, attempt, part_id, activity_id, course_id, source, hundredths,
          hundredths_max, replaces_tests, waives_lateness, rubric_version, graded_by, graded_at, levels, deductions, feedback)
        select submission_id, student_id, attempt, '', assignment_id, grades.course_id, 'grader', raw_hundredths,
          points_max_hundredths, 1, late_waived, rubric_version, graded_by, graded_at, levels, deductions, feedback
        from grades join activities on activities.id = grades.assignment_id`,
    },
    // A late revision knew what the work had earned on time. That becomes the score of the attempt that had earned it.
    {
      moveRows: `insert into scores (work_id, student_id, attempt, part_id, activity_id, course_id, source, hundredths,
          hundredths_max, replaces_tests, waives_lateness, graded_by, graded_at, feedback)
        select submission_id, student_id, attempt, '', assignment_id, course_id, 'grader', on_time_hundredths,
          points_max_hundredths, 1, 0, changed_by, changed_at, feedback
        from (
          select grades.submission_id, grades.student_id, earlier.attempt, grades.assignment_id, grades.course_id,
            on_time_hundredths, points_max_hundredths, changed_by, changed_at, earlier.feedback,
            row_number() over (
              partition by grades.submission_id, grades.student_id order by made.late, earlier.id desc
            ) as choice
          from grades
          join activities on activities.id = grades.assignment_id
          join grade_changes as earlier on earlier.submission_id = grades.submission_id
            and earlier.student_id = grades.student_id and earlier.attempt < grades.attempt
          join submission_attempts as made on made.submission_id = earlier.submission_id and made.attempt = earlier.attempt
          where on_time_hundredths is not null and earlier.kind in ('graded', 'agreed') and earlier.late_percent = 0
        ) as ranked where choice = 1`,
    },
    // Every stored deduction is kept at first. `activities.keepOldGrades` then forgets those that are the same today.
    {
      moveRows: `insert into kept_grades (activity_id, student_id, course_id, reason, hundredths, late_percent, late_days,
          is_missing, graded_at, given_hundredths)
        select grades.assignment_id, grades.student_id, grades.course_id, 'deduction', points_hundredths, grades.late_percent, 0,
          0, graded_at, raw_hundredths
        from grades
        join assignments on assignments.id = grades.assignment_id
        join submissions as work on work.id = grades.submission_id
        left join counted_submissions as counted on counted.assignment_id = grades.assignment_id
          and counted.student_id = grades.student_id
        where (late_policy <> 'none' or points_hundredths <> raw_hundredths)
          and (counted.submission_id = work.id or (counted.submission_id is null and work.group_id is null))`,
    },
    {
      moveRows: `update activities set has_kept_grades = 1, update_cursor = ''
        where has_old_rules = 1 or id in (select activity_id from kept_grades)`,
    },
    {
      moveRows: `insert into part_deductions (id, course_id, activity_id, part_id, position, title, hundredths, is_used,
          version, updated_by, updated_at)
        select id, course_id, activity_id, part_id, position, title, hundredths, is_used, version, updated_by, updated_at
        from deductions`,
    },
    { dropIndex: "deductions_by_part" },
    { dropIndex: "deductions_by_course" },
    { dropTable: "deductions" },
    ...dropColumns("assignments", ["late_policy", "late_percent", "late_floor_percent"]),
    ...dropColumns("grades", [
      "points_hundredths",
      "raw_hundredths",
      "on_time_hundredths",
      "late_percent",
      "late_due_at",
      "late_waived",
      "levels",
      "deductions",
      "rubric_version",
      "feedback",
    ]),
  ]),
  migration("assignments/0007-move-history-to-grading", [
    {
      moveRows: `insert into score_changes (id, work_id, student_id, attempt, part_id, activity_id, course_id, kind, hundredths,
          from_hundredths, late_percent, after_late_hundredths, levels, rubric_version, deductions, feedback, reason,
          changed_by, changed_at)
        select id, submission_id, student_id, attempt, '', assignment_id, course_id, kind, raw_hundredths,
          from_hundredths, late_percent, to_hundredths, levels, rubric_version, deductions, feedback, reason,
          changed_by, changed_at
        from grade_changes`,
    },
    { dropIndex: "grade_changes_by_grade" },
    { dropTable: "grade_changes" },
  ]),
  migration("assignments/0008-add-latest-at-choice", [
    { addColumn: "latest_at_choice", to: "submissions", as: "integer" },
  ]),
  migration("assignments/0009-move-regrade-requests", [
    {
      moveRows: `insert into part_regrade_requests (id, course_id, activity_id, work_id, part_id, target_id, student_id,
          released_at, points_hundredths, reason, state, outcome, answer, opened_at, answered_by, answered_at, reopened,
          version, updated_by, updated_at)
        select id, course_id, assignment_id, submission_id, '', submission_id, student_id,
          released_at, points_hundredths, reason, state, outcome, answer, opened_at, answered_by, answered_at, reopened,
          version, updated_by, updated_at
        from regrade_requests`,
    },
    { dropIndex: "regrade_requests_by_grade" },
    { dropIndex: "regrade_requests_by_assignment" },
    { dropTable: "regrade_requests" },
  ]),
  migration("assignments/0010-move-rubrics", [
    {
      moveRows: `insert into rubric_versions (activity_id, version, course_id, criteria, points_max_hundredths, state, grades, grades_done,
          made_by, made_at, applied_at)
        select assignment_id, version, course_id, criteria, points_max_hundredths, state, grades, grades_done,
          made_by, made_at, applied_at
        from rubrics`,
    },
    { dropTable: "rubrics" },
  ]),
  migration("assignments/0011-needs-regrading", [
    { addColumn: "needs_regrading", to: "submissions", as: "flag not null default 0" },
  ]),
  migration("assignments/0012-drop-marks-of-updates", [
    { dropColumn: "is_from_update", from: "counted_submissions" },
    // 0.4 scaled the scores first, and left the maximum to the job that applies the rubric.
    {
      moveRows: `update activities set points_max_hundredths = rubric.points_max_hundredths, facts_cursor = ''
        from rubric_versions as rubric
        where rubric.activity_id = activities.id and rubric.state = 'applying'
          and rubric.points_max_hundredths <> activities.points_max_hundredths`,
    },
  ]),
  migration("assignments/0013-compare-attempts", [
    { addColumn: "waiting_attempt", to: "submissions", as: "integer" },
    { dropColumn: "created_at", from: "submission_drafts" },
    { addColumn: "is_chosen", to: "counted_submissions", as: "flag not null default 0" },
    // A better grade from another group must not start to count by the update.
    { moveRows: "update counted_submissions set is_chosen = 1" },
  ]),
];
