/** Ends attempts: when students submit them, at their deadline whether anyone is online or not, and when their course is archived. */

import type { Kysely } from "kysely";
import type { School } from "#contributions/subject.ts";
import { type AfterClosing, loadAfterClosing } from "#kernel/access/result-hold.ts";
import { watchGradesInStep } from "#kernel/contributions/grade-changes.ts";
import { NeedsFacts } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { type ActivityRow, gradesSharingLateDays, withActivities } from "#slices/activities/api.ts";
import { archivedSince } from "#slices/courses/api.ts";
import { deadlineOf, loadClassRules, loadRules, type QuizRules } from "../accommodations/rules.ts";
import { attemptSubmitted } from "../events.ts";
import type { QuizAttemptsTable, QuizzesTables } from "../tables.ts";
import { nameWaitingFiles } from "./answer-files.ts";
import { answersOf } from "./attempts.ts";
import { isRunning } from "./holder.ts";
import { scoreAttempt } from "./scoring.ts";
import { isUnscored, scoreAttemptJob } from "./unscored-answers.ts";

/** How many overdue attempts are submitted in one commit. More would hold up the answers of students who still have time. */
const submittedTogether = 10;

type Graded = Pick<ActivityRow, "graded">;

/**
 * When an attempt that runs out of time is submitted. In a graded quiz, that's at least a minute later, because its last
 * answers can still be waiting in a queue. Until then it has no result, and its questions stay secret everywhere.
 */
export function submitsAt(
  quiz: Graded,
  rules: QuizRules,
  startedAt: number,
  afterClosing: AfterClosing,
): number {
  const deadline = deadlineOf(rules, startedAt) ?? Infinity;
  return quiz.graded ? afterClosing(deadline) : deadline;
}

/** Whether the attempt's time is up, but it's too early to submit it. The schedule will. */
export async function awaitsLastAnswers(
  { tx, now }: Pick<Step<QuizzesTables>, "tx" | "now">,
  quiz: Graded,
  attempt: QuizAttemptsTable,
  rules: QuizRules,
): Promise<boolean> {
  if (attempt.submitted_at !== null || isRunning(attempt, rules, now)) return false;
  return now < submitsAt(quiz, rules, attempt.started_at, await loadAfterClosing(tx));
}

/** The time at which an attempt counts as submitted. An instructor can move the closing date to before its start. */
export const submittedAtOf = ({ started_at }: QuizAttemptsTable, rules: QuizRules, now: number) =>
  Math.max(started_at, Math.min(now, deadlineOf(rules, started_at) ?? Infinity));

/** Submits and scores an attempt, unless that has happened. Returns when it counts as submitted. */
export async function finishAttempt(
  step: Step<QuizzesTables>,
  attempt: QuizAttemptsTable,
  rules: QuizRules,
  { canPrepare = false } = {},
): Promise<number> {
  const { id, submitted_at } = attempt;
  if (submitted_at !== null) return submitted_at;
  const by = isRunning(attempt, rules, step.now) ? "student" : "deadline";
  if (by === "deadline") await nameWaitingFiles(step.tx, id);
  const answers = await answersOf(step.tx, id);
  if (answers.some(isUnscored)) {
    if (canPrepare) throw new NeedsFacts();
    await step.enqueue(scoreAttemptJob, { attemptId: id }, { courseId: attempt.course_id });
  }
  const at = submittedAtOf(attempt, rules, step.now);
  await step.tx
    .updateTable("quiz_attempts")
    .set({ submitted_at: at, submitted_by: by })
    .where("id", "=", id)
    .execute();
  await scoreAttempt(step, attempt, answers);
  step.emit(attemptSubmitted, {
    attemptId: id,
    quizId: attempt.quiz_id,
    courseId: attempt.course_id,
    studentId: attempt.student_id,
  });
  return at;
}

/** The other work that changes when a student finishes a quiz. Only a make-up has any: it frees the late days of its original. */
export const gradesOfFinishing = (school: School, quiz: ActivityRow, studentId: string) =>
  quiz.replaces === null ? null : gradesSharingLateDays(school, quiz, studentId);

/** Submits attempts whose time is up. An answer counts by when it arrived, so it doesn't matter when this runs. */
export const submitOverdue = scheduleFor<QuizzesTables>()({
  name: "quizzes.submitOverdue",
  everyMs: 2_000,
  async run({ read, write, now, services: { slices } }) {
    const ends = await read(endsOfOpenAttempts);
    const overdue = ends.filter(({ at }) => at <= now);
    if (overdue.length === 0) return { until: ends.reduce((first, { at }) => Math.min(first, at), Infinity) };
    await Promise.all(
      overdue.slice(0, submittedTogether).map(({ id }) => write((step) => finishIfOverdue(step, slices, id))),
    );
    return overdue.length > submittedTogether;
  },
});

/** When each open attempt has to end. No one can submit in an archived course, so those end even without a deadline. */
async function endsOfOpenAttempts(db: Kysely<QuizzesTables>): Promise<{ id: string; at: number }[]> {
  const attempts = await db
    .selectFrom("quiz_attempts")
    .select(["id", "course_id", "quiz_id", "student_id", "started_at"])
    .where("submitted_at", "is", null)
    .execute();
  if (attempts.length === 0) return [];
  const courseIds = [...new Set(attempts.map((row) => row.course_id))];
  const quizzes = await quizzesWithTrash(db, [...new Set(attempts.map((row) => row.quiz_id))]);
  const rules = await loadClassRules(db, courseIds);
  const archived = await archivedSince(db, courseIds);
  const afterClosing = await loadAfterClosing(db);
  return attempts.flatMap(({ id, course_id, quiz_id, student_id, started_at }) => {
    const quiz = quizzes.get(quiz_id);
    if (quiz === undefined) return [];
    return {
      id,
      at: archived.get(course_id) ?? submitsAt(quiz, rules.of(quiz, student_id), started_at, afterClosing),
    };
  });
}

/** An attempt also ends on time while its quiz is in the trash. */
async function quizzesWithTrash(db: Kysely<QuizzesTables>, ids: readonly string[]) {
  const rows = await db.selectFrom("quizzes").select(["id", "attempts_max"]).where("id", "in", ids).execute();
  return new Map((await withActivities(db, rows, { inTrash: true })).map((quiz) => [quiz.id, quiz]));
}

/** Looks again, because the student may just have been given more time, or a node may have reported waiting answers. */
async function finishIfOverdue(
  step: Step<QuizzesTables>,
  slices: readonly Slice[],
  id: string,
): Promise<void> {
  const { tx, now } = step;
  const attempt = await tx.selectFrom("quiz_attempts").selectAll().where("id", "=", id).executeTakeFirst();
  const quiz = attempt && (await quizzesWithTrash(tx, [attempt.quiz_id])).get(attempt.quiz_id);
  if (attempt === undefined || quiz === undefined) return;
  const own = await loadRules(tx, quiz, attempt.student_id);
  const archivedAt = (await archivedSince(tx, [quiz.course_id])).get(quiz.course_id);
  const rules =
    archivedAt === undefined ? own : { ...own, closesAt: Math.min(archivedAt, own.closesAt ?? Infinity) };
  if (isRunning(attempt, rules, now)) return;
  if (archivedAt === undefined && (await awaitsLastAnswers(step, quiz, attempt, rules))) return;
  const announce = await watchGradesInStep(
    step,
    slices,
    await gradesOfFinishing({ database: tx, slices }, quiz, attempt.student_id),
  );
  await finishAttempt(step, attempt, rules);
  await announce();
}
