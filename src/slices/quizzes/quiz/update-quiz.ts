import { z } from "zod";
import { translatable } from "#base/languages.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { AssignTo, saveAssignTo, versionField } from "#slices/courses/api.ts";
import { datesOfQuiz } from "../accommodations/rules.ts";
import { quizAssigned, quizPublished, quizUnpublished, quizUpdated } from "../events.ts";
import { newQuitPassword } from "../exams/exam-browser.ts";
import { whyUnreachable } from "../exams/requirements.ts";
import { quizRows, teachesQuiz } from "../policy.ts";
import { publishedField, quizIdField, SavedQuiz } from "../schema.ts";
import { operation } from "../tables.ts";
import { withinAssistantLimits } from "./assistant-limits.ts";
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
    published: publishedField.optional(),
  }),
  output: SavedQuiz,
  policy: teachesQuiz,
  refusals: {
    stale_version: "conflict",
    quiz_not_ready: "failed_precondition",
    quiz_has_attempts: "failed_precondition",
  },
  async handle(context) {
    const { input, found, actor, tx, now, emit, slices, random } = context;
    const { row, courseId } = found;
    const { quizId, version, assignTo, published = row.published, ...changes } = input;
    await quizRows.requireVersion(tx, row, version);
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
    emit(quizUpdated, { quizId, courseId });
    const readiness = await readinessOf(tx, saved);
    // A draw that has run short must not keep anyone from moving a date.
    if (saved.published > row.published || saved.graded > row.graded) requireReady(saved, readiness);
    if (saved.published > row.published) emit(quizPublished, { quizId, courseId });
    if (saved.published < row.published) {
      await requireUnattempted(
        tx,
        quizId,
        translatable("you can't unpublish it. Set a closing date instead."),
      );
      emit(quizUnpublished, { quizId, courseId });
    }
    return {
      quizId,
      version: saved.version,
      warnings: await quizWarnings({ database: tx, slices, now }, saved, readiness),
    };
  },
});
