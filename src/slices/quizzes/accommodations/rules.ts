/**
 * When, how long and how often a student can take a quiz. Every page, list and deadline asks here, so that no one is
 * told one time and given another.
 */

import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import type { Assigned, Dates } from "#contributions/assigned.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { decideDates, loadAssigned } from "#slices/courses/api.ts";
import { attemptsMax, minutesMax } from "../quiz/settings-schema.ts";
import type { QuizAccommodationsTable, QuizzesTable, QuizzesTables } from "../tables.ts";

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

export type RuledQuiz = Pick<
  QuizzesTable,
  "id" | "course_id" | "opens_at" | "closes_at" | "time_limit_minutes" | "attempts_max"
>;

/** The dates that can differ by section or student. */
export const datesOfQuiz = (quiz: RuledQuiz) => ({ opensAt: quiz.opens_at, closesAt: quiz.closes_at });

/** Leaves out the sittings that end before another begins. Joining them would keep an exam open for the days in between. */
function lastSittings(quiz: RuledQuiz, assigned: readonly Dates[]): Dates[] {
  const sittings = assigned.map((own) => decideDates(datesOfQuiz(quiz), [own]));
  const lastOpening = Math.max(...sittings.map(({ opensAt }) => opensAt ?? 0));
  return sittings.filter(({ closesAt }) => closesAt === null || closesAt > lastOpening);
}

/** The quiz with the dates that a student was assigned, before accommodations. */
export function asAssigned<Quiz extends RuledQuiz>(quiz: Quiz, assigned: readonly Dates[]): Quiz {
  const { opensAt, closesAt } = decideDates(datesOfQuiz(quiz), lastSittings(quiz, assigned));
  return opensAt === quiz.opens_at && closesAt === quiz.closes_at
    ? quiz
    : { ...quiz, opens_at: opensAt, closes_at: closesAt };
}

/**
 * The rules for a student with these assigned dates and accommodations, which may include some for other quizzes. The
 * quiz's time factor replaces the course's. Extra minutes and attempts add up. Dates only ever widen the window.
 */
export function rulesFor(
  row: RuledQuiz,
  assigned: readonly Dates[],
  accommodations: readonly QuizAccommodationsTable[],
): QuizRules {
  const quiz = asAssigned(row, assigned);
  const general = accommodations.find(({ scope_id }) => scope_id === quiz.course_id);
  const own = accommodations.find(({ scope_id }) => scope_id === quiz.id);
  const timePercent = own?.time_percent ?? general?.time_percent ?? 100;
  const extraMinutes = (own?.extra_minutes ?? 0) + (general?.extra_minutes ?? 0);
  const extraAttempts = (own?.extra_attempts ?? 0) + (general?.extra_attempts ?? 0);
  const base = quiz.time_limit_minutes;
  const scaled = scaledMinutes(quiz) ?? 0;
  const addedMinutes = Math.ceil((scaled * timePercent) / 100) - scaled + extraMinutes;
  const { opensAt, closesAt } = decideDates(datesOfQuiz(quiz), [], {
    opensAt: own?.opens_at ?? null,
    closesAt: own?.closes_at ?? null,
    addedMs: addedMinutes * minuteMs,
  });
  return {
    opensAt,
    closesAt,
    hasOwnDates: opensAt !== quiz.opens_at || closesAt !== quiz.closes_at,
    timeLimitMinutes: base === null ? null : base + addedMinutes,
    baseMinutes: base,
    timeFactor: timePercent / 100,
    extraMinutes,
    attemptsMax: quiz.attempts_max === null ? null : Math.min(attemptsMax, quiz.attempts_max + extraAttempts),
    extraAttempts,
  };
}

/**
 * The minutes that a time factor multiplies: the time limit, or else the time from opening to closing. Null if there
 * is neither, or the quiz is open for more than a day, because then time isn't what limits students.
 */
export function scaledMinutes({ time_limit_minutes, opens_at, closes_at }: RuledQuiz): number | null {
  if (time_limit_minutes !== null || opens_at === null || closes_at === null) return time_limit_minutes;
  const minutes = Math.max(1, Math.round((closes_at - opens_at) / minuteMs));
  return minutes <= minutesMax ? minutes : null;
}

/** Whether a quiz has a time limit or a closing date, to which minutes can be added. */
export const hasDeadline = (quiz: RuledQuiz): boolean =>
  quiz.time_limit_minutes !== null || quiz.closes_at !== null;

/** A student's accommodations in all courses. */
export const accommodationsOf = prepared<QuizzesTables>()((db, p: Parameter<{ studentId: string }>) =>
  db.selectFrom("quiz_accommodations").selectAll().where("student_id", "=", p("studentId")),
);

/** The rules that apply to one student. */
export async function loadRules(
  db: Kysely<QuizzesTables>,
  quiz: RuledQuiz,
  studentId: string,
): Promise<QuizRules> {
  const assigned = await loadAssigned(db, [quiz.course_id], [studentId]);
  return rulesFor(quiz, assigned.of(quiz.id, studentId), await accommodationsOf(db, { studentId }));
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
  const own = await accommodationsOf(tablesOf<QuizzesTables>(database), { studentId });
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
  /** When someone last got an accommodation for the quiz after it had closed. 0 for never. */
  reopenedAt(quiz: RuledQuiz): number;
}

/** Loads the rules of everyone in these courses. */
export async function loadClassRules(
  db: Kysely<QuizzesTables>,
  courseIds: readonly string[],
): Promise<ClassRules> {
  const rows =
    courseIds.length === 0
      ? []
      : await db.selectFrom("quiz_accommodations").selectAll().where("course_id", "in", courseIds).execute();
  return classRulesOf(await loadAssigned(db, courseIds), rows);
}

/** The rules that follow from these assignees and accommodations. */
export function classRulesOf(assigned: Assigned, rows: readonly QuizAccommodationsTable[]): ClassRules {
  const byStudent = Map.groupBy(rows, (row) => row.student_id);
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
    closingDates(quiz) {
      const accommodated = [...byStudent.keys()].filter((id) => assigned.isFor(quiz.id, id));
      const all = [
        ...assigned.allDates(quiz.id, datesOfQuiz(quiz)),
        ...accommodated.map((id) => of(quiz, id)),
      ];
      // A quiz that is for no one is still to come.
      return all.length === 0 ? [Infinity] : [...new Set(all.map(({ closesAt }) => closesAt ?? Infinity))];
    },
  };
}

/** Whether a student can start an attempt at this time. */
export function windowAt({ opensAt, closesAt }: QuizRules, now: number): "upcoming" | "open" | "closed" {
  if (opensAt !== null && now < opensAt) return "upcoming";
  return closesAt !== null && now >= closesAt ? "closed" : "open";
}

/** When the time is up for an attempt, or null for never. */
export function deadlineOf({ timeLimitMinutes, closesAt }: QuizRules, startedAt: number): number | null {
  if (timeLimitMinutes === null) return closesAt;
  return Math.min(startedAt + timeLimitMinutes * minuteMs, closesAt ?? Infinity);
}
