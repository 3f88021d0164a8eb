/** Which changes to a quiz are allowed. Once students have started, everyone must be asked and scored alike. */

import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { translatable } from "#shared/languages.ts";
import type { QuizzesTables } from "../tables.ts";
import type { QuizSettings } from "./settings-schema.ts";

export type Changes = { readonly [Name in keyof QuizSettings]?: QuizSettings[Name] | undefined };

/** Applies the changes that were sent. Refuses dates that contradict each other. */
export function changedSettings(before: QuizSettings, changes: Changes): QuizSettings {
  const sent = Object.entries(changes).filter(([, value]) => value !== undefined);
  const settings: QuizSettings = { ...before, ...Object.fromEntries(sent) };
  if ((settings.closesAt ?? Infinity) <= (settings.opensAt ?? 0))
    throw invalidField("closesAt", "The quiz would close before it opens. Choose a later time.");
  // Without `isExam`, a time limit or a password makes it an exam, so that it isn't open book by accident.
  const isSuggestionNew = suggestsExam(settings) !== suggestsExam(before);
  const isExam = changes.isExam ?? (isSuggestionNew ? suggestsExam(settings) : before.isExam);
  return { ...settings, isExam: isExam && settings.isGraded };
}

/** Whether the quiz is graded and guarded like an exam. */
export function suggestsExam(settings: QuizSettings): boolean {
  const isGuarded =
    settings.timeLimitMinutes !== null ||
    settings.password !== null ||
    settings.reviewGrade === "on_release" ||
    settings.requiresExamBrowser ||
    settings.requiresSchoolNetwork;
  return settings.isGraded && isGuarded;
}

/** Refuses with `quiz_has_attempts` if anyone has started. `consequence` completes the message. */
export async function requireUnattempted(
  db: Kysely<QuizzesTables>,
  quizId: string,
  consequence: string,
): Promise<void> {
  if ((await anyAttempt(db, quizId).executeTakeFirst()) !== undefined)
    throw new Refusal(
      "quiz_has_attempts",
      translatable(`Students have started this quiz, so ${consequence}`),
    );
}

const scoringSettings = ["feedback", "triesMax", "tryPenaltyPercent", "asksCertainty"] as const;

/** Refuses new settings that would be unfair to students who have started. */
export async function requireFair(
  db: Kysely<QuizzesTables>,
  quizId: string,
  { before, after }: { readonly before: QuizSettings; readonly after: QuizSettings },
): Promise<void> {
  if (scoringSettings.some((name) => before[name] !== after[name]))
    await requireUnattempted(db, quizId, translatable("you can't change its feedback, tries or certainty."));
  if ((after.timeLimitMinutes ?? Infinity) >= (before.timeLimitMinutes ?? Infinity)) return;
  if ((await anyAttempt(db, quizId).where("submitted_at", "is", null).executeTakeFirst()) !== undefined)
    throw invalidField("timeLimitMinutes", "You can't shorten the time while students are taking the quiz.");
}

/** A query that finds a row if anyone has started. */
export function anyAttempt(db: Kysely<QuizzesTables>, quizId: string) {
  return db.selectFrom("quiz_attempts").select("id").where("quiz_id", "=", quizId).limit(1);
}
