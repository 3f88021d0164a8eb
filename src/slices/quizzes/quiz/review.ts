/** What students may see of submitted attempts. Pages, the gradebook, notifications and exports all ask here. */
import type { Kysely } from "kysely";
import { type ClassRules, loadClassRules, type RuledQuiz } from "../accommodations/rules.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import type { ReviewTime } from "./settings-schema.ts";

/** Each includes the ones before it, because it would reveal them. */
export interface Review {
  readonly grade: boolean;
  /** The questions, with the student's answers, points and comments. */
  readonly answers: boolean;
  /** The correct answers, and feedback that gives them away. */
  readonly solutions: boolean;
}

type ReviewedQuiz = RuledQuiz &
  Pick<QuizzesTable, "review_grade" | "review_answers" | "review_solutions" | "released_at">;

/** What students may see at this time. */
export async function loadReview(
  db: Kysely<QuizzesTables>,
  quiz: ReviewedQuiz,
  now: number,
): Promise<Review> {
  const rules = await loadClassRules(db, [quiz.course_id]);
  const grade = gradeShownFrom(quiz, rules) <= now;
  const answers = answersShownFrom(quiz, rules) <= now;
  return { grade, answers, solutions: answers && shownFrom(quiz.review_solutions, quiz, rules) <= now };
}

/** The same for one student. While they have an attempt open, earlier ones would give its answers away. */
export async function loadOwnReview(
  db: Kysely<QuizzesTables>,
  quiz: ReviewedQuiz,
  { studentId, now }: { readonly studentId: string; readonly now: number },
): Promise<Review> {
  const review = await loadReview(db, quiz, now);
  const isTaking = (await attemptsOf(db, quiz.id, studentId)).some((row) => row.submitted_at === null);
  const givesAway = isTaking || (review.answers && (await sharesItemWithOpenAttempt(db, quiz.id, studentId)));
  return givesAway ? { ...review, answers: false, solutions: false } : review;
}

/** Whether the student had an item in this quiz that a graded quiz is asking them now. */
async function sharesItemWithOpenAttempt(
  db: Kysely<QuizzesTables>,
  quizId: string,
  studentId: string,
): Promise<boolean> {
  const attempts = db
    .selectFrom("quiz_attempts as attempt")
    .select("attempt.id")
    .where("attempt.student_id", "=", studentId);
  const open = attempts
    .innerJoin("quizzes", "quizzes.id", "attempt.quiz_id")
    .where("graded", "=", 1)
    .where("submitted_at", "is", null);
  const items = db.selectFrom("quiz_answers").select("item_id");
  const shared = await items
    .where("attempt_id", "in", open)
    .where("item_id", "in", items.where("attempt_id", "in", attempts.where("attempt.quiz_id", "=", quizId)))
    .limit(1)
    .executeTakeFirst();
  return shared !== undefined;
}

/** From when students see their grades. Infinity if no such time is known. */
export function gradeShownFrom(quiz: ReviewedQuiz, rules: ClassRules): number {
  return shownFrom(quiz.review_grade, quiz, rules);
}

/** From when students see which of their answers were right. */
export function answersShownFrom(quiz: ReviewedQuiz, rules: ClassRules): number {
  return Math.max(gradeShownFrom(quiz, rules), shownFrom(quiz.review_answers, quiz, rules));
}

/** The same for the grade, the answers and the solutions. */
export function partsShownFrom(quiz: ReviewedQuiz, rules: ClassRules): number[] {
  return [quiz.review_grade, quiz.review_answers, quiz.review_solutions].map((time) =>
    shownFrom(time, quiz, rules),
  );
}

/** What the first hidden part of a student's review waits for. Null if nothing is hidden. */
export function reviewWaitsFor(
  quiz: ReviewedQuiz,
  own: Review,
  ofClass: Review,
): "open_attempt" | "never" | "release" | "close" | null {
  if (own.solutions) return null;
  if (ofClass.answers && !own.answers) return "open_attempt";
  const times = own.answers ? [quiz.review_solutions] : [quiz.review_grade, quiz.review_answers];
  if (times.includes("never")) return "never";
  return times.some((time) => needsRelease(time, quiz)) ? "release" : "close";
}

/** Whether grades stay hidden until an instructor releases them. */
export function gradeAwaitsRelease(quiz: ReviewedQuiz): boolean {
  return quiz.released_at === null && needsRelease(quiz.review_grade, quiz);
}

function needsRelease(time: ReviewTime, quiz: ReviewedQuiz): boolean {
  return time === "on_release" || (time === "after_close" && quiz.closes_at === null);
}

function shownFrom(time: ReviewTime, quiz: ReviewedQuiz, rules: ClassRules): number {
  if (time === "after_submit") return 0;
  if (time === "never") return Infinity;
  const released = quiz.released_at ?? Infinity;
  if (needsRelease(time, quiz)) return released;
  // Otherwise classmates could pass the answers to someone who has more time.
  return Math.min(released, Math.max(...rules.closingDates(quiz)));
}
