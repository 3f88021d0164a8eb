/** Finalizing makes a record of all grades. It locks nothing: what changes later shows as a difference from the record. */

import { setImmediate } from "node:timers/promises";
import type { Kysely } from "kysely";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { changedBy, courseIdField, managesCourse, studentIdsOf } from "#slices/courses/api.ts";
import type { Book } from "../gradebook.ts";
import { loadBook, loadLines } from "../gradebook.ts";
import { type GradesTables, operation } from "../tables.ts";
import { overridesOf } from "./overrides.ts";
import { recordsOf } from "./records.ts";

/** In one course. */
const recordsMax = 50;
const studentsPerStep = 50;

/** Reads the whole class on one snapshot, so that the record is the gradebook as it was at one moment. It starts over if it's interrupted. */
export const recordFinalGrades = jobFor<GradesTables>()({
  name: "grades.recordFinalGrades",
  title: "Record final grades",
  inputSchema: z.object({ courseId: z.string(), recordId: z.string() }),
  async run({ input: { courseId, recordId }, read, write, progress, now, services }) {
    const isOpen = async (db: Kysely<GradesTables>) =>
      (await recordsOf(db, courseId).where("id", "=", recordId).executeTakeFirst())?.student_count === null;
    const found = await read(async (db) =>
      (await isOpen(db)) ? readClass(db, await loadBook(db, courseId, services.slices), now) : null,
    );
    if (found === null) return {};
    const { book, grades } = found;
    const inRecord = (work: (tx: Kysely<GradesTables>) => Promise<unknown>) =>
      write(async ({ tx }) => void ((await isOpen(tx)) && (await work(tx))));
    await inRecord((tx) => tx.deleteFrom("final_grades").where("record_id", "=", recordId).execute());
    for (const [at, some] of [...batchesOf(grades, studentsPerStep)].entries()) {
      await inRecord((tx) =>
        tx
          .insertInto("final_grades")
          .values(some.map((grade) => ({ ...grade, record_id: recordId })))
          .execute(),
      );
      progress((at * studentsPerStep) / grades.length, `${at * studentsPerStep} of ${grades.length} grades`);
    }
    const complete = { scheme: book.scheme, grade_columns: [...book.columns], student_count: grades.length };
    await inRecord((tx) =>
      tx.updateTable("final_grade_records").set(complete).where("id", "=", recordId).execute(),
    );
    return {};
  },
});

async function readClass(db: Kysely<GradesTables>, book: Book, now: number) {
  const { courseId } = book;
  const everyone = [...(await studentIdsOf(db, courseId))];
  const overrides = await overridesOf(db, courseId, everyone);
  const grades = await gather([...batchesOf(everyone, studentsPerStep)], async (studentIds) => {
    // Lets the node answer others between two parts of a large class.
    await setImmediate();
    const lines = await loadLines(db, book, { studentIds, reader: "staff", now });
    return [...lines].map(([student_id, { cells, total }]) => ({
      student_id,
      course_id: courseId,
      percent: total.percent === null ? null : Math.round(total.percent * 100),
      letter: total.letter,
      override_reason: overrides.get(student_id)?.reason ?? "",
      calculation: { cells: [...cells], total },
    }));
  });
  return { book, grades };
}

/** The record is made in the background. `getFinalGrades` shows its progress. Earlier records are kept. */
export const finalizeGrades = operation({
  name: "grades.finalizeGrades",
  summary: "Keeps a record of every student's course grade and its calculation, for the registrar.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ recordId: z.string() }),
  policy: managesCourse,
  refusals: { names_hidden: "failed_precondition", too_many_records: "failed_precondition" },
  async handle({ input: { courseId }, actor, tx, now, newId, enqueue, slices }) {
    const { scheme, columns } = await loadBook(tx, courseId, slices);
    const anonymous = columns.find(({ hidesNames, counts }) => hidesNames && counts);
    if (anonymous !== undefined)
      throw new Refusal(
        "names_hidden",
        `“${anonymous.title}” is still anonymous, so no total includes it. Release its grades, or leave it out of the total.`,
      );
    if ((await recordsOf(tx, courseId).execute()).length >= recordsMax)
      throw new Refusal(
        "too_many_records",
        `You can finalize the grades of a course at most ${recordsMax} times.`,
      );
    const recordId = newId();
    await tx
      .insertInto("final_grade_records")
      .values({
        id: recordId,
        course_id: courseId,
        scheme,
        grade_columns: [],
        student_count: null,
        made_by: changedBy(actor),
        made_at: now,
      })
      .execute();
    await enqueue(recordFinalGrades, { courseId, recordId }, { courseId });
    return { recordId };
  },
});
