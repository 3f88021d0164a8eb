/** The tables of the skills slice. Evidence isn't among them: it stays with the slices that own it. */
import type { Generated } from "kysely";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Versioned } from "#slices/courses/api.ts";

/** Something that a course teaches. */
export interface SkillsTable extends Versioned {
  id: string;
  course_id: string;
  /** The module, material or heading that it was derived from. Empty if an instructor added it. */
  origin: string;
  /** Empty for the general contents. */
  module_id: string;
  /** Ascending within the module. */
  position: number;
  title: string;
  /** JSON: a list of `SkillSource`. */
  sources: string;
  /** JSON: the ids of the skills that come first. */
  prerequisites: string;
  /** JSON: the `EditableField`s that an instructor has set. Deriving leaves them alone. */
  edited: string;
  /** The row stays, so that the skill isn't derived again. */
  removed_at: number | null;
  /** For a removed skill, the one that has taken over its sections and answers. Missing during an upgrade. */
  merged_into?: string | null | undefined;
  /** JSON: a `SkillOutline`. Null if an instructor added the skill. Missing during an upgrade. */
  outline?: string | null | undefined;
}

/** The skill that a question or a criterion of a rubric tests. */
export interface SkillMatchesTable {
  course_id: string;
  task_id: string;
  kind: "question" | "criterion";
  /** Null if it fits none. */
  skill_id: string | null;
  /** Whether an instructor chose it. */
  is_manual: 0 | 1;
  /** A hash of the task and the skills that it was compared with, so that it's only matched again if they change. */
  fingerprint: string;
}

/** A course whose skills have been derived. */
export interface SkillCoursesTable {
  course_id: string;
  /** JSON: the class's `AnswerCounts` at the last recomputation, by the skill's id. */
  counts: string;
  /** The `guideVersion` that its skills were derived with. */
  guide_version: Generated<number>;
}

/** A stored result of the fold, for pages about the whole class. A student's own pages never read it. */
export interface StudentMasteryTable {
  course_id: string;
  person_id: string;
  /** JSON: see `mastery/stored-mastery.ts`. */
  skills: string;
  days: string;
  calculated_at: number;
}

/** What is out of date, and when to update it. */
export interface SkillUpdatesTable {
  course_id: string;
  /** The course's skills, or the mastery of one student, of the class, or of all classes. That has an empty course. */
  kind: "skills" | "student" | "class" | "school";
  /** Empty unless it's for a student. */
  person_id: string;
  due_at: number;
  /** Increases with each request, so that one made during an update isn't lost. */
  requests: number;
}

export interface SkillsTables {
  skills: SkillsTable;
  skill_matches: SkillMatchesTable;
  skill_courses: SkillCoursesTable;
  student_mastery: StudentMasteryTable;
  skill_updates: SkillUpdatesTable;
  /** From before the consent slice. Nothing adds to it anymore. */
  personalization_opt_outs: { person_id: string; since_at: number };
}

/** All tables, with the columns that contain personal data. */
export const skillsTables: Readonly<Record<keyof SkillsTables, TableFacts>> = {
  skills: { personal: ["updated_by"] },
  skill_matches: { personal: [] },
  skill_courses: { personal: [] },
  student_mastery: { personal: ["person_id", "skills", "days"] },
  skill_updates: { personal: ["person_id"] },
  personalization_opt_outs: { personal: ["person_id"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<SkillsTables>();
/** Declares a job with these tables. */
export const job = jobFor<SkillsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<SkillsTables>();
