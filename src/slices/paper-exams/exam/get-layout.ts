/** The blank exam with its questions and regions, for the editor. */

import { z } from "zod";
import { PageArea } from "#engines/documents/cutting/strips.ts";
import { Box } from "#engines/documents/scans/geometry.ts";
import { NumberGrid } from "#engines/documents/scans/sheet.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { fromHundredths, RubricCriterion, shownCriteria } from "#slices/grading/api.ts";
import { fileReader } from "../files.ts";
import { gradedQuestionIds } from "../grading/scores.ts";
import { isStaffOfExam } from "../policy.ts";
import { examIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { questionsOf } from "./exams.ts";
import { blankPictureName } from "./upload-blank.ts";

export const getLayout = operation({
  name: "paper-exams.getPaperExamLayout",
  summary: "Gets the pages of the blank exam, and its questions with their regions and right boxes.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    version: z.int(),
    instructions: z.string(),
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
          rubric: z
            .object({ criteria: z.array(RubricCriterion).meta({ description: "Empty if it has none." }) })
            .meta({ id: "PaperRubric" }),
        })
        .meta({ id: "PaperQuestion" }),
    ),
    gradedQuestionIds: z.array(z.string()).meta({ description: "The questions that people have graded." }),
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
      instructions: exam.instructions,
      pages: exam.pages.flatMap(({ width, height }, at) => {
        const file = fileOf(exam, blankPictureName(at));
        return file === null ? [] : { width, height, file };
      }),
      questions: (await questionsOf(db, exam)).map(
        ({ id, label, text, hundredths_max, areas, boxes, correct, criteria }) => ({
          questionId: id,
          label,
          text,
          points: fromHundredths(hundredths_max),
          areas,
          boxes,
          correct,
          rubric: { criteria: shownCriteria(criteria ?? []) },
        }),
      ),
      gradedQuestionIds: await gradedQuestionIds(db, exam.id),
      foundBoxes: exam.found_boxes,
      nameBox: exam.name_box,
      numberGrid: exam.number_grid,
      regradeRequestDays: exam.regrade_request_days,
    };
  },
});
