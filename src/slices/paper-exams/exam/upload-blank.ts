/** Takes the blank exam, and proposes its questions. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { readStrips } from "#engines/documents/cutting/cut.ts";
import type { MeasuredPage } from "#engines/documents/scans/scans.ts";
import { measureBlank } from "#engines/documents/scans/scans.ts";
import { placePages } from "#engines/documents/scans/sheet.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { fileRefusals, pagesOf, requireKind } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { translatable } from "#shared/languages.ts";
import { rememberTaskFiles, setActivity, setMaximum } from "#slices/activities/api.ts";
import { requireStorage } from "#slices/courses/api.ts";
import type { StoredFile } from "../files.ts";
import { failureOf, holdFiles, ofOwner, paperFiles, sourceOf, storeFile } from "../files.ts";
import { isHomework, isStaffOfExam } from "../policy.ts";
import { blankBytesMax, blankPagesMax, examIdField } from "../schema.ts";
import type { ExamRow, Writing } from "../tables.ts";
import { job, operation } from "../tables.ts";
import { examById, hasScans, questionsOf, setExam } from "./exams.ts";
import type { Proposed } from "./propose.ts";
import { proposeNameBox, proposeQuestions } from "./propose.ts";

const Order = z.object({
  courseId: z.string(),
  examId: z.string(),
  token: z.string(),
  source: z.object({ file_name: z.string(), media_type: z.string(), bytes: z.int(), sha256: z.string() }),
});
type Order = z.output<typeof Order>;

type Read = Pick<ExamRow, "pages" | "found_boxes" | "name_box"> & {
  questions: Proposed[];
  pictures: StoredFile[];
};

const foundBoxesMax = 1_200;

/** The name of a blank page's picture. `at` counts from 0. */
export const blankPictureName = (at: number) => `page-${at + 1}`;

/** If this is still the exam's current job, clears the job's token and upload, saves any failure and returns the exam. Otherwise returns null. */
async function endWait(step: Writing, { examId, token }: Order, failure: string): Promise<ExamRow | null> {
  const exam = await examById(step.tx, examId);
  if (exam?.job_token !== token) return null;
  await setExam(step.tx, examId, { job_token: null, failure });
  await paperFiles.drop(step, { ...ofOwner(exam), name: "upload" });
  return exam;
}

/** A file that can't be read changes nothing. Questions stay if the new file has as many pages as the old one. */
export const readBlank = job<Order, Read | { failure: string }>({
  name: "paper-exams.readBlank",
  title: "Find the questions in an exam",
  where: "anyNode",
  lane: lanes.documents,
  attemptsMax: 3,
  inputSchema: Order,
  async run(run) {
    const source = await sourceOf(run, run.input.source);
    const measured: Omit<MeasuredPage, "png">[] = [];
    const pictures: StoredFile[] = [];
    try {
      await measureBlank(source, async ({ png, ...page }) => {
        const name = blankPictureName(pictures.length);
        measured.push(page);
        pictures.push(await storeFile(run.services, name, `${name}.png`, png));
      });
      if (
        measured.some(({ width, height }) => Math.min(width, height) < 300 || Math.max(width, height) > 1_300)
      )
        return {
          failure: translatable("The pages must be between A5 and A3 in size. Export the exam again."),
        };
      const file = await readStrips({ ...source, onPicture: async () => {} }, "application/pdf");
      // Keep only strips with text, so that ruled lines and frames count as part of the answer space between two lines of text.
      const strips = file.strips.filter(({ text, isRunningHead }) => text !== "" && !isRunningHead);
      const pages = placePages(measured);
      const found_boxes = measured
        .flatMap(({ boxes }, at) => boxes.map((box) => ({ ...box, page: at + 1 })))
        .slice(0, foundBoxesMax);
      const questions = proposeQuestions(strips, pages, found_boxes);
      const name_box = proposeNameBox(strips, present(pages[0], "a PDF has pages"), questions);
      return { pages, found_boxes, name_box, questions, pictures };
    } catch (error) {
      return failureOf(error);
    }
  },
  async finish(step) {
    const { tx, input, result, newId } = step;
    const exam = await endWait(step, input, "failure" in result ? result.failure : "");
    if (exam === null || "failure" in result) return;
    const { questions, pictures, name_box, ...columns } = result;
    await rememberTaskFiles(tx, exam.id, await paperFiles.list(tx, { ...ofOwner(exam), name: "blank" }));
    await paperFiles.drop(step, ofOwner(exam));
    await holdFiles(step, exam, [...pictures, { ...input.source, name: "blank" }]);
    await setExam(tx, exam.id, columns);
    await setActivity(tx, exam.id, { version: exam.version + 1 });
    const isKept = isHomework(exam)
      ? (await questionsOf(tx, exam)).length > 0
      : exam.pages.length === columns.pages.length;
    if (isKept) return;
    await tx.deleteFrom("paper_questions").where("exam_id", "=", exam.id).execute();
    const ids = { course_id: exam.course_id, exam_id: exam.id };
    const places = isHomework(exam) ? { areas: [], boxes: [] } : {};
    for (const [position, question] of questions.entries())
      await tx
        .insertInto("paper_questions")
        .values({ ...question, ...places, ...ids, id: newId(), position, correct: [], criteria: null })
        .execute();
    await setExam(tx, exam.id, { name_box: isHomework(exam) ? null : name_box, number_grid: null });
    await setMaximum(
      step,
      exam.id,
      questions.reduce((sum, each) => sum + each.hundredths_max, 0),
    );
  },
  fail: async (step) =>
    void (await endWait(step, step.input, translatable("The server couldn't finish this. Try again."))),
});

export const uploadBlank = operation({
  name: "paper-exams.uploadBlankExam",
  summary: "Uploads the blank exam or the homework's questions as a PDF, and starts to find the questions.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ examId: examIdField, uploadId: uploadIdField }),
  output: z.object({}),
  policy: isStaffOfExam,
  refusals: { ...fileRefusals, course_storage_full: "too_large", exam_has_scans: "failed_precondition" },
  async prepare(context) {
    const file = uploadOf(context);
    requireKind(file, ["pdf"]);
    if (file.bytes > blankBytesMax)
      throw new Refusal("too_large", `A blank exam can have at most ${blankBytesMax / 1e6} MB.`);
    if (((await pagesOf(file, context.services)) ?? 0) > blankPagesMax)
      throw new Refusal(
        "file_too_complex",
        `A blank exam can have at most ${blankPagesMax} pages. Upload one copy, without answers.`,
      );
  },
  async handle(context) {
    const {
      tx,
      newId,
      enqueue,
      found: { row: exam },
    } = context;
    if (!isHomework(exam) && (await hasScans(tx, exam)))
      throw new Refusal(
        "exam_has_scans",
        "You can't replace the blank exam once pages are scanned. Create a new exam instead.",
      );
    const [source, token] = [columnsOfFile(uploadOf(context)), newId()];
    await requireStorage(context, exam.course_id, source.bytes);
    await holdFiles(context, exam, [{ ...source, name: "upload" }]);
    await setExam(tx, exam.id, { job_token: token, failure: "" });
    await enqueue(readBlank, { courseId: exam.course_id, examId: exam.id, token, source });
    return {};
  },
});
