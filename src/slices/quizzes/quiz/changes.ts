/** Which changes to a quiz are allowed. Once students have started, everyone must be asked and scored alike. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { type InCourse, manages } from "#slices/courses/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import type { QuizzesTables } from "../tables.ts";
import { quizzesIn } from "./quizzes.ts";
import { partsShownFrom } from "./review.ts";
import type { QuizSettings } from "./settings-schema.ts";

type Changes = { readonly [Name in keyof QuizSettings]?: QuizSettings[Name] | undefined };

/** Applies the changes that were sent. Refuses dates that contradict each other. */
export function changedSettings(before: QuizSettings, changes: Changes): QuizSettings {
  const sent = Object.entries(changes).filter(([, value]) => value !== undefined);
  const settings: QuizSettings = { ...before, ...Object.fromEntries(sent) };
  if ((settings.closesAt ?? Infinity) <= (settings.opensAt ?? 0))
    throw invalidField("closesAt", "The quiz would close before it opens. Choose a later time.");
  return settings;
}

/** Refuses with `quiz_has_attempts` if anyone has started. `consequence` completes the message. */
export async function requireUnattempted(
  db: Kysely<QuizzesTables>,
  quizId: string,
  consequence: string,
): Promise<void> {
  if ((await anyAttempt(db, quizId).executeTakeFirst()) !== undefined)
    throw new Refusal("quiz_has_attempts", `Students have started this quiz, so ${consequence}`);
}

const scoringSettings = ["feedback", "triesMax", "tryPenaltyPercent", "asksCertainty"] as const;

/** Refuses new settings that would be unfair to students who have started. */
export async function requireFair(
  db: Kysely<QuizzesTables>,
  quizId: string,
  { before, after }: { readonly before: QuizSettings; readonly after: QuizSettings },
): Promise<void> {
  if (scoringSettings.some((name) => before[name] !== after[name]))
    await requireUnattempted(db, quizId, "you can't change its feedback, tries or certainty.");
  if ((after.timeLimitMinutes ?? Infinity) >= (before.timeLimitMinutes ?? Infinity)) return;
  if ((await anyAttempt(db, quizId).where("submitted_at", "is", null).executeTakeFirst()) !== undefined)
    throw invalidField("timeLimitMinutes", "You can't shorten the time while students are taking the quiz.");
}

const reviewSettings = ["reviewGrade", "reviewAnswers", "reviewSolutions"] as const;

/** For teaching assistants: refuses settings that would do the same as releasing results. */
export async function requireSameRelease(
  db: Kysely<QuizzesTables>,
  quizId: string,
  { before, after }: { readonly before: QuizSettings; readonly after: QuizSettings },
): Promise<void> {
  if (reviewSettings.every((name) => before[name] === after[name])) return;
  if ((await anyAttempt(db, quizId).executeTakeFirst()) !== undefined)
    throw new Refusal(
      "forbidden",
      "Students have started this quiz, so only an instructor can change when they see their results.",
    );
}

/** Makes a change to dates or extra time. Only instructors may bring results forward that way. */
export async function withoutEarlyResults<Result>(
  { tx, now, found }: { readonly tx: Kysely<QuizzesTables>; readonly now: number; readonly found: InCourse },
  change: () => Promise<Result>,
): Promise<Result> {
  if (manages(found.access)) return change();
  const before = await resultTimes(tx, found.courseId);
  const result = await change();
  for (const [quizId, { title, times }] of await resultTimes(tx, found.courseId)) {
    const isEarlier = before.get(quizId)?.times.some((time, at) => time > Math.max(now, times[at] ?? 0));
    if (isEarlier && (await anyAttempt(tx, quizId).executeTakeFirst()) !== undefined)
      throw new Refusal(
        "forbidden",
        `Students would see their results of “${title}” sooner, so only an instructor can do this.`,
      );
  }
  return result;
}

async function resultTimes(db: Kysely<QuizzesTables>, courseId: string) {
  const rules = await loadClassRules(db, [courseId]);
  const quizzes = await quizzesIn(db, [courseId]);
  return new Map(quizzes.map((quiz) => [quiz.id, { title: quiz.title, times: partsShownFrom(quiz, rules) }]));
}

function anyAttempt(db: Kysely<QuizzesTables>, quizId: string) {
  return db.selectFrom("quiz_attempts").select("id").where("quiz_id", "=", quizId).limit(1);
}
