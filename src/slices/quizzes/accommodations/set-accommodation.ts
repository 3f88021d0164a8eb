import type { Kysely } from "kysely";
import { tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { ActivityCommand } from "#slices/activities/api.ts";
import { saveExtension, selectExtensions } from "#slices/activities/api.ts";
import { toHundredths } from "#slices/grading/api.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { obstacleOf } from "../attempts/start-attempt.ts";
import { accommodationGranted } from "../events.ts";
import { wereKeysShown, withinAssistantLimits } from "../quiz/assistant-limits.ts";
import { anyAttempt } from "../quiz/changes.ts";
import { quizzesByIds, quizzesIn } from "../quiz/quizzes.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { ineffectiveExtras } from "./no-effect.ts";
import { loadAsAssigned, loadClassRules, loadRules, windowAt } from "./rules.ts";

const accommodationsMax = 400;

interface Accommodation {
  readonly courseId: string;
  /** Null for all quizzes of the course. */
  readonly quizId: string | null;
  readonly studentId: string;
  readonly timeFactor: number | null;
  readonly extraMinutes: number;
  readonly extraAttempts: number;
  readonly lateDays: number;
  readonly opensAt: number | null;
  readonly closesAt: number | null;
}

/** Checks and saves an accommodation for `activities.setExtension`, which has checked the student and the quiz. */
export async function accommodate(command: ActivityCommand, input: Accommodation) {
  const { found, now, emit } = command;
  const tx = tablesOf<QuizzesTables>(command.tx);
  const { courseId, quizId, studentId, timeFactor } = input;
  const [quiz] = await quizzesByIds(tx, quizId === null ? [] : [quizId]);
  requireUseful(input, quiz && (await loadAsAssigned(tx, courseId, studentId))(quiz));
  const scope = { course_id: courseId, scope_id: quizId ?? courseId };
  const others = await selectExtensions(tx)
    .where("scope_id", "=", scope.scope_id)
    .where("owner_id", "!=", studentId)
    .execute();
  if (quizId !== null && others.length >= accommodationsMax)
    throw invalidField("studentId", `A quiz can have at most ${accommodationsMax} accommodations.`);
  const columns = {
    time_percent: timeFactor === null ? null : toHundredths(timeFactor),
    extra_minutes: input.extraMinutes,
    extra_attempts: input.extraAttempts,
    extra_late_days: input.lateDays,
    opens_at: input.opensAt,
    closes_at: input.closesAt,
  };
  if (quizId !== null) emit(accommodationGranted, { quizId, courseId, studentId });
  const seenKeys = quiz === undefined ? [] : await keysSeen(tx, quiz, { studentId, now });
  const { id } = await withinAssistantLimits({ tx, now, found }, () =>
    saveExtension(command, { ...scope, owner_id: studentId }, columns),
  );
  const warnings =
    quiz === undefined
      ? await unaffectedQuizzes(tx, input, now)
      : await tooLate(tx, quiz, { studentId, now });
  return { id, warnings: [...warnings, ...seenKeys] };
}

/** Says so if the quiz has closed for the student, and has shown its keys. Call it before the extension, which hides them again. */
async function keysSeen(
  db: Kysely<QuizzesTables>,
  quiz: QuizzesTable,
  { studentId, now }: { readonly studentId: string; readonly now: number },
): Promise<string[]> {
  const rules = await loadClassRules(db, [quiz.course_id]);
  const wereSeen =
    quiz.graded &&
    windowAt(rules.of(quiz, studentId), now) === "closed" &&
    wereKeysShown({ quiz, rules }, now) &&
    (await anyAttempt(db, quiz.id).executeTakeFirst()) !== undefined;
  return wereSeen ? ["Students may already have seen the correct answers."] : [];
}

/** Names the quizzes still to come that get no extra time from an accommodation for the whole course. */
async function unaffectedQuizzes(
  db: Kysely<QuizzesTables>,
  given: Accommodation,
  now: number,
): Promise<string[]> {
  const asOwn = await loadAsAssigned(db, given.courseId, given.studentId);
  const [first, ...others] = (await quizzesIn(db, [given.courseId]))
    .map(asOwn)
    .filter(
      (quiz) =>
        quiz.graded &&
        (quiz.closes_at ?? Infinity) > now &&
        ineffectiveExtras(quiz, { ...given, extraAttempts: 0 }).length > 0,
    );
  if (first === undefined) return [];
  const more = others.length === 0 ? "" : ` and ${others.length} more`;
  return [`Extra time has no effect on quizzes without a time limit: “${first.title}”${more}.`];
}

/** Returns a warning if the student has no attempt in which to use the accommodation. */
async function tooLate(
  db: Kysely<QuizzesTables>,
  quiz: QuizzesTable,
  { studentId, now }: { readonly studentId: string; readonly now: number },
): Promise<string[]> {
  const attempts = await attemptsOf(db, quiz.id, studentId);
  const obstacle = obstacleOf(await loadRules(db, quiz, studentId), attempts.length, now);
  if (obstacle === null || obstacle === "quiz_not_open" || attempts.some((row) => row.submitted_at === null))
    return [];
  if (obstacle === "quiz_closed")
    return [
      "This has no effect yet, because the quiz is still closed for this student. Choose a later closing date.",
    ];
  return [
    "This has no effect yet, because the student has no attempts left. Allow another, or reopen one that ran out of time with Add time.",
  ];
}

/** Refuses what would silently have no effect. */
function requireUseful(given: Accommodation, quiz: QuizzesTable | undefined): void {
  const { timeFactor, extraMinutes, extraAttempts, opensAt, closesAt, lateDays } = given;
  const hasDates = opensAt !== null || closesAt !== null;
  if (!hasDates && timeFactor === null && extraMinutes + extraAttempts + lateDays === 0)
    throw invalidField("timeFactor", "Enter more time or more attempts.");
  const [ineffective] = quiz === undefined ? [] : ineffectiveExtras(quiz, given);
  if (ineffective !== undefined) throw invalidField(ineffective.field, ineffective.message);
  if (hasDates && quiz === undefined) throw invalidField("quizId", "Choose the quiz that the dates are for.");
  if (opensAt !== null && opensAt >= (quiz?.opens_at ?? 0))
    throw invalidField(
      "opensAt",
      "The quiz has opened for everyone by then. Choose an earlier time, or leave this empty.",
    );
  if (closesAt !== null && closesAt <= (quiz?.closes_at ?? Infinity))
    throw invalidField(
      "closesAt",
      "The quiz hasn't closed by then. Choose a later time, or leave this empty.",
    );
}
