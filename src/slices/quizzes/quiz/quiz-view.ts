/** Quizzes as lists and pages show them: with a student's own rules and grade, or with counts for instructors. */

import type { Kysely } from "kysely";
import { z } from "zod";
import type { Time } from "#base/time.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { type Actor, changedBy } from "#kernel/declare/actor.ts";
import { WorkState } from "#slices/activities/api.ts";
import {
  assignedDatesField,
  type InCourse,
  isAmong,
  loadAssigned,
  loadStaffDates,
  onlyAmong,
  studentIdsOf,
  studies,
  teaches,
  visibleStudents,
} from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { datesOfQuiz, QuizRules, rulesFor } from "../accommodations/rules.ts";
import { loadStudentResults } from "../results/student-results.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";

const QuizCounts = z
  .object({
    students: z.int(),
    submitted: z.int().meta({ description: "Students who have submitted an attempt." }),
    inProgress: z.int().meta({ description: "Open attempts." }),
    toGrade: z.int().meta({ description: "Answers that wait for a grader." }),
    attempts: z.int().meta({ description: "All attempts, including those of former students." }),
  })
  .meta({ id: "QuizCounts" });

export const QuizSummary = z
  .object({
    quizId: z.string(),
    courseId: z.string(),
    title: z.string(),
    isPublished: z.boolean(),
    isGraded: z.boolean(),
    itemCount: z.int(),
    pointsMax: z.number(),
    rules: QuizRules,
    assignedDates: assignedDatesField,
    mine: z
      .object({
        state: WorkState,
        points: z
          .number()
          .nullable()
          .meta({ description: "Before any curve. Null until you may see your grade." }),
      })
      .nullable()
      .meta({ description: "Only for students." }),
    counts: QuizCounts.nullable().meta({ description: "Only for people who teach." }),
  })
  .meta({ id: "QuizSummary" });
export type QuizSummary = z.output<typeof QuizSummary>;

/** Summarizes quizzes of one course that the reader may know of. */
export async function summariesOf(
  {
    db,
    actor,
    now,
    found,
    slices,
  }: { db: Kysely<QuizzesTables>; actor: Actor; now: Time; slices: Contributors; found: InCourse },
  quizzes: readonly QuizzesTable[],
): Promise<QuizSummary[]> {
  if (quizzes.length === 0) return [];
  const personId = changedBy(actor);
  const resultOf = studies(found.access)
    ? await loadStudentResults({ database: db, slices, now }, quizzes, [personId], "own")
    : null;
  const countsOf = teaches(found.access) ? await loadCounts(db, found, quizzes) : null;
  const staffDatesOf = await loadStaffDates(db, [found]);
  return quizzes.map((quiz) => {
    const own = resultOf?.(quiz, personId);
    return {
      quizId: quiz.id,
      courseId: quiz.course_id,
      title: quiz.title,
      isPublished: quiz.published,
      isGraded: quiz.graded,
      itemCount: quiz.item_count,
      pointsMax: fromHundredths(quiz.points_max_hundredths),
      rules: own?.rules ?? rulesFor(quiz, [], []),
      assignedDates: staffDatesOf(quiz, datesOfQuiz(quiz)),
      mine: own === undefined ? null : { state: own.state, points: own.points },
      counts: countsOf?.(quiz.id) ?? null,
    };
  });
}

async function loadCounts(db: Kysely<QuizzesTables>, found: InCourse, quizzes: readonly QuizzesTable[]) {
  const among = await visibleStudents(db, found);
  const students = onlyAmong(await studentIdsOf(db, found.courseId), among);
  const rows = await db
    .selectFrom("quiz_attempts")
    .select(["quiz_id", "student_id", "submitted_at", "ungraded"])
    .where(isAmong("student_id", among))
    .where(
      "quiz_id",
      "in",
      quizzes.map(({ id }) => id),
    )
    .execute();
  const assigned = await loadAssigned(db, [found.courseId]);
  const byQuiz = Map.groupBy(rows, (row) => row.quiz_id);
  return (quizId: string): z.output<typeof QuizCounts> => {
    const attempts = byQuiz.get(quizId) ?? [];
    const submitted = attempts.filter((row) => row.submitted_at !== null);
    return {
      students: [...students].filter((id) => assigned.isFor(quizId, id)).length,
      submitted: new Set(submitted.map((row) => row.student_id).filter((id) => students.has(id))).size,
      inProgress: attempts.filter((row) => row.submitted_at === null && students.has(row.student_id)).length,
      toGrade: submitted.reduce((sum, row) => sum + row.ungraded, 0),
      attempts: attempts.length,
    };
  };
}
