/** A copy of an exam has its blank, its questions, and their rubrics and deductions. Printed copies and papers are never copied. */

import { z } from "zod";
import { BlankPage, NumberGrid } from "#engines/documents/scans/sheet.ts";
import { gather } from "#kernel/contributions/point.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor, copiedIds } from "#slices/activities/api.ts";
import { deductionsPart } from "#slices/grading/api.ts";
import { adaptExam, adaptQuestion } from "./exam/portable-layout.ts";
import { isPrint } from "./exam/print-copies.ts";
import { portableCriteria } from "./exam/question-rubric.ts";
import { GivenArea, GivenBox } from "./exam/save-questions.ts";
import { paperFiles } from "./files.ts";
import { examSubject, homeworkSubject, isHomework } from "./policy.ts";
import {
  areasMax,
  blankBytesMax,
  blankPagesMax,
  boxesMax,
  instructionsField,
  questionsMax,
} from "./schema.ts";
import type { PaperExamsTables } from "./tables.ts";
import { paperExamsTables } from "./tables.ts";

const part = coursePartFor<PaperExamsTables>();
const choice = "assignments";
const subjects = [examSubject, homeworkSubject];
const owners = subjects.map(({ kind }) => kind);

const side = z.number().min(1).max(1_300);
const offset = z.number().min(-1_300).max(1_300);
const Page = BlankPage.extend({
  width: side,
  height: side,
  scale: z.number().min(0.1).max(1),
  x: offset,
  y: offset,
});

const examColumns = rowSchema(paperExamsTables.paper_exams, {
  instructions: instructionsField,
  pages: z.array(Page).max(blankPagesMax),
  name_box: GivenBox.nullable(),
  number_grid: NumberGrid.extend({ box: GivenBox }).nullable(),
  last_number: reset(0),
  job_token: reset(null),
  failure: reset(""),
});

const exams = subjects.map((about) =>
  activityPartFor<PaperExamsTables>()({
    about,
    choice,
    table: "paper_exams",
    portable: { columns: examColumns, max: 1_000, adapt: adaptExam },
    // The copy of a paper exam is always a draft, because the original may only have been published by releasing its grades.
    change: (_step, copy) => ({
      hides_names: about === examSubject,
      last_number: 0,
      job_token: null,
      failure: "",
      published: copy.published && isHomework(copy),
    }),
  }),
);

const questions = part({
  choice,
  rowsEach: 1,
  withActivity: "always",
  read: async (source) =>
    source.db
      .selectFrom("paper_questions")
      .selectAll()
      .where("exam_id", "in", await copiedIds(source))
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  portable: {
    name: "paper_questions",
    schema: rowSchema(paperExamsTables.paper_questions, {
      hundredths_max: z.int().min(0).max(100_000),
      areas: z.array(GivenArea).max(areasMax),
      boxes: z.array(GivenBox).max(boxesMax),
      correct: z.array(z.int().min(0)).max(boxesMax),
      criteria: portableCriteria,
    }).refine(
      ({ correct, boxes }) => correct.every((index) => index < boxes.length),
      "A question has no such box.",
    ),
    max: questionsMax,
    owners,
    ownerOf: (row) => row.exam_id,
    nameOf: (row) => row.label,
    adapt: adaptQuestion,
  },
  async write({ tx, courseId, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("paper_questions")
        .values({ ...row, id: newIdOf(row.id), course_id: courseId, exam_id: newIdOf(row.exam_id) })
        .execute();
  },
});

const blanks = part({
  choice,
  rowsEach: 3,
  withActivity: "always",
  async read(source) {
    const rows = await paperFiles.list(source.db, {
      course_id: source.courseId,
      owner_id: await copiedIds(source),
    });
    return rows.filter((row) => !isPrint(row) && row.name !== "upload");
  },
  idOf: () => null,
  portable: {
    name: "paper_files",
    schema: rowSchema(paperExamsTables.paper_files, {
      name: z.string().regex(/^(blank|page-\d{1,2})$/),
      is_submitted: reset(false),
      bytes: z.int().max(blankBytesMax),
    }),
    max: 1 + blankPagesMax,
    owners,
    ownerOf: (row) => row.owner_id,
    nameOf: (row) => row.name,
  },
  async write(step, rows) {
    for (const row of rows)
      await paperFiles.insert(step, {
        ...row,
        course_id: step.courseId,
        owner_id: step.newIdOf(row.owner_id),
      });
  },
});

export const paperExamsLife = courseLifeFor<PaperExamsTables>()({
  parts: [...exams, questions, blanks, ...subjects.map(({ kind }) => deductionsPart({ kind, choice }))],
  purge: async (step, courseId) => (await paperFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const sizes = await gather(courseIds, async (course_id) => {
      const sum = (is_submitted: boolean) => paperFiles.sumBytes(db, { course_id, is_submitted });
      return [[course_id, { taught: await sum(false), submitted: await sum(true) }] as const];
    });
    return new Map(sizes);
  },
});
