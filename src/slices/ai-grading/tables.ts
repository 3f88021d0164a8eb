/** The tables of the ai-grading slice. Grades are not here: they belong to assignments and quizzes. */

import { z } from "zod";
import { integer, json, text, textList, versioned } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { Concern } from "./grader/task.ts";
import { CriterionReason, type GradeSource, type StepName, type StepProblem } from "./schema.ts";
import { CodeReport, Reports, Sorting, StoredProposal, StoredTrial } from "./stored-values.ts";

export const aiGradingTables = declareTables({
  /** An assignment or a quiz question that is graded with AI. The version is that of the notes. */
  ai_grading_tasks: table({
    columns: {
      id: text,
      course_id: text,
      work_id: text,
      part_id: text,
      /** For notifications. */
      title: text,
      notes: text,
      reference: text,
      /** The latest step. Null if there are no copies. */
      step: text.as<StepName>().orNull,
      started_at: integer.orNull,
      job_id: text.orNull,
      /** Why the latest step ended early. */
      problem: text.as<StepProblem>().orNull,
      sorting: json(Sorting),
      /** The latest trials, newest first. */
      trials: json(z.array(StoredTrial)),
      ...versioned,
    },
    assistantsMay: "do anything",
    key: ["id"],
    unique: { ai_grading_tasks_by_work: ["course_id", "work_id", "part_id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], forStaff: ["notes", "reference"], inView: true },
  }),

  /** The text of one edition of an answer as models get it, and the latest proposal for it. */
  ai_grading_copies: table({
    columns: {
      id: text,
      course_id: text,
      task_id: text,
      answer_id: text,
      /** For group work, one of the members. */
      student_id: text,
      edition: text,
      /** What makes it a case for a person before any model has seen it. */
      concerns: json(z.array(Concern)),
      proposal: json(StoredProposal).orNull,
      /** The evidence and the reason for each criterion. */
      reasons: json(z.array(CriterionReason)).orNull,
      /** Unreadable pages, hidden text and suspected instructions. */
      suspected: textList,
      text: text,
    },
    assistantsMay: "do anything",
    key: ["id"],
    parent: { table: "ai_grading_tasks", column: "task_id" },
    unique: { ai_grading_copies_by_task: ["task_id", "answer_id"] },
    indexes: { ai_grading_copies_by_student: ["student_id"] },
    personal: ["student_id", "concerns", "proposal", "reasons", "suspected", "text"],
    person: {
      theirs: ["student_id"],
      shown: { never: "Copies of work that is exported itself, with proposals that aren't grades." },
      inView: true,
    },
  }),

  /** The latest recurring mistakes or similar pairs of a task. */
  ai_grading_reports: table({
    columns: {
      id: text,
      course_id: text,
      task_id: text,
      kind: text.as<"mistakes" | "similarity">(),
      made_at: integer,
      /** It has quotes from many students. */
      content: json(z.union([Reports.shape.mistakes, Reports.shape.similarity])),
    },
    key: ["id"],
    parent: { table: "ai_grading_tasks", column: "task_id" },
    unique: { ai_grading_reports_by_task: ["task_id", "kind"] },
    // A report is deleted with any copy that it was made from.
    personal: [],
  }),

  /** The latest comparison of an assignment's programs. */
  code_comparisons: table({
    columns: {
      assignment_id: text,
      course_id: text,
      /** The job of the latest comparison, which may still be running. */
      job_id: text,
      /** Ids of submissions and numbers of lines, but no code. Null until the first comparison ends. */
      report: json(CodeReport).orNull,
    },
    assistantsMay: "do anything",
    key: ["assignment_id"],
    indexes: { code_comparisons_by_course: ["course_id"] },
    // It names no one, and a submission that is gone is no longer shown.
    personal: [],
  }),

  /** Where a student's grade came from, unless a person graded the answer from scratch. */
  ai_grading_decisions: table({
    columns: {
      id: text,
      course_id: text,
      task_id: text,
      answer_id: text,
      student_id: text,
      edition: text,
      source: text.as<GradeSource>(),
      model: text.orNull,
      /** The `gradeKey` of what was proposed. */
      proposed: text,
    },
    key: ["id"],
    indexes: {
      ai_grading_decisions_by_task: ["task_id", "answer_id"],
      ai_grading_decisions_by_course: ["course_id"],
      ai_grading_decisions_by_student: ["student_id", "answer_id"],
    },
    personal: ["student_id", "proposed"],
    person: {
      theirs: ["student_id"],
      shown: "Work that was graded with AI",
      // The grade may not be released, and graders know anonymous work by its id.
      leaveOut: ["proposed", "edition", "answer_id"],
      inView: true,
    },
  }),
});

export type AiGradingTables = RowsOf<typeof aiGradingTables>;
export type ProposalTasksTable = AiGradingTables["ai_grading_tasks"];
export type ProposalCopiesTable = AiGradingTables["ai_grading_copies"];
export type ProposalReportsTable = AiGradingTables["ai_grading_reports"];

/** Declares an operation with these tables. */
export const operation = operationFor<AiGradingTables>();
