import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { gradesOfActivity, minutesMax, postponeExtensions } from "#slices/activities/api.ts";
import { loadAssigned, postponeClosing } from "#slices/courses/api.ts";
import { recordAttempts } from "../attempts/facts.ts";
import { isRunning } from "../attempts/holder.ts";
import { accommodationGranted, quizUpdated } from "../events.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { withinAssistantLimits } from "../quiz/assistant-limits.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { quizIdField } from "../schema.ts";
import { job, operation, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { noDeadline } from "./no-effect.ts";
import { asAssigned, hasDeadline, loadClassRules } from "./rules.ts";

const reopenedTogether = 200;

/** After an outage, add the minutes since it began. Then everyone has at least the time that they had left. */
export const addTime = operation({
  name: "quizzes.addTime",
  summary: "Extends a quiz's time limit and closing date, and reopens the attempts that now have time left.",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({
    quizId: quizIdField,
    minutes: z
      .int()
      .min(0)
      .max(minutesMax)
      .meta({ description: "0 only reopens attempts, for example after an accommodation." }),
  }),
  output: z.object({ reopened: z.int().meta({ description: "How many attempts will reopen in a moment." }) }),
  policy: isStaffOfQuiz,
  changesGrades: gradesOfActivity,
  async handle({ input: { quizId, minutes }, found, actor, tx, now, emit, enqueue }) {
    const { row, courseId } = found;
    const assigned = (await loadAssigned(tx, [courseId], [])).all(quizId);
    if (minutes > 0 && !assigned.some((own) => hasDeadline(asAssigned(row, [own]))))
      throw invalidField("minutes", noDeadline);
    const limit = row.time_limit_minutes === null ? null : row.time_limit_minutes + minutes;
    if (limit !== null && limit > minutesMax)
      throw invalidField("minutes", `A time limit can be at most ${minutesMax} minutes. Add fewer.`);
    const addedMs = minutes * minuteMs;
    const reopened = await withinAssistantLimits({ tx, now, found }, async (reopens) => {
      const quiz = await quizRows.update({ tx, actor, now }, row, {
        time_limit_minutes: limit,
        closes_at: row.closes_at === null ? null : row.closes_at + addedMs,
      });
      await postponeExtensions(tx, quizId, addedMs);
      await postponeClosing(tx, quizId, addedMs);
      const { length } = await attemptsToReopen(tx, quiz, now);
      if (length > 0) reopens(quizId);
      return length;
    });
    emit(quizUpdated, { quizId, courseId });
    if (reopened > 0) await enqueue(reopenJob, { quizId }, { courseId });
    return { reopened };
  },
});

/** A large class has too many attempts for one command. */
export const reopenJob = job({
  name: "quizzes.reopenAttempts",
  title: "Reopen quiz attempts",
  lane: lanes.quick,
  inputSchema: z.object({ quizId: z.string() }),
  async run({ input: { quizId }, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write((step) => reopenSome(step, quizId));
    return {};
  },
});

async function reopenSome(step: Step<QuizzesTables>, quizId: string): Promise<boolean> {
  const [quiz] = await quizzesByIds(step.tx, [quizId]);
  if (quiz === undefined) return false;
  const attempts = await attemptsToReopen(step.tx, quiz, step.now);
  for (const { id, student_id: studentId } of attempts.slice(0, reopenedTogether)) {
    await reopenAttempt(step.tx, id);
    step.emit(accommodationGranted, { quizId, courseId: quiz.course_id, studentId });
  }
  return attempts.length > reopenedTogether;
}

/** Reopens a submitted attempt. Only call it for an attempt that `attemptsToReopen` has returned. */
export async function reopenAttempt(tx: Kysely<QuizzesTables>, id: string): Promise<void> {
  const { quiz_id, student_id } = await tx
    .updateTable("quiz_attempts")
    .set({ submitted_at: null, submitted_by: null, points_hundredths: null, ungraded: 0 })
    .where("id", "=", id)
    .returning(["quiz_id", "student_id"])
    .executeTakeFirstOrThrow();
  await recordAttempts(tx, quiz_id, student_id);
}

/**
 * Only a student's latest attempt can reopen, so that they never have two open. An attempt with an answer that a person has
 * graded stays closed, so that the graded answer can't change.
 */
export async function attemptsToReopen(db: Kysely<QuizzesTables>, quiz: QuizzesTable, now: number) {
  const attempts = await db
    .selectFrom("quiz_attempts")
    .select(["id", "student_id", "started_at", "submitted_by"])
    .where("quiz_id", "=", quiz.id)
    .orderBy("id")
    .execute();
  const graded = await db
    .selectFrom("quiz_answers")
    .select("attempt_id")
    .where("quiz_id", "=", quiz.id)
    .where("manual_hundredths", "is not", null)
    .execute();
  const gradedIds = new Set(graded.map((row) => row.attempt_id));
  const rules = await loadClassRules(db, [quiz.course_id]);
  const latest = new Map(attempts.map((row) => [row.student_id, row]));
  // After a merge of accounts, an earlier attempt can be the open one.
  const working = new Set(attempts.filter((row) => row.submitted_by === null).map((row) => row.student_id));
  return [...latest.values()].filter(
    (row) =>
      !working.has(row.student_id) &&
      row.submitted_by === "deadline" &&
      !gradedIds.has(row.id) &&
      isRunning({ ...row, submitted_at: null }, rules.of(quiz, row.student_id), now),
  );
}
