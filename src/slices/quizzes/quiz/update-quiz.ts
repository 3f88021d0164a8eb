import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { translatable } from "#shared/languages.ts";
import type { ActivityChanges, ActivityCommand } from "#slices/activities/api.ts";
import { categoryIdField, gradesOfSettings, recordAllFacts, saveCategory } from "#slices/activities/api.ts";
import { AssignTo, saveAssignTo, versionField } from "#slices/courses/api.ts";
import { datesOfQuiz } from "../accommodations/rules.ts";
import { quizAssigned, quizPublished, quizUnpublished, quizUpdated } from "../events.ts";
import { newQuitPassword } from "../exams/exam-browser.ts";
import { whyUnreachable } from "../exams/requirements.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { publishedField, quizIdField, SavedQuiz } from "../schema.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { withinAssistantLimits } from "./assistant-limits.ts";
import type { Changes } from "./changes.ts";
import { changedSettings, requireFair, requireUnattempted } from "./changes.ts";
import { readinessOf, requireReady } from "./parts.ts";
import { columnsOfSettings, settingsOf } from "./quizzes.ts";
import { QuizSettings } from "./settings-schema.ts";
import { quizWarnings } from "./warnings.ts";

/** Missing fields stay as they are. New dates and longer time limits also apply to open attempts. */
export const updateQuiz = operation({
  name: "quizzes.updateQuiz",
  summary: "Changes the settings of a quiz, or publishes it.",
  kind: "command",
  input: z.strictObject({
    quizId: quizIdField,
    version: versionField("the quiz"),
    ...QuizSettings.partial().shape,
    assignTo: AssignTo.optional(),
    categoryId: categoryIdField,
    published: publishedField.optional(),
  }),
  output: SavedQuiz,
  policy: isStaffOfQuiz,
  refusals: {
    stale_version: "conflict",
    quiz_not_ready: "failed_precondition",
    quiz_has_attempts: "failed_precondition",
  },
  changesGrades: gradesOfSettings,
  async handle(context) {
    const { quizId: _, version, categoryId, ...changes } = context.input;
    const { row } = context.found;
    await quizRows.requireVersion(context.tx, row, version);
    await saveCategory(context, row, categoryId);
    return changeQuiz(context, row, changes);
  },
});

/** Saves the changes with their events. */
export async function changeQuiz(
  context: ActivityCommand,
  row: QuizzesTable,
  {
    assignTo,
    published = row.published,
    ...changes
  }: Changes & Pick<ActivityChanges, "assignTo" | "published">,
) {
  const { found, actor, now, emit, slices, random } = context;
  const tx = tablesOf<QuizzesTables>(context.tx);
  const { id: quizId, course_id: courseId } = row;
  const before = settingsOf(row);
  const after = changedSettings(before, changes);
  await requireFair(tx, quizId, { before, after });
  const saved = await withinAssistantLimits({ tx, now, found }, async () => {
    const quiz = await quizRows.update({ tx, actor, now }, row, {
      ...columnsOfSettings(after),
      quit_password: after.requiresExamBrowser ? (row.quit_password ?? newQuitPassword(random)) : null,
      published,
    });
    const isForMore = await saveAssignTo(
      context,
      { courseId, id: quizId, dates: datesOfQuiz(quiz) },
      assignTo,
    );
    if (isForMore && row.published) emit(quizAssigned, { quizId, courseId });
    return quiz;
  });
  const unreachable = before.requiresSchoolNetwork ? null : await whyUnreachable(tx, saved);
  if (unreachable !== null) throw invalidField("requiresSchoolNetwork", unreachable);
  if (saved.grade_method !== row.grade_method) await recordAllFacts(tx, quizId);
  emit(quizUpdated, { quizId, courseId });
  const readiness = await readinessOf(tx, saved);
  // Readiness is only required when the quiz is published or becomes graded. A draw with too few questions must not block moving a date.
  if (saved.published > row.published || saved.graded > row.graded) requireReady(saved, readiness);
  if (saved.published > row.published) emit(quizPublished, { quizId, courseId });
  if (saved.published < row.published) {
    await requireUnattempted(tx, quizId, translatable("you can't unpublish it. Set a closing date instead."));
    emit(quizUnpublished, { quizId, courseId });
  }
  return {
    quizId,
    version: saved.version,
    warnings: await quizWarnings({ database: tx, slices, now }, saved, readiness),
  };
}
