/** Finalizing makes a record of all grades. It locks nothing: what changes later shows as a difference from the record. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { Kysely } from "kysely";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { changedBy, courseIdField, managesCourse, studentIdsOf } from "#slices/courses/api.ts";
import type { Book } from "../gradebook.ts";
import { loadBook, loadLines } from "../gradebook.ts";
import { type GradesTables, operation } from "../tables.ts";
import { overridesOf } from "./overrides.ts";
import { recordsOf } from "./records.ts";

/** The most times that a course's grades can be finalized. */
const recordsMax = 50;
const studentsPerStep = 50;

type Db = Kysely<GradesTables>;

/**
 * Records everyone's final grade. Starts over if it's interrupted, or if the rules or columns change while it runs, so that the
 * same rules apply to all students.
 */
export const recordFinalGrades = jobFor<GradesTables>()({
  name: "grades.recordFinalGrades",
  title: "Record final grades",
  inputSchema: z.object({ courseId: z.string(), recordId: z.string() }),
  async run({ input: { courseId, recordId }, read, write, progress, signal, now, services: { slices } }) {
    const isOpen = async (db: Db) =>
      (await recordsOf(db, courseId).where("id", "=", recordId).executeTakeFirst())?.student_count === null;
    const inRecord = (work: (tx: Db) => Promise<unknown>) =>
      write(async ({ tx }) => void ((await isOpen(tx)) && (await work(tx))));
    const termsOf = ({ scheme, columns }: Book) => ({ scheme, grade_columns: [...columns] });

    async function record(): Promise<void> {
      await inRecord((tx) => tx.deleteFrom("final_grades").where("record_id", "=", recordId).execute());
      const terms = termsOf(await read((db) => loadBook(db, courseId, slices)));
      const everyone = [...(await read((db) => studentIdsOf(db, courseId)))];
      for (const [at, studentIds] of [...batchesOf(everyone, studentsPerStep)].entries()) {
        const grades = await read(async (db) => {
          const book = await loadBook(db, courseId, slices);
          return isDeepStrictEqual(termsOf(book), terms)
            ? gradesToRecord(db, book, { recordId, studentIds, now })
            : null;
        });
        if (grades === null) return;
        await inRecord((tx) => tx.insertInto("final_grades").values(grades).execute());
        progress(
          (at * studentsPerStep) / everyone.length,
          `${at * studentsPerStep} of ${everyone.length} grades`,
        );
      }
      const complete = { ...terms, student_count: everyone.length };
      await inRecord((tx) =>
        tx.updateTable("final_grade_records").set(complete).where("id", "=", recordId).execute(),
      );
    }

    while (await read(isOpen)) {
      signal.throwIfAborted();
      await record();
    }
    return {};
  },
});

async function gradesToRecord(
  db: Db,
  book: Book,
  {
    recordId,
    studentIds,
    now,
  }: { readonly recordId: string; readonly studentIds: readonly string[]; readonly now: number },
) {
  const overrides = await overridesOf(db, book.courseId, studentIds);
  const lines = await loadLines(db, book, { studentIds, reader: "staff", now });
  return [...lines].map(([student_id, { cells, total }]) => ({
    record_id: recordId,
    student_id,
    course_id: book.courseId,
    percent: total.percent === null ? null : Math.round(total.percent * 100),
    letter: total.letter,
    override_reason: overrides.get(student_id)?.reason ?? "",
    calculation: { cells: [...cells], total },
  }));
}

/** The record is made in the background. `getFinalGrades` shows its progress. Earlier records are kept. */
export const finalizeGrades = operation({
  name: "grades.finalizeGrades",
  summary: "Keeps a record of every student's course grade and its calculation, for the registrar.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    leavesOutMissing: z.boolean().default(false).meta({
      description: "In a course that ignores missing work: confirms that it's left out of the final grades.",
    }),
  }),
  output: z.object({ recordId: z.string() }),
  policy: managesCourse,
  refusals: {
    names_hidden: "failed_precondition",
    too_many_records: "failed_precondition",
    missing_ignored: "failed_precondition",
  },
  async prepare({ input: { courseId, leavesOutMissing }, read, now, services: { slices } }) {
    const book = await read((db) => loadBook(db, courseId, slices));
    if (leavesOutMissing || book.scheme.missing === "zero") return { isUndecided: false };
    for (const studentIds of batchesOf(
      [...(await read((db) => studentIdsOf(db, courseId)))],
      studentsPerStep,
    )) {
      const lines = await read((db) => loadLines(db, book, { studentIds, reader: "staff", now }));
      if (lines.values().some(({ cells }) => cells.some(({ fate }) => fate === "missing_ignored")))
        return { isUndecided: true };
      await nextTurn();
    }
    return { isUndecided: false };
  },
  async handle({ input: { courseId }, facts, actor, tx, now, newId, enqueue, slices }) {
    const { scheme, columns } = await loadBook(tx, courseId, slices);
    const anonymous = columns.find(({ hidesNames, counts }) => hidesNames && counts);
    if (anonymous !== undefined)
      throw new Refusal(
        "names_hidden",
        `“${anonymous.title}” is still anonymous, so no total includes it. Release its grades, or leave it out of the total.`,
      );
    if (facts.isUndecided)
      throw new Refusal(
        "missing_ignored",
        "Some work is missing, and this course doesn't count it, so skipping work can raise a grade. Count it as 0, or confirm that it's left out.",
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
