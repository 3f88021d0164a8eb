/** The questions of an exam with their regions, as an instructor edits them. */

import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import type { Box } from "#engines/documents/scans/geometry.ts";
import { gridCell, NumberGrid } from "#engines/documents/scans/sheet.ts";
import { tablesOf } from "#engines/store/port.ts";
import { watchGradesInStep } from "#kernel/contributions/grade-changes.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { gradesIn } from "#slices/activities/api.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { hasTwoDecimals, regradeRequestDaysMax, toHundredths } from "#slices/grading/api.ts";
import { examQuestionsChanged } from "../events.ts";
import { gradedQuestionIds, gradeOfAnswer } from "../grading/scores.ts";
import { forecastPapers } from "../papers/forecast.ts";
import { settlePaper } from "../papers/settle.ts";
import { examRows, isHomework, isStaffOfExam } from "../policy.ts";
import { cutPagesJob } from "../scans/cut-pages.ts";
import {
  areasMax,
  boxesMax,
  examIdField,
  instructionsField,
  questionIdField,
  questionsMax,
} from "../schema.ts";
import type { Db, ExamRow, QuestionRow } from "../tables.ts";
import { job, operation } from "../tables.ts";
import { hasScans, questionsOf } from "./exams.ts";
import { changePoints } from "./new-points.ts";
import { criteriaAfter, rubricField } from "./question-rubric.ts";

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
    rubric: rubricField,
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

export interface Regions {
  readonly questions: readonly Pick<QuestionRow, "label" | "areas" | "boxes" | "correct">[];
  readonly nameBox: ExamRow["name_box"];
  readonly numberGrid: ExamRow["number_grid"];
}

/** Refuses regions that don't fit the exam's pages, or its kind. */
export function requireFitting(exam: ExamRow, { questions, nameBox, numberGrid }: Regions): void {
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
  for (const { id, exam_id, label } of removed) {
    if ((await gradedQuestionIds(tx, exam_id)).includes(id))
      throw invalidField(
        "questions",
        `Question ${label} has grades, so you can't remove it. You can give it 0 points.`,
      );
    await tx.deleteFrom("paper_questions").where("id", "=", id).execute();
  }
}

/** Pages that are already scanned are cut again. Grades follow a change of the correct boxes, and are scaled to new points. */
export const saveQuestions = operation({
  name: "paper-exams.savePaperQuestions",
  summary: "Saves all questions of a paper exam or handwritten homework, with their points and regions.",
  kind: "command",
  input: z.strictObject({
    examId: examIdField,
    version: versionField("the exam"),
    ...layoutFields,
    instructions: instructionsField.optional(),
    scalesGrades: z.boolean().optional().meta({
      description:
        "If a question's points change: false keeps the points that graders gave. Default: grades are scaled.",
    }),
  }),
  output: z.object({ version: z.int() }),
  policy: isStaffOfExam,
  refusals: { stale_version: "conflict", points_below_grade: "failed_precondition" },
  changesGrades: ({ database, found: { row } }) => ({
    ...gradesIn(row),
    forecast: () => forecastPapers(tablesOf(database), row),
  }),
  async handle(context) {
    const {
      input,
      tx,
      newId,
      emit,
      enqueue,
      found: { row: exam },
    } = context;
    await examRows.requireVersion(tx, exam, input.version);
    requireFitting(exam, input);
    const earlier = await questionsOf(tx, exam);
    const ids = input.questions.flatMap(({ questionId }) => questionId ?? []);
    if (new Set(ids).size < ids.length || ids.some((id) => !earlier.some((row) => row.id === id)))
      throw invalidField("questions", "One of these questions isn't in this exam.");
    await removeQuestions(
      tx,
      earlier.filter(({ id }) => !ids.includes(id)),
    );
    const rows = input.questions.map(
      ({ questionId, points, correct, rubric, ...given }, position): QuestionRow => ({
        ...given,
        id: questionId ?? newId(),
        course_id: exam.course_id,
        exam_id: exam.id,
        position,
        hundredths_max: toHundredths(points),
        correct: [...new Set(correct)].sort((one, other) => one - other),
        criteria: criteriaAfter(
          rubric,
          earlier.find(({ id }) => id === questionId),
          newId,
        ),
      }),
    );
    for (const question of earlier) {
      const hundredthsMax = rows.find(({ id }) => id === question.id)?.hundredths_max;
      if (hundredthsMax !== undefined)
        await changePoints(context, question, {
          exam: context.found.row,
          by: changedBy(context.actor),
          hundredthsMax,
          scalesGrades: input.scalesGrades ?? true,
        });
    }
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
      instructions: input.instructions ?? exam.instructions,
      name_box: input.nameBox,
      number_grid: input.numberGrid,
      regrade_request_days: input.regradeRequestDays,
      layout: exam.layout + (isMoved ? 1 : 0),
      points_max_hundredths: rows.reduce((sum, row) => sum + row.hundredths_max, 0),
    });
    const about = { courseId: exam.course_id, examId: exam.id };
    if (await hasScans(tx, exam)) await enqueue(updatePapers, { ...about, by: changedBy(context.actor) });
    emit(examQuestionsChanged, about);
    return { version };
  },
});

/** Brings every paper up to date with the questions, one per step. */
export const updatePapers = job({
  name: "paper-exams.updatePapers",
  title: "Update papers to changed questions",
  lane: lanes.bulk,
  inputSchema: z.object({ courseId: z.string(), examId: z.string(), by: z.string().exactOptional() }),
  async run({ input, read, write, progress, services }) {
    const papers = await read((db) =>
      db.selectFrom("papers").select("id").where("exam_id", "=", input.examId).execute(),
    );
    const total = papers.length;
    for (const [done, { id }] of papers.entries()) {
      progress(done / total, `${done} of ${total} papers`);
      await write(async (step) => {
        const announce = await watchGradesInStep(
          step,
          services.slices,
          await gradeOfAnswer(step.tx, { paper_id: id }),
        );
        await settlePaper(step, id);
        await announce();
      });
    }
    return {};
  },
  finish: async ({ input, enqueue }) =>
    void (await enqueue(cutPagesJob, { ...input, stackId: null, paperIds: [] })),
});
