import type { Kysely } from "kysely";
import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { GradeSteps, WorkState } from "#slices/activities/api.ts";
import {
  assignedStudents,
  onlyAmong,
  sectionFilterField,
  studentsByName,
  visibleStudents,
} from "#slices/courses/api.ts";
import { deadlineOf, QuizRules } from "../accommodations/rules.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { gradeOfAttempt, pointsOf } from "./grade.ts";
import { loadStudentResults } from "./student-results.ts";

const Filter = z.enum(["all", "in_progress", "submitted", "not_started"]).meta({ id: "QuizResultFilter" });

const QuizResult = z
  .object({
    studentId: z.string(),
    name: z.string(),
    state: WorkState,
    points: z.number().nullable().meta({
      description: "The quiz's own grade. Null until an attempt is fully graded. `steps` has what counts.",
    }),
    steps: GradeSteps.nullable(),
    rules: QuizRules,
    attempts: z.array(
      z.object({
        attemptId: z.string(),
        startedAt: z.int().meta({ description: "Milliseconds UTC." }),
        submittedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null while it's open." }),
        endsAt: z.int().nullable().meta({ description: "When its time is up. Milliseconds UTC." }),
        answered: z.int().nullable().meta({ description: "The saved answers, while it's open." }),
        toGrade: z.int(),
        points: z.number().nullable(),
      }),
    ),
  })
  .meta({ id: "QuizResult" });
export type QuizResult = z.output<typeof QuizResult>;

/** Lists the current students by name, including open attempts. */
export const listResults = operation({
  name: "quizzes.listResults",
  summary: "Lists each student's attempts and grade for a quiz.",
  kind: "read",
  input: z.strictObject({
    quizId: quizIdField,
    sectionId: sectionFilterField,
    filter: Filter.default("all"),
    search: z.string().max(100).optional().meta({ description: "Part of a name or email address." }),
    ...pageFields,
  }),
  output: pageOf(QuizResult),
  policy: isStaffOfQuiz,
  async handle({ input, found: { row: quiz, courseId, access }, db, slices, now }) {
    const among = onlyAmong(
      await studentsWith(db, quiz, input.filter),
      await visibleStudents(db, { courseId, access }, input.sectionId),
    );
    const page = await studentsByName(db, quiz.course_id, { ...input, among });
    const studentIds = page.items.map(({ personId }) => personId);
    const resultOf = await loadStudentResults({ database: db, slices, now }, [quiz], studentIds, "staff");
    const open = studentIds
      .flatMap((id) => resultOf(quiz, id).attempts)
      .filter((row) => row.submitted_at === null);
    const answered = await countAnswered(
      db,
      open.map(({ id }) => id),
    );
    const items = page.items.map(({ personId: studentId, name }) => {
      const { state, points, steps, rules, attempts } = resultOf(quiz, studentId);
      return {
        studentId,
        name,
        state,
        points: steps === null ? points : steps.workPoints,
        steps,
        rules,
        attempts: attempts.map((attempt) => ({
          attemptId: attempt.id,
          startedAt: attempt.started_at,
          submittedAt: attempt.submitted_at,
          endsAt: deadlineOf(rules, attempt.started_at),
          answered: answered.get(attempt.id) ?? null,
          toGrade: attempt.ungraded,
          points: pointsOf(gradeOfAttempt(quiz, attempt)),
        })),
      };
    });
    return { items, nextCursor: page.nextCursor };
  },
});

async function studentsWith(db: Kysely<QuizzesTables>, quiz: QuizzesTable, filter: z.output<typeof Filter>) {
  if (filter === "all") return assignedStudents(db, quiz.course_id, quiz.id);
  const rows = await db
    .selectFrom("quiz_attempts")
    .select("student_id")
    .where("quiz_id", "=", quiz.id)
    .$if(filter !== "not_started", (query) =>
      query.where("submitted_at", filter === "submitted" ? "is not" : "is", null),
    )
    .execute();
  const found = new Set(rows.map((row) => row.student_id));
  if (filter !== "not_started") return found;
  return new Set([...(await assignedStudents(db, quiz.course_id, quiz.id))].filter((id) => !found.has(id)));
}

async function countAnswered(
  db: Kysely<QuizzesTables>,
  attemptIds: readonly string[],
): Promise<Map<string, number>> {
  if (attemptIds.length === 0) return new Map();
  const rows = await db
    .selectFrom("quiz_answers")
    .select(({ fn }) => ["attempt_id", fn.count("response").as("count")])
    .where("attempt_id", "in", attemptIds)
    .groupBy("attempt_id")
    .execute();
  return new Map(rows.map((row) => [row.attempt_id, Number(row.count)]));
}
