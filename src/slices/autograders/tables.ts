/** The tables of the autograders slice. Points are whole hundredths. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { RunnerStatus, SandboxLimit } from "#engines/sandbox/port.ts";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { Step } from "#kernel/declare/step.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { ProgramTests, Results, type TestFailure } from "./stored-values.ts";

export const autogradersTables = declareTables({
  /** The tests of one assignment. */
  autograders: table({
    columns: {
      assignment_id: text,
      course_id: text,
      /** Increases with each change. */
      version: integer,
      /** Increases with each change that can affect results. */
      edition: integer,
      /** Null for an uploaded autograder. */
      program: json(ProgramTests).orNull,
      /** For each test from the form, or for a whole run of an autograder. */
      seconds: integer,
      mebibytes: integer,
      /** For how many attempts in 24 hours a student sees results. Null for all. */
      runs_per_day: integer.orNull,
    },
    key: ["assignment_id"],
    indexes: { autograders_by_course: ["course_id"] },
    personal: [],
  }),

  /** The autograder's ZIP, the instructor's own solution, and the data files for tests from the form. Only staff can read them. */
  autograder_files: table({
    columns: {
      assignment_id: text,
      /** For a data file, `data:` followed by its file name. */
      name: text.as<"autograder" | "solution" | `data:${string}`>(),
      course_id: text,
      ...fileColumns,
    },
    // Teaching assistants may try a solution. Uploading a new autograder also changes `edition` in `autograders`, which is guarded there.
    assistantsMay: "do anything",
    key: ["assignment_id", "name"],
    indexes: { autograder_files_by_course: ["course_id"] },
    personal: [],
  }),

  /** The latest run of one attempt. The instructor's trial is attempt 0, with the assignment's id as `submission_id`. */
  test_runs: table({
    columns: {
      submission_id: text,
      attempt: integer,
      course_id: text,
      assignment_id: text,
      /** `held` behind another attempt of the same submission, or `stalled` until a runner is ready and the autograder is built. */
      state: text.as<"held" | "waiting" | "stalled" | "running" | "done">(),
      /** Reruns have a line of their own. */
      is_rerun: flag,
      /** Ids are ordered by time, so it gives the place in line. A job with another ticket changes nothing. */
      ticket: text,
      /** How often the runner has failed during it. */
      interruptions: integer,
      /** Over the daily limit: the student sees the results with their grade. */
      is_withheld: flag,
      /** The edition of the tests that gave the results. */
      edition: integer.orNull,
      score_hundredths: integer.orNull,
      /** How much of the score is extra credit. Null if none is. */
      extra_hundredths: integer.orNull,
      /** The file that someone chose to run, in case that is unclear. */
      main_file: text.orNull,
      failure: text.as<TestFailure>().orNull,
      /** Null before the first run ends, and for old attempts. */
      results: json(Results).orNull,
    },
    assistantsMay: "do anything",
    key: ["submission_id", "attempt"],
    indexes: {
      test_runs_by_course: ["course_id"],
      test_runs_in_line: ["assignment_id", "state", "is_rerun", "ticket"],
      test_runs_stalled: { columns: ["ticket"], where: "state = 'stalled'" },
    },
    personal: ["score_hundredths", "extra_hundredths", "main_file", "results"],
    person: { inView: true },
  }),

  /** One row: what the runner last said about itself. Pages read it here, because their node may have no runner. */
  runner_state: table({
    columns: {
      id: integer,
      status: json(RunnerStatus).orNull,
      /** The limits that an admin has agreed to do without. */
      accepted: json(z.array(SandboxLimit)),
      /** When the next check is due, if one is planned. */
      check_at: integer.orNull,
    },
    key: ["id"],
    personal: [],
  }),
});

export type AutogradersTables = RowsOf<typeof autogradersTables>;
export type Db = Kysely<AutogradersTables>;
export type Writing = Step<AutogradersTables>;
export type AutograderRow = AutogradersTables["autograders"];
export type FileRow = AutogradersTables["autograder_files"];
export type RunRow = AutogradersTables["test_runs"];

/** Declares an operation with these tables. */
export const operation = operationFor<AutogradersTables>();
/** Declares a job with these tables. */
export const job = jobFor<AutogradersTables>();
