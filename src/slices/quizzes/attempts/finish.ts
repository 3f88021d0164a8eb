/** Ends attempts: when students submit them, at their deadline whether anyone is online or not, and when their course is archived. */
import { type Kysely, sql } from "kysely";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { archivedSince, loadAssigned } from "#slices/courses/api.ts";
import { deadlineOf, loadClassRules, loadRules, type QuizRules } from "../accommodations/rules.ts";
import { attemptSubmitted } from "../events.ts";
import type { QuizAttemptsTable, QuizzesTables } from "../tables.ts";
import { isRunning } from "./holder.ts";
import { scoreAttempt } from "./scoring.ts";

/** These share a commit. More would hold up the answers of students who still have time. */
const submittedTogether = 10;

/** Submits and scores an attempt, unless that has happened. Returns when it counts as submitted. */
export async function finishAttempt(
  step: Step<QuizzesTables>,
  attempt: QuizAttemptsTable,
  rules: QuizRules,
): Promise<number> {
  const { id, started_at, submitted_at } = attempt;
  if (submitted_at !== null) return submitted_at;
  // An instructor can move the closing date to before the start.
  const at = Math.max(started_at, Math.min(step.now, deadlineOf(rules, started_at) ?? Infinity));
  const by = isRunning(attempt, rules, step.now) ? "student" : "deadline";
  await step.tx
    .updateTable("quiz_attempts")
    .set({ submitted_at: at, submitted_by: by })
    .where("id", "=", id)
    .execute();
  await scoreAttempt(step, attempt);
  step.emit(attemptSubmitted, {
    attemptId: id,
    quizId: attempt.quiz_id,
    courseId: attempt.course_id,
    studentId: attempt.student_id,
  });
  return at;
}

/** Submits attempts whose time is up. Late answers are refused by the clock, so it doesn't matter when this runs. */
export const submitOverdue = scheduleFor<QuizzesTables>()({
  name: "quizzes.submitOverdue",
  everyMs: 2_000,
  async run({ read, write, now }) {
    const overdue = await read(async (db) => {
      const courseIds = (await openAttempts(db).select("course_id").distinct().execute()).map(
        (row) => row.course_id,
      );
      return [
        ...new Set([
          ...(await overdueIds(db, courseIds, now)),
          ...(await idsInArchivedCourses(db, courseIds)),
        ]),
      ];
    });
    await Promise.all(
      overdue.slice(0, submittedTogether).map((id) => write((step) => finishIfOverdue(step, id))),
    );
    return overdue.length > submittedTogether;
  },
});

const openAttempts = (db: Kysely<QuizzesTables>) =>
  db.selectFrom("quiz_attempts").where("submitted_at", "is", null);

async function overdueIds(
  db: Kysely<QuizzesTables>,
  courseIds: readonly string[],
  now: number,
): Promise<string[]> {
  const assigned = await loadAssigned(db, courseIds, []);
  const closedForSome = [...assigned.ids].filter((id) =>
    assigned.all(id).some(({ closesAt }) => closesAt !== null && closesAt <= now),
  );
  // Accommodations only add time, so these limits find all candidates.
  const rows = await db
    .selectFrom("quiz_attempts as attempt")
    .innerJoin("quizzes as quiz", "quiz.id", "attempt.quiz_id")
    .select(["attempt.id as attemptId", "student_id", "started_at", "submitted_at"])
    .select(["quiz.id", "quiz.course_id", "opens_at", "closes_at", "time_limit_minutes", "attempts_max"])
    .where("submitted_at", "is", null)
    .where((each) =>
      each.or([
        each("closes_at", "<=", now),
        each(sql<number>`started_at + time_limit_minutes * 60000`, "<=", now),
        ...(closedForSome.length === 0 ? [] : [each("quiz.id", "in", closedForSome)]),
      ]),
    )
    .execute();
  const rules = await loadClassRules(db, [...new Set(rows.map((row) => row.course_id))]);
  return rows
    .filter((row) => !isRunning(row, rules.of(row, row.student_id), now))
    .map((row) => row.attemptId);
}

/** No one can submit there, so without a deadline these would stay open and ungraded forever. */
async function idsInArchivedCourses(
  db: Kysely<QuizzesTables>,
  courseIds: readonly string[],
): Promise<string[]> {
  const archived = await archivedSince(db, courseIds);
  if (archived.size === 0) return [];
  const rows = await openAttempts(db)
    .select("id")
    .where("course_id", "in", [...archived.keys()])
    .execute();
  return rows.map(({ id }) => id);
}

/** Looks again, because the student may just have been given more time. */
async function finishIfOverdue(step: Step<QuizzesTables>, id: string): Promise<void> {
  const { tx, now } = step;
  const attempt = await tx.selectFrom("quiz_attempts").selectAll().where("id", "=", id).executeTakeFirst();
  const quiz =
    attempt &&
    (await tx.selectFrom("quizzes").selectAll().where("id", "=", attempt.quiz_id).executeTakeFirst());
  if (attempt === undefined || quiz === undefined) return;
  const own = await loadRules(tx, quiz, attempt.student_id);
  const archivedAt = (await archivedSince(tx, [quiz.course_id])).get(quiz.course_id);
  const rules =
    archivedAt === undefined ? own : { ...own, closesAt: Math.min(archivedAt, own.closesAt ?? Infinity) };
  if (!isRunning(attempt, rules, now)) await finishAttempt(step, attempt, rules);
}
