/** The tables of the ai-grading slice. Grades are not here: they belong to assignments and quizzes. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { GradeSource, StepName, StepProblem } from "./schema.ts";

/** An assignment or a quiz question that is graded with AI. The version is that of the notes. */
export interface ProposalTasksTable extends Versioned {
  id: string;
  course_id: string;
  work_id: string;
  part_id: string;
  /** For notifications. */
  title: string;
  notes: string;
  reference: string;
  /** The latest step. Null if there are no copies. */
  step: StepName | null;
  started_at: number | null;
  job_id: string | null;
  /** Why the latest step ended early. */
  problem: StepProblem | null;
  /** JSON: `Sorting`. */
  sorting: string;
  /** JSON: the latest trials, newest first. */
  trials: string;
}

/** The text of one edition of an answer as models get it, and the latest proposal for it. */
export interface ProposalCopiesTable {
  id: string;
  course_id: string;
  task_id: string;
  answer_id: string;
  /** For group work, one of the members. */
  student_id: string;
  edition: string;
  /** JSON: what makes it a case for a person before any model has seen it. */
  concerns: string;
  /** JSON: `StoredProposal`. */
  proposal: string | null;
  /** JSON: the evidence and the reason for each criterion. */
  reasons: string | null;
  /** JSON: unreadable pages, hidden text and suspected instructions. */
  suspected: string;
  text: string;
}

/** The latest recurring mistakes or similar pairs of a task. */
export interface ProposalReportsTable {
  id: string;
  course_id: string;
  task_id: string;
  kind: "mistakes" | "similarity";
  made_at: number;
  /** JSON, with quotes from many students. */
  content: string;
}

/** Where a student's grade came from, if a person didn't start from nothing. */
export interface ProposalDecisionsTable {
  id: string;
  course_id: string;
  task_id: string;
  answer_id: string;
  student_id: string;
  edition: string;
  source: GradeSource;
  model: string | null;
  /** The `gradeKey` of what was proposed. */
  proposed: string;
}

export interface AiGradingTables {
  ai_grading_tasks: ProposalTasksTable;
  ai_grading_copies: ProposalCopiesTable;
  ai_grading_reports: ProposalReportsTable;
  ai_grading_decisions: ProposalDecisionsTable;
}

/** All tables, with the columns that contain personal data. */
export const aiGradingTables: Readonly<Record<keyof AiGradingTables, TableFacts>> = {
  ai_grading_tasks: { personal: ["updated_by"] },
  ai_grading_copies: { personal: ["student_id", "concerns", "proposal", "reasons", "suspected", "text"] },
  // A report is deleted with any copy that it was made from.
  ai_grading_reports: { personal: [] },
  ai_grading_decisions: { personal: ["student_id", "proposed"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<AiGradingTables>();
