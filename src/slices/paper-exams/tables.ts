/** The tables of the paper exams slice. Points are whole hundredths. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { PageArea } from "#engines/documents/cutting/strips.ts";
import { Affine, Box } from "#engines/documents/scans/geometry.ts";
import { BlankPage, NumberGrid } from "#engines/documents/scans/sheet.ts";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { RowsOf } from "#kernel/declare/table.ts";
import { declareTables, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { Criterion } from "#slices/grading/api.ts";
import type { PageState, UnplacedReason } from "./schema.ts";
import { CutPicture, PageNote, Reading } from "./stored-values.ts";

export const paperExamsTables = declareTables({
  /** What a paper exam or handwritten homework has beyond its activity. */
  paper_exams: table({
    columns: {
      id: text,
      course_id: text,
      /** Markdown, for the students who do homework. */
      instructions: text.withDefault(""),
      /** Empty until a blank exam was read. */
      pages: json(z.array(BlankPage)),
      /** The empty squares and circles on them, for choice questions. */
      found_boxes: json(z.array(PageArea)),
      /** On the first page. */
      name_box: json(Box).orNull,
      number_grid: json(NumberGrid).orNull,
      /** From 1. It grows when regions change, so that pages are cut again. */
      layout: integer,
      /** The highest number that a copy or paper has. */
      last_number: integer,
      /** In the input of the job that is reading a blank exam. */
      job_token: text.orNull,
      /** Why the last file couldn't be read or printed. Empty if it could. */
      failure: text,
      /** Null if students can't request a regrade. */
      regrade_request_days: integer.orNull,
    },
    assistantsMay: { change: ["last_number", "failure"] },
    key: ["id"],
    indexes: { paper_exams_by_course: ["course_id"] },
    personal: [],
  }),

  /** What gets a grade of its own. */
  paper_questions: table({
    columns: {
      id: text,
      course_id: text,
      exam_id: text,
      position: integer,
      label: text,
      /** The beginning of its words, to match it with a skill. */
      text,
      hundredths_max: integer,
      /** Where students answer. Homework has none. */
      areas: json(z.array(PageArea)),
      /** The boxes of a choice question, all on the page of its first area. */
      boxes: json(z.array(Box)),
      /** Indexes of the right boxes. Without any, the question is graded by hand. */
      correct: json(z.array(z.int())),
      /** Its rubric, which is scaled to its points. Null if it has none. */
      criteria: json(z.array(Criterion)).orNull,
    },
    key: ["id"],
    indexes: { paper_questions_by_exam: ["exam_id"], paper_questions_by_course: ["course_id"] },
    personal: [],
  }),

  /** All files. `owner_id` is that of the exam, a stack, a page or a paper. */
  paper_files: table({
    columns: {
      course_id: text,
      owner_id: text,
      name: text,
      /** Whether a student sent it. Then it doesn't count toward the course's limit. */
      is_submitted: flag,
      ...fileColumns,
    },
    assistantsMay: "do anything",
    key: ["course_id", "owner_id", "name"],
    personal: [],
  }),

  /** An uploaded file of scans or photos. The file is deleted once its pages are stored. */
  paper_stacks: table({
    columns: {
      id: text,
      course_id: text,
      exam_id: text,
      /** Only for homework. */
      paper_id: text.orNull,
      title: text,
      /** The file's SHA-256, to notice when it's uploaded again. */
      digest: text,
      /** Homework is `submitted` if its student didn't wait for the end of `reading`. If that fails, it stays so, with its file. */
      state: text.as<"reading" | "submitted" | "sorting" | "done">(),
      /** 0 until the file was opened. */
      page_count: integer,
      pages_read: integer,
      /** Why the rest of it couldn't be read. Empty if it could. */
      failure: text,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { paper_stacks_by_exam: ["exam_id", "paper_id"], paper_stacks_by_course: ["course_id"] },
    personal: [],
    // A student submits pages, never the uploads that they came from.
    person: { inView: { once: "paper_id is null" } },
  }),

  /** One side of a sheet, as it was scanned. */
  paper_pages: table({
    columns: {
      id: text,
      course_id: text,
      exam_id: text,
      stack_id: text,
      /** From 0: in its stack, or in submitted homework. */
      position: integer,
      state: text.as<PageState>(),
      reason: text.as<UnplacedReason>().orNull,
      /** Also for a page that is only suggested for it, doubled, blank or discarded. */
      paper_id: text.orNull,
      /** The page of the exam, from 1. 0 for an extra page. For an unplaced one, it's a suggestion. */
      number: integer,
      /** The number of the paper that its codes name, or that is suggested for it. */
      paper_number: integer.orNull,
      /** The pages of the exam that it looks like, or the one that its codes name. */
      candidates: json(z.array(z.int())),
      /** Whether it's a page of a printed copy. */
      has_codes: flag,
      /** From the blank exam's page to the scan's pixels, if it's one of the candidates. */
      map: json(Affine).orNull,
      turns: integer,
      /** The questions that an extra page answers. */
      question_ids: textList,
      /** The exam's `layout` when it was cut. 0 if it hasn't been cut where it is now. */
      cut_for: integer,
      pictures: json(z.array(CutPicture)),
      readings: json(z.array(Reading)),
      /** What is filled in on the grid. Empty if that isn't clear. */
      grid_digits: text,
      version: integer,
    },
    assistantsMay: { change: "all" },
    key: ["id"],
    indexes: {
      paper_pages_by_exam: ["exam_id", "state"],
      paper_pages_by_stack: ["stack_id", "position"],
      paper_pages_by_paper: ["paper_id"],
      paper_pages_by_course: ["course_id"],
    },
    personal: [],
    // Homework is unsorted until it's submitted.
    person: { inView: { once: "state <> 'unsorted'" } },
  }),

  /** One student's exam or homework. `papers/settle.ts` keeps the columns that follow from its pages and answers. */
  papers: table({
    columns: {
      id: text,
      course_id: text,
      exam_id: text,
      /** From 1. Graders see this instead of a name. */
      number: integer,
      /** Null until a person has matched it. */
      student_id: text.orNull,
      printed_for: text.orNull,
      /**
       * A second id that is shown next to a student's name instead of the paper's real id, while names are hidden from graders.
       * Without one, the real id is shown.
       */
      matching_id: text.orNull,
      /** Whether a person has said that its missing pages won't turn up. */
      accepts_gaps: flag,
      /** Only for homework. */
      submitted_at: integer.orNull,
      page_count: integer,
      missing_pages: json(z.array(z.int())),
      /** Whether it can be graded. */
      is_ready: flag,
      /** Null until all its answers are graded. */
      hundredths: integer.orNull,
      /** Null again after its student or its pages have changed. */
      returned_at: integer.orNull,
    },
    assistantsMay: { change: "all" },
    key: ["id"],
    unique: { papers_by_number: ["exam_id", "number"] },
    indexes: {
      papers_by_student: ["student_id", "exam_id"],
      papers_by_printed_for: ["printed_for"],
      papers_by_matching_id: ["matching_id"],
      papers_by_course: ["course_id"],
    },
    personal: ["student_id", "printed_for", "hundredths"],
    person: { theirs: ["student_id", "printed_for"], shown: { by: "papers" }, inView: true },
  }),

  /** A paper's answer to one question. */
  paper_answers: table({
    columns: {
      id: text,
      course_id: text,
      exam_id: text,
      question_id: text,
      paper_id: text,
      /** The answer's points: a copy of its score in the grading slice, or else what its choice boxes earn. Null until it's graded. */
      hundredths: integer.orNull,
      /** The question's points at that time. */
      hundredths_max: integer,
      notes: json(z.array(PageNote)),
      version: integer,
    },
    assistantsMay: { change: "all" },
    key: ["id"],
    unique: { paper_answers_by_paper: ["paper_id", "question_id"] },
    indexes: {
      paper_answers_by_question: ["question_id"],
      paper_answers_by_exam: ["exam_id"],
      paper_answers_by_course: ["course_id"],
    },
    personal: ["hundredths", "notes"],
    person: { inView: true },
  }),
});

export type PaperExamsTables = RowsOf<typeof paperExamsTables>;
export type Db = Kysely<PaperExamsTables>;
export type ExamRow = PaperExamsTables["paper_exams"] & ActivityRow;
export type QuestionRow = PaperExamsTables["paper_questions"];
export type FileRow = PaperExamsTables["paper_files"];
export type StackRow = PaperExamsTables["paper_stacks"];
export type PageRow = PaperExamsTables["paper_pages"];
export type PaperRow = PaperExamsTables["papers"];
export type AnswerRow = PaperExamsTables["paper_answers"];
/** What a command and a step of a job both have. */
export type Writing = Step<PaperExamsTables>;

/** Declares an operation with these tables. */
export const operation = operationFor<PaperExamsTables>();
/** Declares a job with these tables. */
export const job = jobFor<PaperExamsTables>();
