import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { activitiesIn, categoryIdField, newActivity, saveCategory } from "#slices/activities/api.ts";
import { AssignTo, courseIdField, isCourseStaff, saveAssignTo } from "#slices/courses/api.ts";
import { datesOfQuiz } from "../accommodations/rules.ts";
import { quizCreated, quizPublished } from "../events.ts";
import { newQuitPassword } from "../exams/exam-browser.ts";
import { quizRows } from "../policy.ts";
import { publishedField, quizzesMax, SavedQuiz } from "../schema.ts";
import { quizSubject } from "../subjects.ts";
import { operation, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { type Changes, changedSettings } from "./changes.ts";
import { partsField, type QuizPartInput } from "./part-schema.ts";
import { columnsOfParts, readinessOf, requireReady } from "./parts.ts";
import { columnsOfSettings } from "./quizzes.ts";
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
    parts: partsField.default([]),
    assignTo: AssignTo.optional(),
    categoryId: categoryIdField,
    published: publishedField.default(false),
  }),
  output: SavedQuiz,
  policy: isCourseStaff,
  refusals: { course_quizzes_full: "failed_precondition", quiz_not_ready: "failed_precondition" },
  async handle(context) {
    const { tx, newId, now, slices } = context;
    const { published, assignTo, categoryId, ...quiz } = context.input;
    const row: QuizzesTable = { ...(await newQuizRow(context, newId(), quiz)), published };
    const readiness = await readinessOf(tx, row);
    requireReady(row, readiness);
    await insertQuiz(context, row);
    await saveCategory(context, row, categoryId);
    await saveAssignTo(context, { courseId: row.course_id, id: row.id, dates: datesOfQuiz(row) }, assignTo);
    return {
      quizId: row.id,
      version: row.version,
      warnings: await quizWarnings({ database: tx, slices, now }, row, readiness),
    };
  },
});

interface NewQuiz extends Changes {
  readonly courseId: string;
  readonly title: string;
  readonly parts: readonly QuizPartInput[];
}

/** The row of a new draft. Refuses if the course is full, or the questions aren't in its bank. */
export async function newQuizRow(
  { actor, tx, now, random }: Step<QuizzesTables> & { readonly actor: Actor },
  id: string,
  { courseId, parts, ...settings }: NewQuiz,
): Promise<QuizzesTable> {
  const others = await activitiesIn(tx, [courseId], quizSubject.kind);
  if (others.length >= quizzesMax)
    throw new Refusal("course_quizzes_full", `A course can have at most ${quizzesMax} quizzes.`);
  const hidesNothing = settings.isGraded === false || settings.reviewSolutions === "after_submit";
  const defaults = { ...defaultSettings, ...(hidesNothing && { reviewAnswers: "after_submit" as const }) };
  return newActivity(
    { actor, now },
    {
      id,
      course_id: courseId,
      kind: quizSubject.kind,
      ...columnsOfSettings(changedSettings({ ...defaults, title: settings.title }, settings)),
      ...(await columnsOfParts(tx, courseId, parts)),
      quit_password: settings.requiresExamBrowser ? newQuitPassword(random) : null,
      corrections: {},
      holds_keys: false,
      messages: null,
    },
  );
}

/** Adds the row and sends the events. */
export async function insertQuiz({ tx, emit }: Step<QuizzesTables>, row: QuizzesTable): Promise<void> {
  await quizRows.insert(tx, row);
  const facts = { quizId: row.id, courseId: row.course_id };
  emit(quizCreated, facts);
  if (row.published) emit(quizPublished, facts);
}
