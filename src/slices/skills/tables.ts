/** The tables of the skills slice. Evidence isn't among them: it stays with the slices that own it. */

import { z } from "zod";
import { flag, integer, json, text, textList, versioned } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import {
  AnswerCounts,
  DayOfActivity,
  EditableField,
  SkillOutline,
  SkillSource,
  StoredSkill,
} from "./stored-values.ts";

export const skillsTables = declareTables({
  /** Something that a course teaches. */
  skills: table({
    columns: {
      id: text,
      course_id: text,
      /** The module, material or heading that it was derived from. Empty if an instructor added it. */
      origin: text,
      /** Empty for the general contents. */
      module_id: text,
      /** Ascending within the module. */
      position: integer,
      title: text,
      sources: json(z.array(SkillSource).readonly()),
      /** The ids of the skills that come first. */
      prerequisites: textList,
      /** The `EditableField`s that an instructor has set. Deriving leaves them alone. */
      edited: json(z.array(EditableField)),
      /** The row stays, so that the skill isn't derived again. */
      removed_at: integer.orNull,
      ...versioned,
      /** For a removed skill, the one that has taken over its sections and answers. */
      merged_into: text.orNull,
      /** Null if an instructor added the skill. */
      outline: json(SkillOutline).orNull,
    },
    key: ["id"],
    indexes: { skills_by_course: ["course_id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** The skill that a question or a criterion of a rubric tests. */
  skill_matches: table({
    columns: {
      course_id: text,
      task_id: text,
      kind: text.as<"question" | "criterion">(),
      /** Null if it fits none. */
      skill_id: text.orNull,
      /** Whether an instructor chose it. */
      is_manual: flag,
      /** A hash of the task and the skills that it was compared with, so that it's only matched again if they change. */
      fingerprint: text,
    },
    assistantsMay: "do anything",
    key: ["course_id", "task_id"],
    personal: [],
  }),

  /** A material that is about how the course is run, or that an instructor has decided on. All others teach. */
  material_roles: table({
    columns: {
      course_id: text,
      material_id: text,
      is_organizational: flag,
      /** Whether an instructor has decided. Deriving then leaves it alone. */
      is_manual: flag,
    },
    key: ["course_id", "material_id"],
    personal: [],
  }),

  /** A course whose skills have been derived. */
  skill_courses: table({
    columns: {
      course_id: text,
      /** The class's `AnswerCounts` at the last recomputation, by the skill's id. */
      counts: json(z.record(z.string(), AnswerCounts)),
      /** The `guideVersion` that its skills were derived with. */
      guide_version: integer.withDefault(0),
    },
    key: ["course_id"],
    personal: [],
  }),

  /** A stored result of the fold, for pages about the whole class. A student's own pages never read it. */
  student_mastery: table({
    columns: {
      course_id: text,
      person_id: text,
      /** See `mastery/stored-mastery.ts`. */
      skills: json(z.record(z.string(), StoredSkill)),
      days: json(z.array(DayOfActivity)),
      calculated_at: integer,
    },
    key: ["course_id", "person_id"],
    indexes: { student_mastery_by_person: ["person_id"] },
    personal: ["person_id", "skills", "days"],
    person: { theirs: ["person_id"], shown: { by: "student-mastery" }, whenMerged: "ended", inView: true },
  }),

  /** What is out of date, and when to update it. */
  skill_updates: table({
    columns: {
      course_id: text,
      /**
       * What to update: the course's skills, or the mastery of one student, of the class, or of all classes. For `school`, the
       * course id is empty.
       */
      kind: text.as<"skills" | "student" | "class" | "school">(),
      /** Empty unless it's for a student. */
      person_id: text,
      due_at: integer,
      /** Increases with each request, so that one made during an update isn't lost. */
      requests: integer,
    },
    assistantsMay: "do anything",
    key: ["course_id", "kind", "person_id"],
    indexes: { skill_updates_by_time: ["due_at"] },
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      shown: { never: "It only says that a calculation is waiting." },
      whenMerged: "ended",
      inView: true,
    },
  }),
});

export type SkillsTables = RowsOf<typeof skillsTables>;
export type SkillsTable = SkillsTables["skills"];
export type SkillMatchesTable = SkillsTables["skill_matches"];
export type StudentMasteryTable = SkillsTables["student_mastery"];
export type SkillUpdatesTable = SkillsTables["skill_updates"];

/** Declares an operation with these tables. */
export const operation = operationFor<SkillsTables>();
/** Declares a job with these tables. */
export const job = jobFor<SkillsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<SkillsTables>();
