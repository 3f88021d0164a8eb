import type { Kysely } from "kysely";
import { z } from "zod";
import type { Time } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { keyRefusals, requireKeys } from "#slices/question-bank/api.ts";
import { loadRules, type QuizRules, windowAt } from "../accommodations/rules.ts";
import { bindDevice, isNewDevice, tellProctor } from "../exams/device.ts";
import { isInRoom } from "../exams/requirements.ts";
import { settingsOf } from "../quiz/quizzes.ts";
import { attemptsMax } from "../quiz/settings-schema.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { attemptsOf } from "./attempts.ts";
import { drawItems, drawRefusals } from "./draw.ts";
import { recordAttempts } from "./facts.ts";
import { awaitsLastAnswers, finishAttempt, gradesOfFinishing } from "./finish.ts";
import { holderOf, isInSession, isRunning } from "./holder.ts";
import { limitGuesses, passwordRefusals, requirePassword } from "./password.ts";
import { startsAttempt } from "./policy.ts";
import { attemptIdField, passwordField, Scoring, tabField } from "./schema.ts";

export const Obstacle = z
  .enum(["quiz_not_open", "quiz_closed", "no_attempts_left"])
  .meta({ id: "AttemptObstacle" });

const messages = {
  quiz_not_open: "This quiz isn't open yet.",
  quiz_closed: "This quiz has closed.",
  no_attempts_left: "You've used all your attempts.",
} as const;

/** Starts an attempt and its clock. If you have an open one, you get that, and it stays in its tab. */
export const startAttempt = operation({
  name: "quizzes.startAttempt",
  summary: "Starts an attempt at a quiz, or returns the one you have open.",
  kind: "command",
  priority: "high",
  queue: "attempts",
  input: z.strictObject({ quizId: quizIdField, tab: tabField, password: passwordField }),
  output: z.object({ attemptId: attemptIdField }),
  policy: startsAttempt,
  refusals: {
    ...passwordRefusals,
    ...drawRefusals,
    ...keyRefusals,
    quiz_not_open: "failed_precondition",
    quiz_closed: "failed_precondition",
    no_attempts_left: "failed_precondition",
    attempt_time_up: "failed_precondition",
  },
  // Check the dates and attempts before the password. Otherwise the limit on guesses would reveal whether a guess was right, even
  // when the quiz can't be started.
  async prepare(context) {
    const { found, actor, now, read } = context;
    if (found.row.password === null) return;
    await read((db) => requireStartable(db, found.row, { studentId: personOf(actor).personId, now }));
    limitGuesses(context, found.row);
  },
  // Starting an attempt ends an earlier one whose time is up.
  announcesGrades: ({ found, actor, ...school }) =>
    gradesOfFinishing(school, found.row, personOf(actor).personId),
  async handle(context) {
    const {
      input,
      found: { row: quiz, ...inCourse },
      actor,
      tx,
      now,
      newId,
      random,
    } = context;
    const { personId } = personOf(actor);
    const { rules, earlier, running } = await requireStartable(tx, quiz, { studentId: personId, now });
    if (running !== undefined) return { attemptId: running.id };
    requirePassword(quiz, input.password);
    for (const attempt of earlier) {
      if (await awaitsLastAnswers(context, quiz, attempt, rules))
        throw new Refusal(
          "attempt_time_up",
          "Your last attempt is still being submitted. Try again in a minute.",
        );
      await finishAttempt(context, attempt, rules);
    }

    const drawn = await drawItems(tx, quiz, { random, seen: await seenBy(tx, personId, quiz.course_id) });
    // An ungraded quiz would let the student test guesses for graded work that they have open, if both ask the same questions.
    if (!quiz.graded) {
      const itemIds = drawn.map(({ item_id }) => item_id);
      const practice = { ...inCourse, id: quiz.id, itemIds, isGraded: false, confirmed: { at: Infinity } };
      await requireKeys({ ...context, database: tx }, practice);
    }
    const attemptId = newId();
    const shared = {
      course_id: quiz.course_id,
      quiz_id: quiz.id,
      student_id: personId,
      points_hundredths: null,
    };
    await tx
      .insertInto("quiz_attempts")
      .values({
        ...shared,
        id: attemptId,
        number: earlier.length + 1,
        // A wait in the queue must not come off the time limit.
        started_at: context.runsAt,
        holder: holderOf(actor, input.tab),
        scoring: Scoring.parse(settingsOf(quiz)),
        points_max_hundredths: drawn.reduce((sum, item) => sum + item.points_max_hundredths, 0),
        ungraded: 0,
        is_unlocked: false,
      })
      .execute();
    if (isInRoom(quiz)) await bindDevice(context, { id: attemptId, device: null });
    const elsewhere = earlier.find(
      (attempt) =>
        isInSession(attempt, actor) &&
        (attempt.holder !== holderOf(actor, input.tab) || isNewDevice(attempt, context)),
    );
    if (elsewhere !== undefined) await tellProctor(tx, elsewhere);
    const blank = {
      ...shared,
      manual_hundredths: null,
      graded_at: null,
      grade_version: 0,
      attempt_id: attemptId,
      flagged: false,
      sequence: 0,
      tries: [],
    };
    await tx
      .insertInto("quiz_answers")
      .values(drawn.map((item) => ({ ...blank, ...item, id: newId() })))
      .execute();
    await recordAttempts(tx, quiz.id, personId);
    return { attemptId };
  },
});

/** The student's rules and attempts. Refuses unless one is running, or they can start another. */
async function requireStartable(
  db: Kysely<QuizzesTables>,
  quiz: QuizzesTable,
  { studentId, now }: { readonly studentId: string; readonly now: number },
) {
  const [rules, earlier] = await Promise.all([
    loadRules(db, quiz, studentId),
    attemptsOf(db, quiz.id, studentId),
  ]);
  const running = earlier.find((attempt) => isRunning(attempt, rules, now));
  const obstacle = running === undefined ? obstacleOf(rules, earlier.length, now) : null;
  if (obstacle !== null) throw new Refusal(obstacle, messages[obstacle], { kind: "failed_precondition" });
  return { rules, earlier, running };
}

/** Why a student who has `used` this many attempts can't start another, or null. */
export function obstacleOf(rules: QuizRules, used: number, now: Time): z.output<typeof Obstacle> | null {
  const window = windowAt(rules, now);
  if (window !== "open") return window === "closed" ? "quiz_closed" : "quiz_not_open";
  return used >= (rules.attemptsMax ?? attemptsMax) ? "no_attempts_left" : null;
}

/** All quizzes of the course count, so that an exam avoids what a student had in practice. */
async function seenBy(
  db: Kysely<QuizzesTables>,
  studentId: string,
  courseId: string,
): Promise<Map<string, number>> {
  const attempts = db
    .selectFrom("quiz_attempts")
    .select("id")
    .where("course_id", "=", courseId)
    .where("student_id", "=", studentId);
  const rows = await db
    .selectFrom("quiz_answers")
    .select((each) => ["item_id", each.fn.countAll().as("times")])
    .where("attempt_id", "in", attempts)
    .groupBy("item_id")
    .execute();
  return new Map(rows.map((row) => [row.item_id, Number(row.times)]));
}
