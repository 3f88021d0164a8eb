/** A copy of an exam has its blank, its questions and its deductions. Printed copies and papers are never copied. */

import { gather } from "#kernel/contributions/point.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { activityPartFor, copiedIds } from "#slices/activities/api.ts";
import { deductionsPart } from "#slices/assignments/api.ts";
import { isPrint } from "./exam/print-copies.ts";
import { paperFiles } from "./files.ts";
import { examSubject, homeworkSubject, isHomework } from "./policy.ts";
import type { PaperExamsTables } from "./tables.ts";

const part = coursePartFor<PaperExamsTables>();
const choice = "assignments";
const subjects = [examSubject, homeworkSubject];

const exams = subjects.map((about) =>
  activityPartFor<PaperExamsTables>()({
    about,
    choice,
    table: "paper_exams",
    // Returning papers published it.
    change: (_step, copy) => ({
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
