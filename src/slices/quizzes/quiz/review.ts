/** What students may see of submitted attempts. Pages, the gradebook, notifications and exports all ask here. */

import type { Kysely } from "kysely";
import { hasCome, type Time } from "#base/time.ts";
import { activitiesByIds, type EndingActivity, loadOver, shownFrom } from "#slices/activities/api.ts";
import { type ClassRules, datesOfQuiz, loadClassRules, type RuledQuiz } from "../accommodations/rules.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { isInRoom } from "../exams/requirements.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { fixedIdsOf } from "./parts.ts";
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
  EndingActivity &
  Pick<
    QuizzesTable,
    | "graded"
    | "grade_release"
    | "review_answers"
    | "review_solutions"
    | "requires_exam_browser"
    | "requires_school_network"
  >;

/** What students may see at this time. */
export async function loadReview(db: Kysely<QuizzesTables>, quiz: ReviewedQuiz, now: Time): Promise<Review> {
  const rules = await loadClassRules(db, [quiz.course_id]);
  const grade = hasCome(gradeShownFrom(quiz, rules), now);
  const shows = async (time: ReviewTime, from: number) =>
    hasCome(from, now) &&
    (time !== "after_close" ||
      quiz.released_at !== null ||
      hasCome((await overWithRepeats(db, quiz, now)).at, now));
  const answers = await shows(quiz.review_answers, answersShownFrom(quiz, rules));
  const solutions =
    answers && (await shows(quiz.review_solutions, shownAt(quiz.review_solutions, quiz, rules)));
  return { grade, answers, solutions };
}

/** A make-up or duplicate only counts while it has one of the same questions or pools. */
async function overWithRepeats(db: Kysely<QuizzesTables>, quiz: ReviewedQuiz, now: Time) {
  const overOf = await loadOver({ database: db, now }, [quiz.course_id], async (work, repeat) => {
    const rows = await db
      .selectFrom("quizzes")
      .select("parts")
      .where("id", "in", [work.id, repeat.id])
      .execute();
    const [one = [], other = []] = rows.map(({ parts }) => [
      ...fixedIdsOf(parts),
      ...parts.flatMap(({ slots }) => slots.flatMap(({ draw }) => (draw ? JSON.stringify(draw.pool) : []))),
    ]);
    return one.some((asked) => other.includes(asked));
  });
  return overOf(quiz.id);
}

/** For staff: the quiz whose end the correct answers are waiting for, if any. It can be a make-up or a duplicate. */
export async function keysWaitFor(db: Kysely<QuizzesTables>, quiz: ReviewedQuiz, now: Time) {
  const times = [quiz.grade_release, quiz.review_answers, quiz.review_solutions];
  const waitsForEnd =
    times.includes("after_close") && !times.includes("never") && !times.includes("on_release");
  if (!waitsForEnd || (await loadReview(db, quiz, now)).solutions) return null;
  const { at, last } = await overWithRepeats(db, quiz, now);
  return { title: last?.title ?? "", until: at === Infinity ? null : at };
}

/** The same for one student. While they have an attempt open, earlier ones would give its answers away. */
export async function loadOwnReview(
  db: Kysely<QuizzesTables>,
  quiz: ReviewedQuiz,
  { studentId, now }: { readonly studentId: string; readonly now: Time },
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
  const running = await attempts.select("attempt.quiz_id").where("submitted_at", "is", null).execute();
  const quizzes = await activitiesByIds(
    db,
    running.map((row) => row.quiz_id),
  );
  const open = running.flatMap((row) =>
    quizzes.some(({ id, graded }) => id === row.quiz_id && graded) ? row.id : [],
  );
  if (open.length === 0) return false;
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
  return shownFrom(quiz.grade_release, quiz, () => rules.closingDates(quiz));
}

/** From when students see which of their answers were right. */
export function answersShownFrom(quiz: ReviewedQuiz, rules: ClassRules): number {
  return Math.max(
    gradeShownFrom(quiz, rules),
    shownAt(quiz.review_answers, quiz, rules),
    heldUntil(quiz, rules),
  );
}

/**
 * Whatever its settings say, a graded quiz's answers wait for the last section if it opens or closes at different times.
 * In a room, they wait until it closes or is released, because early finishers sit next to students who are still writing.
 */
function heldUntil(quiz: ReviewedQuiz, rules: ClassRules): number {
  const sittings = new Set(
    rules.assigned
      .allDates(quiz.id, datesOfQuiz(quiz))
      .map(({ opensAt, closesAt }) => `${opensAt} ${closesAt}`),
  );
  if (!quiz.graded) return 0;

  if (sittings.size < 2) return isInRoom(quiz) ? shownAt("after_close", quiz, rules) : 0;
  return rules.overAt(quiz);
}

/** The same for the grade, the answers and the solutions. */
export function partsShownFrom(quiz: ReviewedQuiz, rules: ClassRules): number[] {
  const held = heldUntil(quiz, rules);
  const keys = [quiz.review_answers, quiz.review_solutions].map((time) =>
    Math.max(held, shownAt(time, quiz, rules)),
  );
  return [gradeShownFrom(quiz, rules), ...keys];
}

/** What the first hidden part of a student's review waits for. Null if nothing is hidden. */
export function reviewWaitsFor(
  quiz: ReviewedQuiz,
  own: Review,
  { forAll, rules, now }: { readonly forAll: Review; readonly rules: ClassRules; readonly now: Time },
): "open_attempt" | "never" | "release" | "close" | null {
  if (own.solutions) return null;
  if (forAll.answers && !own.answers) return "open_attempt";
  const times = own.answers ? [quiz.review_solutions] : [quiz.grade_release, quiz.review_answers];
  if (times.includes("never")) return "never";
  const held = heldUntil(quiz, rules);
  if (!hasCome(held, now) && quiz.released_at !== null) return "close";
  return held === Infinity || times.some((time) => needsRelease(time, quiz, rules)) ? "release" : "close";
}

function needsRelease(time: ReviewTime, quiz: ReviewedQuiz, rules: ClassRules): boolean {
  return time === "on_release" || (time === "after_close" && rules.closingDates(quiz).includes(Infinity));
}

const shownAt = (time: ReviewTime, quiz: ReviewedQuiz, rules: ClassRules) =>
  shownFrom(time, quiz, () => [rules.overAt(quiz)]);
