import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, teachesCourse } from "#slices/courses/api.ts";
import { quizCreated, quizPublished } from "../events.ts";
import { publishedField, quizzesMax, SavedQuiz } from "../schema.ts";
import { operation, type QuizzesTable } from "../tables.ts";
import { changedSettings } from "./changes.ts";
import { columnsOfSettings } from "./quizzes.ts";
import { sectionsField } from "./section-schema.ts";
import { columnsOfSections, requireReady } from "./sections.ts";
import { defaultSettings, QuizSettings } from "./settings-schema.ts";
import { quizWarnings } from "./warnings.ts";

/** Only the title is required. It's a draft unless you publish it. */
export const createQuiz = operation({
  name: "quizzes.createQuiz",
  summary: "Creates a quiz. By default it's a graded draft with one attempt and no time limit.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    ...QuizSettings.partial().shape,
    title: QuizSettings.shape.title,
    sections: sectionsField.default([]),
    published: publishedField.default(false),
  }),
  output: SavedQuiz,
  policy: teachesCourse,
  refusals: { course_quizzes_full: "failed_precondition", quiz_not_ready: "failed_precondition" },
  async handle({ input: { courseId, sections, published, ...settings }, actor, tx, now, newId, emit }) {
    const others = await tx.selectFrom("quizzes").select("id").where("course_id", "=", courseId).execute();
    if (others.length >= quizzesMax)
      throw new Refusal("course_quizzes_full", `A course can have at most ${quizzesMax} quizzes.`);
    const row: QuizzesTable = {
      id: newId(),
      course_id: courseId,
      ...columnsOfSettings(changedSettings({ ...defaultSettings, title: settings.title }, settings)),
      ...(await columnsOfSections(tx, courseId, sections)),
      corrections: "{}",
      published: published ? 1 : 0,
      released_at: null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await requireReady(tx, row);
    await tx.insertInto("quizzes").values(row).execute();
    emit(quizCreated, { quizId: row.id, courseId });
    if (published) emit(quizPublished, { quizId: row.id, courseId });
    return { quizId: row.id, version: row.version, warnings: await quizWarnings(tx, row) };
  },
});
