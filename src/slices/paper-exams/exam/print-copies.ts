/** Numbered copies with codes on every page. */

import { z } from "zod";
import { printCopies } from "#engines/documents/scans/scans.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { safeName } from "#kernel/files/archive-names.ts";
import { hasStopped, jobAbout } from "#kernel/jobs/progress.ts";
import { assignedStudents, requireStorage, studentsByName } from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import type { StoredFile } from "../files.ts";
import { failureOf, fileNamed, holdFiles, ofOwner, paperFiles, sourceOf, storeFile } from "../files.ts";
import { newPaper, papersRefusals, requireRoomForPapers } from "../papers/papers.ts";
import { isStaffOfExam } from "../policy.ts";
import { copiesPerPrintMax, examIdField } from "../schema.ts";
import type { Db, ExamRow, FileRow } from "../tables.ts";
import { job, operation } from "../tables.ts";
import { codeOf, examById, notReadyRefusals, requireBlank, setExam } from "./exams.ts";

const Order = z.object({
  courseId: z.string(),
  examId: z.string(),
  first: z.int(),
  last: z.int(),
  isDoubleSided: z.boolean(),
});
type Order = z.output<typeof Order>;

/** The files of an exam that are printed copies. Some have students' names. */
export const isPrint = ({ name }: Pick<FileRow, "name">) => name.startsWith("copies-");

/** Whether this file has the copy with this number. */
export function hasCopy(file: Pick<FileRow, "name">, number: number): boolean {
  const [, first = 0, last = 0] = file.name.split("-").map(Number);
  return isPrint(file) && number >= first && number <= last;
}

export const printJob = job<Order, StoredFile | { failure: string }>({
  name: "paper-exams.printCopies",
  title: "Make the copies of an exam",
  where: "anyNode",
  lane: lanes.documents,
  attemptsMax: 3,
  inputSchema: Order,
  async run(run) {
    const { examId, first, last, isDoubleSided } = run.input;
    const found = await run.read(async (db) => {
      const exam = await examById(db, examId);
      const blank = exam && (await fileNamed(db, exam, "blank"));
      const named = await db
        .selectFrom("papers")
        .select(["number", "printed_for"])
        .where("exam_id", "=", examId)
        .where("number", ">=", first)
        .execute();
      const nameOf = await namesForStaff(
        db,
        named.flatMap((paper) => paper.printed_for ?? []),
      );
      return (
        exam &&
        blank && {
          exam,
          blank,
          names: new Map(named.map((paper) => [paper.number, nameOf(paper.printed_for ?? "")])),
        }
      );
    });
    if (found === undefined) return { failure: "" };
    const { exam, blank, names } = found;
    const copies = Array.from({ length: last - first + 1 }, (_, at) => ({
      number: first + at,
      name: names.get(first + at) ?? "",
    }));
    // They are handed out by name. Those without one come last.
    copies.sort(
      (one, other) => Number(!one.name) - Number(!other.name) || one.name.localeCompare(other.name),
    );
    const order = { exam: codeOf(exam), pages: exam.pages, grid: exam.number_grid, copies, isDoubleSided };
    const pdf = await printCopies(await sourceOf(run, blank), order).catch(failureOf);
    if ("failure" in pdf) return pdf;
    return storeFile(
      run.services,
      `copies-${first}-${last}`,
      `${safeName(exam.title)} ${first}-${last}.pdf`,
      pdf,
    );
  },
  async finish(step) {
    const { tx, input, result } = step;
    const exam = await examById(tx, input.examId);
    if (exam === undefined) return;
    await setExam(tx, exam.id, { failure: "failure" in result ? result.failure : "" });
    if (!("failure" in result)) await holdFiles(step, exam, [result]);
  },
});

/** The students who come next by name, and have no copy in a file that can still be downloaded. */
async function nextStudents(tx: Db, exam: ExamRow): Promise<string[]> {
  const files = await paperFiles.list(tx, ofOwner(exam));
  const papers = await tx
    .selectFrom("papers")
    .select(["number", "printed_for"])
    .where("exam_id", "=", exam.id)
    .execute();
  const printed = papers.filter(({ number }) => files.some((file) => hasCopy(file, number)));
  const among = (await assignedStudents(tx, exam.course_id, exam.id)).difference(
    new Set(printed.map((paper) => paper.printed_for)),
  );
  const { items } = await studentsByName(tx, exam.course_id, { among, limit: copiesPerPrintMax });
  return items.map(({ personId }) => personId);
}

/** Numbers are never used twice, so copies from several calls can be mixed. */
export const makeCopies = operation({
  name: "paper-exams.printPaperCopies",
  summary: "Starts to make a PDF of numbered copies to print, each with its own codes.",
  kind: "command",
  input: z.strictObject({
    examId: examIdField,
    withNames: z
      .boolean()
      .default(false)
      .meta({
        description: `First makes a copy for each student who has none, for up to ${copiesPerPrintMax}.`,
      }),
    count: z
      .int()
      .min(0)
      .max(copiesPerPrintMax)
      .default(0)
      .meta({ description: "How many copies without a name." }),
    isDoubleSided: z.boolean().default(false).meta({ description: "Makes each copy begin on a new sheet." }),
  }),
  output: z.object({ first: z.int(), last: z.int() }),
  policy: isStaffOfExam,
  refusals: { ...notReadyRefusals, ...papersRefusals, course_storage_full: "too_large" },
  async handle(context) {
    const {
      input,
      tx,
      enqueue,
      found: { row: exam },
    } = context;
    requireBlank(exam);
    if (!hasStopped(await jobAbout(tx, [printJob], exam.id)))
      throw new Refusal("exam_not_ready", "Other copies are still being made. Try again in a moment.");
    await requireStorage(context, exam.course_id, 1);
    const studentIds = input.withNames ? await nextStudents(tx, exam) : [];
    const count = studentIds.length + input.count;
    if (count === 0)
      throw invalidField(
        "count",
        "There is no one left to print a named copy for. Enter a number of copies.",
      );
    const [first, last] = [exam.last_number + 1, exam.last_number + count];
    requireRoomForPapers(last);
    // Numbers in the order of names would tell graders whose paper it is. Ids are random.
    const rows = studentIds
      .map((printed_for) => ({ ...newPaper(context, exam, first), printed_for }))
      .sort((one, other) => one.id.localeCompare(other.id))
      .map((paper, at) => ({ ...paper, number: first + at }));
    if (rows.length > 0) await tx.insertInto("papers").values(rows).execute();
    await setExam(tx, exam.id, { last_number: last, failure: "" });
    await enqueue(printJob, {
      courseId: exam.course_id,
      examId: exam.id,
      first,
      last,
      isDoubleSided: input.isDoubleSided,
    });
    return { first, last };
  },
});
