/**
 * When, how long and how often a student can take a quiz. Every page, list and deadline asks here, so that no one is
 * told one time and given another.
 */

import type { Kysely } from "kysely";
import { z } from "zod";
import { hasCome, type Time } from "#base/time.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Assigned, Dates } from "#contributions/assigned.ts";
import type { Database } from "#engines/store/port.ts";
import { type AfterClosing, loadAfterClosing } from "#kernel/access/result-hold.ts";
import type { DatedActivity, EndingActivity, ExtensionRow, Timing } from "#slices/activities/api.ts";
import {
  assignedDates,
  closedForAllAt,
  closingDates,
  datesOfAll,
  extensionsIn,
  extensionsOf,
  overAt,
  termsOf,
} from "#slices/activities/api.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { attemptsMax } from "../quiz/settings-schema.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";

export const QuizRules = z
  .object({
    opensAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
    closesAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
    hasOwnDates: z.boolean().meta({ description: "Whether an accommodation changes the dates." }),
    timeLimitMinutes: z
      .int()
      .nullable()
      .meta({ description: "`baseMinutes` × `timeFactor` + `extraMinutes`, rounded up. Null for no limit." }),
    baseMinutes: z.int().nullable().meta({ description: "The time limit for everyone." }),
    timeFactor: z.number(),
    extraMinutes: z.int(),
    attemptsMax: z.int().nullable().meta({ description: "Including extra attempts. Null for unlimited." }),
    extraAttempts: z.int(),
  })
  .meta({ id: "QuizRules" });
export type QuizRules = z.output<typeof QuizRules>;

export type RuledQuiz = DatedActivity & Pick<QuizzesTable, "attempts_max">;

/** Nothing is accepted late, so the closing date is the due date. */
export const quizTiming: Timing = { dates: ["opensAt", "closesAt"], isTimed: true };

/** The dates that can differ by section or student. */
export const datesOfQuiz = (quiz: RuledQuiz) => ({ opensAt: quiz.opens_at, closesAt: quiz.closes_at });

/** The quiz with the dates that a student was assigned, before accommodations. */
export function asAssigned<Quiz extends RuledQuiz>(quiz: Quiz, assigned: readonly Dates[]): Quiz {
  const { opensAt, closesAt } = assignedDates(quizTiming, quiz, assigned);
  return opensAt === quiz.opens_at && closesAt === quiz.closes_at
    ? quiz
    : { ...quiz, opens_at: opensAt, closes_at: closesAt };
}

/** The rules for a student with these assigned dates and accommodations, which may include some for other quizzes. */
export function rulesFor(
  quiz: RuledQuiz,
  assigned: readonly Dates[],
  accommodations: readonly ExtensionRow[],
): QuizRules {
  const {
    dates,
    base: usual,
    timePercent,
    extraMinutes,
    addedMinutes,
    extraAttempts,
  } = termsOf(quizTiming, quiz, assigned, accommodations);
  const { opensAt, closesAt } = dates;
  const base = quiz.time_limit_minutes;
  return {
    opensAt,
    closesAt,
    hasOwnDates: opensAt !== usual.opensAt || closesAt !== usual.closesAt,
    timeLimitMinutes: base === null ? null : base + addedMinutes,
    baseMinutes: base,
    timeFactor: timePercent / 100,
    extraMinutes,
    attemptsMax: quiz.attempts_max === null ? null : Math.min(attemptsMax, quiz.attempts_max + extraAttempts),
    extraAttempts,
  };
}

/** Whether a quiz has a time limit or a closing date, to which minutes can be added. */
export const hasDeadline = (quiz: RuledQuiz): boolean =>
  quiz.time_limit_minutes !== null || quiz.closes_at !== null;

/** The rules that apply to one student. */
export async function loadRules(
  db: Kysely<QuizzesTables>,
  quiz: RuledQuiz,
  studentId: string,
): Promise<QuizRules> {
  const assigned = await loadAssigned(db, [quiz.course_id], [studentId]);
  return rulesFor(quiz, assigned.of(quiz.id, studentId), await extensionsOf(db, { ownerId: studentId }));
}

/** Returns a function that gives the quizzes of a course the dates that this student was assigned. */
export async function loadAsAssigned(database: Database, courseId: string, studentId: string) {
  const assigned = await loadAssigned(database, [courseId], [studentId]);
  return (quiz: QuizzesTable) => asAssigned(quiz, assigned.of(quiz.id, studentId));
}

/** How much longer a student gets for everything that is timed in a course: 1.5 is time and a half. */
export async function courseTimeFactor(
  database: Database,
  courseId: string,
  studentId: string,
): Promise<number> {
  const own = await extensionsOf(database, { ownerId: studentId });
  return (own.find(({ scope_id }) => scope_id === courseId)?.time_percent ?? 100) / 100;
}

/** The rules of many quizzes and students. */
export interface ClassRules {
  of(quiz: RuledQuiz, studentId: string): QuizRules;
  readonly assigned: Assigned;
  /** The students who have an accommodation. */
  readonly accommodatedIds: readonly string[];
  /** Each date on which the quiz closes for someone. Infinity means never. */
  closingDates(quiz: RuledQuiz): number[];
  /** When the last of those has passed, and all answers that came in time have been saved. */
  closedForAllAt(quiz: RuledQuiz): number;
  /** When no one can take it anymore. Infinity if no such time is known. */
  overAt(quiz: RuledQuiz & EndingActivity): number;
  /** When someone last got an accommodation for the quiz after it had closed. 0 for never. */
  reopenedAt(quiz: RuledQuiz): number;
}

/** Loads the rules of everyone in these courses. */
export async function loadClassRules(
  db: Kysely<QuizzesTables>,
  courseIds: readonly string[],
): Promise<ClassRules> {
  return classRulesOf(
    await loadAssigned(db, courseIds),
    await extensionsIn(db, courseIds),
    await loadAfterClosing(db),
  );
}

/** The rules that follow from these assignees and accommodations. */
export function classRulesOf(
  assigned: Assigned,
  rows: readonly ExtensionRow[],
  afterClosing: AfterClosing,
): ClassRules {
  const byStudent = Map.groupBy(rows, (row) => row.owner_id);
  const of: ClassRules["of"] = (quiz, studentId) =>
    rulesFor(quiz, assigned.of(quiz.id, studentId), byStudent.get(studentId) ?? []);
  return {
    of,
    assigned,
    accommodatedIds: [...byStudent.keys()],
    reopenedAt: (quiz) =>
      Math.max(
        0,
        ...rows
          .filter(
            (row) =>
              row.scope_id === quiz.id &&
              row.updated_at >= (asAssigned(quiz, assigned.all(quiz.id)).closes_at ?? Infinity),
          )
          .map((row) => row.updated_at),
      ),
    overAt: (quiz) => overAt(quiz, datesOfAll(quizTiming, quiz, assigned, byStudent), afterClosing),
    closedForAllAt: (quiz) => closedForAllAt(datesOfAll(quizTiming, quiz, assigned, byStudent), afterClosing),
    closingDates: (quiz) => closingDates(datesOfAll(quizTiming, quiz, assigned, byStudent)),
  };
}

/** Whether a student can start an attempt at this time. */
export function windowAt({ opensAt, closesAt }: QuizRules, now: Time): "upcoming" | "open" | "closed" {
  if (opensAt !== null && !hasCome(opensAt, now)) return "upcoming";
  return closesAt !== null && hasCome(closesAt, now) ? "closed" : "open";
}

/** When the time is up for an attempt, or null for never. */
export function deadlineOf({ timeLimitMinutes, closesAt }: QuizRules, startedAt: number): number | null {
  if (timeLimitMinutes === null) return closesAt;
  return Math.min(startedAt + timeLimitMinutes * minuteMs, closesAt ?? Infinity);
}
