/** While an attempt in a room runs, the student is locked out of everything else. `courses/work/exam-room.ts` applies that. */

import { z } from "zod";
import { hasCome, type Time } from "#base/time.ts";
import { hourMs } from "#base/time-units.ts";
import type { Viewing } from "#contributions/subject.ts";
import { examLocks } from "#contributions/work-limits.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Question } from "#kernel/declare/policy.ts";
import { signedIn } from "#kernel/declare/policy.ts";
import type { Parameter } from "#kernel/declare/prepared.ts";
import { prepared } from "#kernel/declare/prepared.ts";
import { isVisibleToStudents } from "#slices/activities/api.ts";
import { roleOf, runningAmong } from "#slices/courses/api.ts";
import { loadRules } from "../accommodations/rules.ts";
import { isInSession, isRunning } from "../attempts/holder.ts";
import { quizzesByIds, quizzesIn } from "../quiz/quizzes.ts";
import { operation, type QuizAttemptsTable, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { examCookieOf } from "./exam-browser.ts";
import { isInRoom, unmetRequirement } from "./requirements.ts";

/** Enough for double time in a four-hour exam. It frees a student whose attempt has no deadline. */
const lockMsMax = 8 * hourMs;

/** Whether an attempt locks its student, if it's running. */
export function isLocking(
  attempt: Pick<QuizAttemptsTable, "is_unlocked" | "started_at">,
  quiz: QuizzesTable,
  now: Time,
): boolean {
  return isInRoom(quiz) && !attempt.is_unlocked && !hasCome(attempt.started_at + lockMsMax, now);
}

const openAttempts = prepared<QuizzesTables>()((db, p: Parameter<{ readonly studentId: string }>) =>
  db
    .selectFrom("quiz_attempts")
    .selectAll()
    .where("student_id", "=", p("studentId"))
    .where("submitted_at", "is", null)
    .orderBy("id", "desc"),
);
const openAttemptsOf = oncePerSnapshot((database, studentId: string) =>
  openAttempts(database, { studentId }),
);

/**
 * The attempt that locks the person who is signed in. Viewing the school as someone else is no way out.
 * The newest counts, or staff who lock an older one again could take over another course's exam.
 */
async function lockingAttempt({ database, actor, now }: Viewing) {
  if (actor.kind !== "person") return null;
  const db = tablesOf<QuizzesTables>(database);
  const studentId = actor.view?.viewerId ?? actor.personId;
  for (const attempt of await openAttemptsOf(db, studentId)) {
    const [quiz] = await quizzesByIds(db, [attempt.quiz_id]);
    if (quiz === undefined || !isLocking(attempt, quiz, now)) continue;
    if (!isRunning(attempt, await loadRules(db, quiz, studentId), now)) continue;
    // Only lock a student who can still reach the quiz. Otherwise they couldn't submit the attempt to end the lock.
    const isReachable =
      (await roleOf(db, quiz.course_id, studentId)) === "student" &&
      (await runningAmong(db, [quiz.course_id])).size > 0 &&
      (await isVisibleToStudents(db, quiz));
    if (isReachable) return { attempt, quiz };
  }
  return null;
}

export const quizLocks = examLocks(async (question) => {
  const { database, actor, origin } = question;
  const locking = await lockingAttempt(question);
  if (locking === null) {
    // Requests from Safe Exam Browser are restricted no matter who is signed in, or a student could sign in there as a friend.
    const { courseId } = examCookieOf(origin);
    if (courseId === undefined) return null;
    const activityIds = (await quizzesIn(database, [courseId])).flatMap((quiz) =>
      quiz.requires_exam_browser ? quiz.id : [],
    );
    const message = "Safe Exam Browser only opens the exam. Quit it to use anything else.";
    return { courseId, activityIds, hasAttempt: false, isHere: true, message };
  }
  const { attempt, quiz } = locking;
  const { title } = quiz;
  // A copied session that is used outside the exam room doesn't count as here either. Live rooms have no `origin`, so they skip
  // that check.
  const isHere =
    isInSession(attempt, actor) &&
    (origin === undefined || (await unmetRequirement(quiz, question)) === null);
  const message = isHere
    ? `You're taking “${title}”. Everything else is paused until you submit it.`
    : `You're taking “${title}” in another browser. Everything else is paused until you submit it. If you can't get back to it, ask a proctor.`;
  return { courseId: quiz.course_id, activityIds: [quiz.id], hasAttempt: true, isHere, message };
});

export const getExamLock = operation({
  name: "quizzes.getExamLock",
  summary: "Says which exam in a room you're taking, while everything else is paused.",
  kind: "read",
  priority: "high",
  input: z.strictObject({}),
  output: z.object({
    exam: z
      .object({ courseId: z.string(), quizId: z.string(), attemptId: z.string(), title: z.string() })
      .nullable()
      .meta({ description: "Null if you aren't taking one." }),
  }),
  policy: signedIn,
  async handle({ actor, db, now }) {
    const { attempt, quiz } = (await lockingAttempt({ database: db, actor, now })) ?? {};
    if (attempt === undefined || quiz === undefined) return { exam: null };
    return { exam: { courseId: quiz.course_id, quizId: quiz.id, attemptId: attempt.id, title: quiz.title } };
  },
});

/** For `openInExamRoom`: whether an operation on a quiz, an attempt or an answer's file is about one of these quizzes. */
export async function isOfExam(
  quizIds: readonly string[],
  {
    row,
  }: { readonly row?: { readonly id: string; readonly quiz_id?: string; readonly attempt_id?: string } },
  { database, input }: Question<{ readonly id?: string }>,
): Promise<boolean> {
  if (row?.attempt_id === undefined) {
    const quizId = row?.quiz_id ?? row?.id ?? input.id;
    return quizId !== undefined && quizIds.includes(quizId);
  }
  const { quiz_id } = await tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_attempts")
    .select("quiz_id")
    .where("id", "=", row.attempt_id)
    .executeTakeFirstOrThrow();
  return quizIds.includes(quiz_id);
}
