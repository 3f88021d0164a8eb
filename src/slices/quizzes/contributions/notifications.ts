/** Who is notified about quizzes and their results. */

import { type DueDate, notification } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { assignedDeadlines, courseTimeZone } from "#slices/courses/api.ts";
import { isVisibleToStudents } from "#slices/materials/api.ts";
import { addedMsMax } from "../accommodations/accommodation-schema.ts";
import { loadClassRules, loadRules } from "../accommodations/rules.ts";
import { accommodationGranted, quizAssigned, quizGraded, quizPublished, resultsReleased } from "../events.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { loadStudentResults } from "../results/student-results.ts";
import { quizSubject as about } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

const toStudent = (data: { courseId: string; quizId: string; studentId: string }, position: number) => ({
  courseId: data.courseId,
  id: data.quizId,
  to: { personId: data.studentId },
  oncePer: position,
});

export const quizNotifications = [
  notification({
    kind: "quiz_published",
    about,
    when: on([quizPublished, quizAssigned], ({ courseId, quizId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New quiz: ${title}`,
    because: "you're a student in the course",
    dueFor,
  }),
  notification({
    kind: "quiz_due_soon",
    about,
    when: { dates: closingBetween, owing },
    mail: "at_once",
    line: (title) => `Quiz closes soon: ${title}`,
    because: "you haven't taken a quiz yet",
    dueFor,
  }),
  notification({
    kind: "quiz_accommodation",
    about,
    when: on([accommodationGranted], toStudent),
    mail: "at_once",
    line: (title) => `Your time or attempts have changed: ${title}`,
    because: "an instructor changed a quiz's rules for you",
    dueFor,
  }),
  notification({
    kind: "quiz_results",
    about,
    when: on([resultsReleased], ({ courseId, quizId: id }, position) => ({
      courseId,
      id,
      to: { roles: ["student"] },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `Quiz results are available: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "quiz_graded",
    about,
    when: on([quizGraded], toStudent),
    mail: "at_once",
    line: (title) => `You have a new quiz grade: ${title}`,
    because: "you took this quiz",
  }),
];

async function dueFor(database: Database, personId: string, ids: readonly string[]) {
  const dates = new Map<string, { at: number; timeZone: string }>();
  for (const quiz of await quizzesByIds(database, ids)) {
    const { closesAt: at } = await loadRules(tablesOf(database), quiz, personId);
    if (at !== null) dates.set(quiz.id, { at, timeZone: await courseTimeZone(database, quiz.course_id) });
  }
  return dates;
}

async function closingBetween(
  database: Database,
  { from, to, limit }: { readonly from: number; readonly to: number; readonly limit: number },
): Promise<DueDate[]> {
  const db = tablesOf<QuizzesTables>(database);
  const extended = db.selectFrom("quiz_accommodations").select("scope_id").where("closes_at", ">", from);
  const assigned = (await assignedDeadlines(db, "closes_at", { from: from - addedMsMax, to })).map(
    ({ id }) => id,
  );
  const quizzes = await db
    .selectFrom("quizzes")
    .select(["id", "course_id", "opens_at", "closes_at", "time_limit_minutes", "attempts_max"])
    .where("published", "=", true)
    .where("graded", "=", true)
    .where((each) =>
      each.or([
        each.between("closes_at", from - addedMsMax, to),
        each("id", "in", extended),
        ...(assigned.length === 0 ? [] : [each("id", "in", assigned)]),
      ]),
    )
    .execute();
  const rules = await loadClassRules(db, [...new Set(quizzes.map((quiz) => quiz.course_id))]);
  return quizzes
    .flatMap((quiz) =>
      rules.closingDates(quiz).map((dueAt) => ({ id: quiz.id, courseId: quiz.course_id, dueAt })),
    )
    .filter(({ dueAt }) => dueAt > from && dueAt <= to)
    .sort((one, other) => one.dueAt - other.dueAt)
    .slice(0, limit);
}

async function owing(database: Database, { id, dueAt }: DueDate, studentIds: readonly string[]) {
  const [quiz] = await quizzesByIds(database, [id]);
  if (quiz === undefined || !(await isVisibleToStudents(database, quiz))) return [];
  const resultOf = await loadStudentResults(tablesOf(database), [quiz], studentIds, dueAt);
  return studentIds.filter((studentId) => {
    const { rules, isExpected, submittedAt } = resultOf(quiz, studentId);
    return isExpected && submittedAt === null && rules.closesAt === dueAt;
  });
}
