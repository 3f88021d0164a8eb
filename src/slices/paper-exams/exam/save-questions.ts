/** The questions of an exam with their regions, as an instructor edits them. */

import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import { PageArea } from "#engines/documents/cutting/cut.ts";
import { Box } from "#engines/documents/scans/geometry.ts";
import { gridCell, NumberGrid } from "#engines/documents/scans/sheet.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { denyForbidden, refusalOfDecision } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { gradesOfActivity } from "#slices/activities/api.ts";
import {
  fromHundredths,
  hasTwoDecimals,
  regradeRequestDaysMax,
  toHundredths,
} from "#slices/assignments/api.ts";
import { manages, versionField } from "#slices/courses/api.ts";
import { examQuestionsChanged } from "../events.ts";
import { fileReader } from "../files.ts";
import { settlePaper } from "../papers/settle.ts";
import { examRows, isHomework, isStaffOfExam } from "../policy.ts";
import { cutPagesJob } from "../scans/cut-pages.ts";
import { areasMax, boxesMax, examIdField, questionIdField, questionsMax } from "../schema.ts";
import type { Db, ExamRow, QuestionRow } from "../tables.ts";
import { job, operation } from "../tables.ts";
import { hasScans, questionsOf } from "./exams.ts";
import { blankPictureName } from "./upload-blank.ts";

const coordinate = z.number().min(0).max(1_300);
const sides = { left: coordinate, top: coordinate, right: coordinate, bottom: coordinate };
export const GivenArea = z.strictObject({ page: z.int().min(1), ...sides }).meta({ id: "PaperAreaInput" });
export const GivenBox = z
  .strictObject(sides)
  .meta({ id: "PaperBoxInput", description: "In points, from the page's top left." });

const Question = z
  .strictObject({
    questionId: questionIdField.optional().meta({ description: "Left out for a new question." }),
    label: lineField(24, "Such as 3 or 2b."),
    text: z
      .string()
      .trim()
      .max(300)
      .default("")
      .meta({ description: "What it's about, to match it with a skill." }),
    points: z.number().min(0).max(1_000).refine(hasTwoDecimals, "Use at most two decimals."),
    areas: z
      .array(GivenArea)
      .max(areasMax)
      .default([])
      .meta({ description: "Where students answer. None for homework." }),
    boxes: z
      .array(GivenBox)
      .max(boxesMax)
      .default([])
      .meta({ description: "Of a choice question, on the page of its first area." }),
    correct: z.array(z.int().min(0)).max(boxesMax).default([]).meta({
      description:
        "Indexes of the right boxes. With any, the question is graded automatically: all or nothing.",
    }),
  })
  .meta({ id: "PaperQuestionInput" });

const layoutFields = {
  questions: z.array(Question).max(questionsMax),
  nameBox: GivenBox.nullable()
    .default(null)
    .meta({ description: "Where students write their name, on the first page. Graders don't see it." }),
  numberGrid: z
    .strictObject({ ...NumberGrid.shape, box: GivenBox })
    .meta({ id: "StudentNumberGridInput" })
    .nullable()
    .default(null),
  regradeRequestDays: z
    .int()
    .min(1)
    .max(regradeRequestDaysMax)
    .nullable()
    .default(7)
    .meta({ description: "After a paper is returned. Null for no requests." }),
};

export const getLayout = operation({
  name: "paper-exams.getPaperExamLayout",
  summary: "Gets the pages of the blank exam, and its questions with their regions and right boxes.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    version: z.int(),
    pages: z.array(
      z.object({ width: z.number(), height: z.number(), file: FileReference }).meta({ id: "BlankExamPage" }),
    ),
    questions: z.array(
      z
        .object({
          questionId: z.string(),
          label: z.string(),
          text: z.string(),
          points: z.number(),
          areas: z.array(PageArea),
          boxes: z.array(Box),
          correct: z.array(z.int()),
        })
        .meta({ id: "PaperQuestion" }),
    ),
    foundBoxes: z.array(PageArea).meta({ description: "Empty squares and circles, for choice questions." }),
    nameBox: Box.nullable(),
    numberGrid: NumberGrid.nullable(),
    regradeRequestDays: z.int().nullable(),
  }),
  policy: isStaffOfExam,
  async handle({ found: { row: exam }, db }) {
    const fileOf = await fileReader(db, [exam]);
    return {
      version: exam.version,
      pages: exam.pages.flatMap(({ width, height }, at) => {
        const file = fileOf(exam, blankPictureName(at));
        return file === null ? [] : { width, height, file };
      }),
      questions: (await questionsOf(db, exam)).map(
        ({ id, label, text, hundredths_max, areas, boxes, correct }) => ({
          questionId: id,
          label,
          text,
          points: fromHundredths(hundredths_max),
          areas,
          boxes,
          correct,
        }),
      ),
      foundBoxes: exam.found_boxes,
      nameBox: exam.name_box,
      numberGrid: exam.number_grid,
      regradeRequestDays: exam.regrade_request_days,
    };
  },
});

function requireOnPage(exam: ExamRow, field: string, page: number, { left, top, right, bottom }: Box): void {
  const size = exam.pages[page - 1];
  if (
    size === undefined ||
    right - left < 4 ||
    bottom - top < 4 ||
    right > size.width + 1 ||
    bottom > size.height + 1
  )
    throw invalidField(field, "A region must be on a page of the exam, and can't be empty.");
}

function requireFitting(
  exam: ExamRow,
  { questions, nameBox, numberGrid }: z.output<z.ZodObject<typeof layoutFields>>,
): void {
  for (const [at, { label, areas, boxes, correct }] of questions.entries()) {
    const field = `questions.${at}`;
    if (isHomework(exam) && areas.length > 0)
      throw invalidField(field, "The questions of homework have no regions.");
    if (!isHomework(exam) && areas.length === 0)
      throw invalidField(field, `Draw a region for question ${label}.`);
    if (questions.findIndex((other) => other.label === label) < at)
      throw invalidField(field, `There are two questions named ${label}.`);
    if (correct.some((index) => index >= boxes.length))
      throw invalidField(field, `Question ${label} has no such box.`);
    for (const area of areas) requireOnPage(exam, field, area.page, area);
    for (const box of boxes) requireOnPage(exam, field, areas[0]?.page ?? 0, box);
  }
  if (nameBox !== null) requireOnPage(exam, "nameBox", 1, nameBox);
  if (numberGrid === null) return;
  requireOnPage(exam, "numberGrid", 1, numberGrid.box);
  const { left, right } = gridCell(numberGrid, 0, 0);
  if (right - left < 8)
    throw invalidField(
      "numberGrid",
      "Make the grid for the student number larger, so that students can fill it in.",
    );
}

/** A question that people have graded can change, but can't be removed. */
async function removeQuestions(tx: Db, removed: readonly QuestionRow[]): Promise<void> {
  for (const { id, label } of removed) {
    const graded = tx
      .selectFrom("paper_answers")
      .select("id")
      .where("question_id", "=", id)
      .where("graded_by", "is not", null);
    if ((await graded.limit(1).execute()).length > 0)
      throw invalidField(
        "questions",
        `Question ${label} has grades, so you can't remove it. You can give it 0 points.`,
      );
    await tx.deleteFrom("paper_questions").where("id", "=", id).execute();
  }
}

/** Pages that are already scanned are cut again, and grades follow new points and new right boxes. */
export const saveQuestions = operation({
  name: "paper-exams.savePaperQuestions",
  summary: "Saves all questions of a paper exam or handwritten homework, with their points and regions.",
  kind: "command",
  input: z.strictObject({ examId: examIdField, version: versionField("the exam"), ...layoutFields }),
  output: z.object({ version: z.int() }),
  policy: isStaffOfExam,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfActivity,
  async handle(context) {
    const {
      input,
      tx,
      newId,
      emit,
      enqueue,
      found: { row: exam, access },
    } = context;
    await examRows.requireVersion(tx, exam, input.version);
    requireFitting(exam, input);
    const returned = tx
      .selectFrom("papers")
      .select("id")
      .where("exam_id", "=", exam.id)
      .where("returned_at", "is not", null);
    if (!manages(access) && (await returned.limit(1).execute()).length > 0)
      throw refusalOfDecision(
        denyForbidden("Papers were returned, so only an instructor can change the questions."),
      );
    const earlier = await questionsOf(tx, exam);
    const ids = input.questions.flatMap(({ questionId }) => questionId ?? []);
    if (new Set(ids).size < ids.length || ids.some((id) => !earlier.some((row) => row.id === id)))
      throw invalidField("questions", "One of these questions isn't in this exam.");
    await removeQuestions(
      tx,
      earlier.filter(({ id }) => !ids.includes(id)),
    );
    const rows = input.questions.map(
      ({ questionId, points, correct, ...given }, position): QuestionRow => ({
        ...given,
        id: questionId ?? newId(),
        course_id: exam.course_id,
        exam_id: exam.id,
        position,
        hundredths_max: toHundredths(points),
        correct: [...new Set(correct)].sort((one, other) => one - other),
      }),
    );
    for (const { id, ...columns } of rows)
      if (ids.includes(id))
        await tx.updateTable("paper_questions").set(columns).where("id", "=", id).execute();
      else
        await tx
          .insertInto("paper_questions")
          .values({ id, ...columns })
          .execute();

    const regionsOf = (questions: readonly QuestionRow[]) =>
      questions.flatMap(({ id, areas, boxes }) => (areas.length > 0 ? { id, areas, boxes } : []));
    const isMoved = !isSameJson(
      [regionsOf(earlier), exam.name_box, exam.number_grid],
      [regionsOf(rows), input.nameBox, input.numberGrid],
    );
    const { version } = await examRows.update(context, exam, {
      name_box: input.nameBox,
      number_grid: input.numberGrid,
      regrade_request_days: input.regradeRequestDays,
      layout: exam.layout + (isMoved ? 1 : 0),
      points_max_hundredths: rows.reduce((sum, row) => sum + row.hundredths_max, 0),
    });
    const about = { courseId: exam.course_id, examId: exam.id };
    if (await hasScans(tx, exam)) await enqueue(updatePapers, about);
    emit(examQuestionsChanged, about);
    return { version };
  },
});

/** Brings every paper up to date with the questions, one per step. */
export const updatePapers = job({
  name: "paper-exams.updatePapers",
  title: "Update papers to changed questions",
  lane: lanes.bulk,
  inputSchema: z.object({ courseId: z.string(), examId: z.string() }),
  async run({ input, read, write, progress }) {
    const papers = await read((db) =>
      db.selectFrom("papers").select("id").where("exam_id", "=", input.examId).execute(),
    );
    const total = papers.length;
    for (const [done, { id }] of papers.entries()) {
      progress(done / total, `${done} of ${total} papers`);
      await write((step) => settlePaper(step, id));
    }
    return {};
  },
  finish: async ({ input, enqueue }) =>
    void (await enqueue(cutPagesJob, { ...input, stackId: null, paperIds: [] })),
});
