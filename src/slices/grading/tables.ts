/** The tables of the grading slice. Points are whole hundredths. */

import { z } from "zod";
import { flag, integer, json, real, text, versioned } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { ChosenLevel } from "./chosen-levels.ts";
import { Deducted } from "./deductions/deducted.ts";
import { Choice, Criterion } from "./rubric.ts";

export const gradingTables = declareTables({
  /** The points that a grader or tests gave one student for one part of one attempt. Nothing in it is calculated from dates or rules. */
  scores: table({
    columns: {
      /** The submission, the attempt at a quiz, or the paper. */
      work_id: text,
      /** Empty for a paper, which can be graded before it's matched. Its scores belong to the student it's matched to. */
      student_id: text,
      /** Within the work, so only a submission has more than 1. */
      attempt: integer,
      /** The question. Empty for what a grader gave the attempt as a whole, and `tests` for its tests. */
      part_id: text,
      activity_id: text,
      course_id: text,
      /** With `comment`, a grader has left the points to the answer key, and `hundredths` means nothing. */
      source: text.as<"grader" | "tests" | "comment">(),
      /** The points after deductions, so it can be negative. `startOf` gives the points before them. */
      hundredths: integer,
      /** What the work was worth when these points were given or scaled. */
      hundredths_max: integer,
      /** For tests: how much of `hundredths` is extra credit, by which the grade can exceed the maximum. Otherwise null. */
      extra_hundredths: integer.orNull,
      /** Whether a grader's points are the attempt's whole grade, and not on top of its tests. */
      replaces_tests: flag,
      /** What a grader gave in place of the tests' score, out of the points that the rubric leaves to tests. It isn't in `hundredths`. */
      tests_by_hand: json(z.object({ hundredths: z.number(), hundredthsMax: z.number() })).orNull,
      /** Whether the grader gave this member of a group other points than the group's. */
      is_adjusted: flag.withDefault(false),
      /** Whether the grader has waived the attempt's late deduction. */
      waives_lateness: flag,
      rubric_version: integer.orNull,
      /** For tests: who applied their score. */
      graded_by: text,
      graded_at: integer,
      /** The chosen levels with comments, of `rubric_version`. Null if it wasn't graded with an assignment's rubric. */
      levels: json(z.array(Choice).readonly()).orNull,
      deductions: json(Deducted).orNull,
      feedback: text,
      /** A question's rubric has no versions, so its scores keep a copy of their levels instead. */
      chosen_levels: json(z.array(ChosenLevel)).orNull,
      /** Once it was scaled: the unrounded shares of the maximum, for `start` and for each deduction or criterion by its id. */
      exact_shares: json(z.record(z.string(), z.number())).orNull,
    },
    key: ["work_id", "student_id", "attempt", "part_id"],
    indexes: {
      scores_by_activity: ["activity_id", "work_id"],
      scores_by_course: ["course_id"],
      scores_by_student: ["student_id"],
    },
    personal: [
      "student_id",
      "hundredths",
      "tests_by_hand",
      "levels",
      "chosen_levels",
      "deductions",
      "feedback",
      "graded_by",
    ],
    person: {
      theirs: ["student_id"],
      authored: ["graded_by"],
      shown: { never: "the parts of a grade. The grade is included with its work once it's released" },
      inView: true,
    },
  }),

  /** The history of grades, for every kind of work. Rows are only added. Columns that `scores` has mean the same. */
  score_changes: table({
    columns: {
      id: text,
      work_id: text,
      student_id: text,
      attempt: integer,
      /** The question. Empty for a submission, whose entries have the points of the whole attempt. */
      part_id: text,
      activity_id: text,
      course_id: text,
      /** `rubric` is also for a changed deduction. */
      kind: text.as<"graded" | "agreed" | "rubric" | "released" | "hidden" | "lateness" | "scaled">(),
      /** The version that it gave an answer's grade. Null for a submission, whose entries are in the order of their ids. */
      version: integer.orNull,
      /** Before any late deduction. Null if an answer's points were removed, or left to the key. */
      hundredths: integer.orNull,
      /** The points that a submission had before this change. */
      from_hundredths: integer.orNull,
      /** Only entries from before 0.5 have a late deduction. Their `from_hundredths` is after it too. */
      late_percent: integer.withDefault(0),
      after_late_hundredths: integer.orNull,
      levels: json(z.array(Choice).readonly()).orNull,
      rubric_version: integer.orNull,
      chosen_levels: json(z.array(ChosenLevel)).orNull,
      deductions: json(Deducted).orNull,
      feedback: text,
      reason: text,
      /** Null for what Lyceum did. */
      changed_by: text.orNull,
      changed_at: integer,
    },
    key: ["id"],
    indexes: {
      score_changes_by_work: ["work_id", "student_id", "id"],
      score_changes_by_course: ["course_id", "activity_id"],
      score_changes_by_student: ["student_id"],
    },
    personal: [
      "student_id",
      "hundredths",
      "from_hundredths",
      "after_late_hundredths",
      "levels",
      "chosen_levels",
      "deductions",
      "feedback",
      "reason",
      "changed_by",
    ],
    person: {
      theirs: ["student_id"],
      authored: ["changed_by"],
      shown: {
        never: "a grader's notes on the way to a grade. The grade itself is included once it's released",
      },
      forStaff: ["reason"],
      inView: true,
    },
  }),

  /** The rubric of work that is graded as a whole. Each change is a new row, so that old grades stay readable. */
  rubric_versions: table({
    columns: {
      activity_id: text,
      version: integer,
      course_id: text,
      /** Criteria with their levels. Empty if there is no rubric. */
      criteria: json(z.array(Criterion).readonly()),
      /** The activity's points: the sum of the best levels, and what is left to tests. */
      points_max_hundredths: integer,
      /** `proposed` if it would change grades and no one has confirmed it. `applying` while they change. */
      state: text.as<"proposed" | "applying" | "current" | "past">(),
      /** Grades by the previous rubric: how many there are, and how many have been processed. */
      grades: integer,
      grades_done: integer,
      made_by: text,
      made_at: integer,
      applied_at: integer.orNull,
    },
    key: ["activity_id", "version"],
    indexes: { rubric_versions_by_course: ["course_id"] },
    personal: ["made_by"],
    person: { authored: ["made_by"], inView: true },
  }),

  /** Work that a grader has open, so that other graders are offered other work. A grader's next claim replaces their rows. */
  grader_claims: table({
    columns: {
      /** The submission, or the answer in a quiz or on paper. */
      claimed_id: text,
      course_id: text,
      grader_id: text,
      ends_at: integer,
    },
    assistantsMay: "do anything",
    key: ["claimed_id"],
    indexes: { grader_claims_by_course: ["course_id"] },
    personal: ["grader_id"],
    person: { authored: ["grader_id"], inView: true },
  }),

  /** What graders take off for a mistake, in an assignment or in one question. Scores keep a copy. */
  part_deductions: table({
    columns: {
      id: text,
      course_id: text,
      activity_id: text,
      /** The question. Empty if the activity is graded as a whole. */
      part_id: text,
      /** From 0. It decides the deduction's keyboard shortcut, so it never changes. */
      position: integer,
      title: text,
      hundredths: integer,
      /** Whether it was ever applied. */
      is_used: flag,
      /** Once it was scaled: its unrounded share of the maximum. See `scaleExactly`. */
      exact_share: real.orNull,
      ...versioned,
    },
    assistantsMay: "do anything",
    key: ["id"],
    unique: { part_deductions_by_part: ["activity_id", "part_id", "position"] },
    indexes: { part_deductions_by_course: ["course_id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** A student's request to grade a submission or one answer again, with the reply. Columns that `scores` has mean the same. */
  part_regrade_requests: table({
    columns: {
      id: text,
      course_id: text,
      activity_id: text,
      work_id: text,
      part_id: text,
      /** What a grader opens to answer the request: the submission, or the answer. */
      target_id: text,
      /** Who asked. It's never empty, not even for a paper. */
      student_id: text,
      /** The release that the regrade request is about. */
      released_at: integer,
      points_hundredths: integer,
      reason: text,
      state: text.as<"open" | "answered">(),
      outcome: text.as<"changed" | "unchanged">().orNull,
      answer: text,
      opened_at: integer,
      answered_by: text.orNull,
      answered_at: integer.orNull,
      /** Whether the student may request a regrade again for the same release. */
      reopened: flag,
      ...versioned,
    },
    key: ["id"],
    indexes: {
      part_regrade_requests_by_work: ["work_id", "id"],
      part_regrade_requests_by_activity: ["activity_id", "state", "id"],
      part_regrade_requests_by_course: ["course_id"],
      part_regrade_requests_by_student: ["student_id"],
    },
    personal: ["student_id", "points_hundredths", "reason", "answer", "answered_by", "updated_by"],
    person: {
      theirs: ["student_id"],
      authored: ["answered_by", "updated_by"],
      shown: "Regrade requests",
      // The points are left out of a person's export, because the grade may be hidden again by then.
      leaveOut: ["points_hundredths", "answered_by", "updated_by"],
      inView: true,
    },
  }),
});

export type GradingTables = RowsOf<typeof gradingTables>;
export type DeductionRow = GradingTables["part_deductions"];
export type RegradeRequestRow = GradingTables["part_regrade_requests"];
export type RubricRow = GradingTables["rubric_versions"];
export type Score = GradingTables["scores"];
export type ScoreChange = GradingTables["score_changes"];
