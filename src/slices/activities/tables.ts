/** The tables of the activities slice. Points are whole hundredths, and times are milliseconds UTC. */

import { z } from "zod";
import { flag, integer, json, type RowOf, text, versioned } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { CountedAttempt, LatePolicyKind, LateUnit } from "./activity/late-settings.ts";
import { Replacement } from "./schema.ts";

/** When students see a grade that its kind has released. */
export type GradeRelease = "after_submit" | "after_close" | "on_release" | "never";

/** One attempt of a student. `hundredths` are its points before any late deduction. */
const AttemptFacts = z.object({
  attempt: z.number(),
  submittedAt: z.number().nullable(),
  hundredths: z.number().nullable(),
  /** Whether a grader has waived its late deduction. */
  isWaived: z.boolean().optional(),
  /** Whether staff have chosen it as the one that counts. */
  isChosen: z.boolean().optional(),
});

/** What a kind knows about one student's work. */
const factColumns = {
  /** Whether there is work that must not be lost: a submission, an attempt or a score. A draft doesn't count. */
  is_started: flag,
  /** Whether they have a draft or an open attempt. */
  is_in_progress: flag,
  is_submitted: flag,
  /** Null if the time isn't known, or must not be. */
  submitted_at: integer.orNull,
  /** The group whose work counts for them, which may no longer be their group. */
  group_id: text.orNull,
  /** How many attempts wait for a grader. */
  to_grade: integer,
  /** Their points before any late deduction, even if they can't see them yet. Of several `attempts`, the latest that has any. */
  hundredths: integer.orNull,
  /** What unfinished work earns once its time is up. */
  partial_hundredths: integer.orNull,
  graded_at: integer.orNull,
  graded_by: text.orNull,
  /** Null while they can't see the grade. 0 if they saw it as they finished, so that it's no news. */
  released_at: integer.orNull,
  /** For work with `due_after_ms`: their due date, once they have been given something to do. */
  own_due_at: integer.orNull,
  /** The attempts that could count, oldest first. Null if `submitted_at` and `hundredths` say all there is. */
  attempts: json(z.array(AttemptFacts)).orNull,
};
export type Facts = RowOf<typeof factColumns>;

export const activitiesTables = declareTables({
  /** What all work has. The kind's own table has a row with the same id. */
  activities: table({
    columns: {
      id: text,
      course_id: text,
      /** The `about.kind` of its declaration. */
      kind: text,
      /** The activity that it belongs to. That one decides who sees it and who it's for. */
      parent_id: text.orNull,
      title: text,
      published: flag,
      /** Null if it isn't in the course's contents, and empty if it's there outside all modules. */
      module_id: text.orNull,
      /** Its order among the materials of the module. */
      place: integer.withDefault(0),
      opens_at: integer.orNull,
      due_at: integer.orNull,
      closes_at: integer.orNull,
      /** When it was ended for everyone, whatever their dates say. */
      ended_at: integer.orNull,
      /** For work that follows its parent: how long after the student's deadline there it's due. */
      due_after_ms: integer.orNull,
      time_limit_minutes: integer.orNull,
      /** Groups of this set submit together. Null if each student submits. */
      group_set_id: text.orNull,
      /** An exam is closed book, unless an instructor chooses otherwise. */
      is_exam: flag.withDefault(false),
      /** The materials that students can use while it's closed book or taken in a room. Null for none. */
      open_materials: json(z.object({ all: z.boolean(), ids: z.array(z.string()) })).orNull,
      /** Whether graders don't see names. Then nothing may appear next to one. */
      hides_names: flag.withDefault(false),
      /** Whether it has a column in the gradebook. */
      graded: flag,
      points_max_hundredths: integer,
      /** Null for none. With weights, that means the course's default category. */
      category_id: text.orNull,
      late_policy: text.as<LatePolicyKind>().withDefault("none"),
      /** Percent of the given points, per started day or once. */
      late_percent: integer.withDefault(0),
      /** For `per_day`: the percentage that always remains. */
      late_floor_percent: integer.withDefault(0),
      late_unit: text.as<LateUnit>().withDefault("percent_of_grade"),
      /** The deduction if its unit is points. */
      late_hundredths: integer.withDefault(0),
      /** For kinds whose facts have `attempts`. */
      counted_attempt: text.as<CountedAttempt>().withDefault("best"),
      /** False if someone chose to leave it out of the total. */
      in_total: flag.withDefault(true),
      /** It may name work that is gone, so read it with `replacementsIn`. */
      replaces: json(Replacement).orNull,
      /** What it was duplicated from, until someone says whether it replaces that. */
      duplicate_of_id: text.orNull,
      /** For a duplicate, or a duplicate of one: the activity that they all come from. */
      first_id: text.orNull,
      /** When it was made by copying or importing. */
      copied_at: integer.orNull,
      /** The hashes of files that its task had, for kinds that keep no versions. Null until its files first change. */
      earlier_hashes: json(z.array(z.string())).orNull,
      /** When it last opened again for some students, after it had been over for all. */
      reopened_at: integer.orNull,
      /** Whether its column is on students' Grades page and in their total. It doesn't take back a release. */
      posted: flag.withDefault(true),
      grade_release: text.as<GradeRelease>().withDefault("after_submit"),
      /** When an instructor released the results of the whole class. */
      released_at: integer.orNull,
      /** Null unless everyone's facts are being recorded again. Then it's the last owner that is done. */
      facts_cursor: text.orNull,
      /** When it was moved to the trash. */
      deleted_at: integer.orNull,
      /** When it was in the trash before. A deadline in such a period makes no one miss it, and costs no points. */
      trash_periods: json(z.array(z.object({ from: z.int(), until: z.int() }))).orNull,
      ...versioned,
    },
    assistantsMay: {
      change: [
        "title",
        "published",
        "module_id",
        "place",
        "opens_at",
        "due_at",
        "closes_at",
        "ended_at",
        "due_after_ms",
        "is_exam",
        "category_id",
        "duplicate_of_id",
        "facts_cursor",
      ],
    },
    key: ["id"],
    indexes: {
      activities_by_course: ["course_id", "kind"],
      activities_by_parent: ["parent_id"],
      activities_by_due_date: ["due_at"],
      activities_by_closing: ["closes_at"],
      activities_by_facts_cursor: ["facts_cursor"],
    },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** One student's facts in one activity. A group has a row only for its draft. Without a row, nothing has happened. */
  activity_facts: table({
    columns: {
      activity_id: text,
      /** The student's id, or the group's. */
      owner_id: text,
      course_id: text,
      /** Whether staff have to grade or release it. For their home page. */
      is_waiting: flag,
      ...factColumns,
    },
    key: ["activity_id", "owner_id"],
    indexes: {
      activity_facts_by_course: ["course_id", "is_waiting"],
      activity_facts_by_owner: ["owner_id", "course_id"],
      activity_facts_by_due_date: ["own_due_at"],
    },
    leavesRoom: true,
    personal: ["owner_id", "hundredths", "partial_hundredths", "attempts", "graded_by"],
    person: {
      theirs: ["owner_id"],
      authored: ["graded_by"],
      shown: { never: "a summary of work that is included in full" },
      inView: true,
    },
  }),

  /** How a student's points in an activity have changed, whatever its kind. Rows are only added. See `grade-changes/history.ts`. */
  grade_history: table({
    columns: {
      id: text,
      activity_id: text,
      student_id: text,
      course_id: text,
      /**
       * `work` has the points of one attempt as they were given. `calculation` has the grade, after dates, rules or a curve changed it.
       * The others say that a grader has waived a late deduction, or taken that back.
       */
      source: text.as<"work" | "calculation" | "waived" | "unwaived">(),
      hundredths_before: integer.orNull,
      hundredths_after: integer.orNull,
      /** Null for what Lyceum or a tool did. */
      changed_by: text.orNull,
      changed_at: integer,
    },
    key: ["id"],
    indexes: {
      grade_history_by_student: ["student_id", "activity_id", "id"],
      grade_history_by_course: ["course_id"],
    },
    personal: ["student_id", "hundredths_before", "hundredths_after", "changed_by"],
    person: {
      theirs: ["student_id"],
      authored: ["changed_by"],
      shown: { never: "how a grade was decided. The grade itself is included once it's released" },
      inView: true,
    },
  }),

  /** More time or attempts for one student or group. A date only ever widens the window. */
  extensions: table({
    columns: {
      id: text,
      course_id: text,
      /** The id of the activity, or of the course if it applies to all its timed work. */
      scope_id: text,
      /** The student's id, or the group's. */
      owner_id: text,
      opens_at: integer.orNull,
      due_at: integer.orNull,
      closes_at: integer.orNull,
      /** 150 is time and a half. Null if this row doesn't set it. */
      time_percent: integer.orNull,
      extra_minutes: integer,
      extra_attempts: integer,
      /** Late days for the term, on top of the course's. Only in a row for the whole course. */
      extra_late_days: integer.withDefault(0),
      /** Always empty for timed work, where it's often medical. */
      reason: text,
      ...versioned,
    },
    assistantsMay: "do anything",
    key: ["id"],
    unique: { extensions_by_owner: ["owner_id", "scope_id"] },
    indexes: {
      extensions_by_course: ["course_id"],
      extensions_by_scope: ["scope_id"],
      extensions_by_due_date: ["due_at"],
      extensions_by_closing: ["closes_at"],
    },
    personal: ["owner_id", "time_percent", "extra_minutes", "extra_late_days", "reason", "updated_by"],
    person: {
      theirs: ["owner_id"],
      authored: ["updated_by"],
      shown: "Extensions and accommodations",
      forStaff: ["reason"],
      inView: true,
    },
  }),
});
export type ActivitiesTables = RowsOf<typeof activitiesTables>;
export type ActivityRow = ActivitiesTables["activities"];
export type FactsRow = ActivitiesTables["activity_facts"];
export type ExtensionRow = ActivitiesTables["extensions"];

/** Declares an operation with these tables. */
export const operation = operationFor<ActivitiesTables>();
