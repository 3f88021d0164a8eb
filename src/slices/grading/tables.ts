/** The tables of the grading slice. Points are whole hundredths. */
import { z } from "zod";
import { flag, integer, json, text, versioned } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { Deducted } from "./deductions/deducted.ts";
import { Choice } from "./rubric.ts";

export const gradingTables = declareTables({
  /** The points that a grader or tests gave one student for one part of one attempt. Nothing in it is calculated from dates or rules. */
  scores: table({
    columns: {
      /** The submission. */
      work_id: text,
      student_id: text,
      attempt: integer,
      /** Empty for what a grader gave the attempt as a whole, and `tests` for its tests. */
      part_id: text,
      activity_id: text,
      course_id: text,
      source: text.as<"grader" | "tests">(),
      /** Less its deductions, so it can be negative. `startOf` gives the points before them. */
      hundredths: integer,
      /** What the work was worth when these points were given or scaled. */
      hundredths_max: integer,
      /** Whether a grader's points are the attempt's whole grade, and not on top of its tests. */
      replaces_tests: flag,
      /** Whether the grader has waived the attempt's late deduction. */
      waives_lateness: flag,
      rubric_version: integer.orNull,
      /** For tests: who applied their score. */
      graded_by: text,
      graded_at: integer,
      /** The chosen levels with comments. Null if it wasn't graded with a rubric. */
      levels: json(z.array(Choice).readonly()).orNull,
      deductions: json(Deducted).orNull,
      feedback: text,
    },
    key: ["work_id", "student_id", "attempt", "part_id"],
    indexes: {
      scores_by_activity: ["activity_id", "work_id"],
      scores_by_course: ["course_id"],
      scores_by_student: ["student_id"],
    },
    personal: ["student_id", "hundredths", "levels", "deductions", "feedback", "graded_by"],
    person: {
      theirs: ["student_id"],
      authored: ["graded_by"],
      shown: { never: "the parts of a grade. The grade is included with its work once it's released" },
      inView: true,
    },
  }),

  /** What graders take off for a mistake, in an assignment or in one question. Scores keep a copy. */
  part_deductions: table({
    columns: {
      id: text,
      course_id: text,
      activity_id: text,
      /** The question. Empty if the activity is graded as a whole. */
      part_id: text,
      /** From 0. It decides the key, so it never changes. */
      position: integer,
      title: text,
      hundredths: integer,
      /** Whether it was ever applied. */
      is_used: flag,
      ...versioned,
    },
    key: ["id"],
    unique: { part_deductions_by_part: ["activity_id", "part_id", "position"] },
    indexes: { part_deductions_by_course: ["course_id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),
});

export type GradingTables = RowsOf<typeof gradingTables>;
export type DeductionRow = GradingTables["part_deductions"];
export type Score = GradingTables["scores"];
