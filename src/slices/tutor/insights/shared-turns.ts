/**
 * Decides which of the students' questions instructors learn about, and with whose name. All insights start here, and
 * none returns the time or id of a turn, or keeps their order: those could be matched with who was online.
 */

import type { ExpressionBuilder, Kysely } from "kysely";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { InCourse } from "#slices/courses/api.ts";
import { courseIdField, visibleStudents } from "#slices/courses/api.ts";
import type { Outcome } from "../pipeline/chunks.ts";
import { schoolRow } from "../rules/stored-rules.ts";
import { type TutorTables, type TutorTurnsTable, turnTexts } from "../tables.ts";

/** Insights cover this many of the latest questions. */
export const turnsMax = 3_000;
/** A question without a name could be from any of this many students (k-anonymity; Sweeney, 2002). */
const crowdMin = 3;
const questionLengthMax = 500;

const Period = z.enum(["week", "month", "year"]).meta({ id: "TutorPeriod" });
const daysOf = { week: 7, month: 30, year: 365 };

/** The input fields of all insights. */
export const scopeFields = { courseId: courseIdField, period: Period.default("month") };
export interface Scope {
  readonly courseId: string;
  readonly period: z.output<typeof Period>;
}

export type Result = "answered" | "hinted" | "unanswered" | "off_topic";

/** What each outcome counts as. Those with null stay between the student and the tutor. */
const results: Readonly<Record<string, Result | null>> = {
  quoted: "answered",
  written: "answered",
  hint: "hinted",
  closest: "unanswered",
  outside: "unanswered",
  not_in_materials: "unanswered",
  no_materials: "unanswered",
  off_topic: "off_topic",
  asked_back: null,
  small_talk: null,
  declined: null,
  school_facts: null,
  distress: null,
} satisfies Record<Outcome, Result | null>;

const columns = [
  "id",
  "person_id",
  "question",
  "verdict",
  "source_kind",
  "source_id",
  "source_place",
  "source_heading",
  "work_id",
  "rating",
  "rating_comment",
  "duration_ms",
  "asked_at",
] as const;

export interface SharedTurn extends Pick<TutorTurnsTable, (typeof columns)[number]> {
  readonly result: Result;
  readonly isNamed: boolean;
}

/** The turns of a course that instructors may learn about, newest first, and whether older ones were left out. */
export async function sharedTurns(
  db: Kysely<TutorTables>,
  { courseId, period }: Scope,
  now: number,
  found: InCourse,
) {
  const own = await visibleStudents(db, found);
  // In whole days, or the moment at which a question disappears would tell when it was asked.
  const today = now - (now % dayMs);
  const namesSince = (await schoolRow(db)).names_shown_at;
  const withFiles = db
    .selectFrom("tutor_attachments")
    .select("conversation_id")
    .where("course_id", "=", courseId)
    .where("conversation_id", "is not", null);
  const rows = await db
    .selectFrom("tutor_turns")
    .select(columns)
    .where("course_id", "=", courseId)
    .where("asked_at", ">=", today - daysOf[period] * dayMs)
    .where("by_student", "=", true)
    .where((each) => each.not(follows(each, courseId, "distress", "school_facts")))
    .where("conversation_id", "not in", withFiles)
    .orderBy("asked_at", "desc")
    .orderBy("id", "desc")
    .limit(turnsMax)
    .execute();
  const turns = (await turnTexts.decrypt(db, rows)).flatMap((row): SharedTurn[] => {
    const result = results[row.verdict] ?? null;
    // Go by when the question was asked, which is before the turn was stored. What counts is whether the student had been told by
    // then that names are shown.
    const began = row.asked_at - row.duration_ms;
    // A question about graded work can contain that work, which may be graded anonymously.
    const isNamed =
      namesSince !== null && began > namesSince && row.work_id === null && (own?.has(row.person_id) ?? true);
    const question = row.question.slice(0, questionLengthMax).toWellFormed();
    return result === null ? [] : [{ ...row, question, result, isNamed }];
  });
  return {
    turns: inCrowd(turns, today),
    isPartial: rows.length === turnsMax,
    showsNames: namesSince !== null,
  };
}

/**
 * Holds back an anonymous question until enough other students have asked after it. From the next day on, students who asked
 * before it count too.
 */
function inCrowd(turns: readonly SharedTurn[], today: number): SharedTurn[] {
  const hasCrowd = countStudents(turns.filter(({ isNamed }) => !isNamed)) >= crowdMin;
  const askedSince = new Set<string>();
  return turns.filter(({ isNamed, person_id, asked_at }) => {
    if (isNamed) return true;
    askedSince.add(person_id);
    return askedSince.size >= crowdMin || (hasCrowd && asked_at < today);
  });
}

/**
 * Groups the turns by student. A student's named turns form a separate group, so that no count ties their name to an anonymous
 * question.
 */
export function byStudent(turns: readonly SharedTurn[]): SharedTurn[][] {
  return [...Map.groupBy(turns, ({ person_id, isNamed }) => `${person_id} ${isNamed}`).values()];
}

export function countStudents(turns: readonly SharedTurn[]): number {
  return byStudent(turns).length;
}

type Turns = ExpressionBuilder<TutorTables, "tutor_turns">;

/** Whether this turn or an earlier one of its conversation had one of these outcomes. Later turns can refer to what was said there. */
export function follows(each: Turns, courseId: string, ...outcomes: Outcome[]) {
  return each.exists(turnsSoFar(each, courseId).where("earlier.verdict", "in", outcomes));
}

/** Whether the student had sent selected text by then. It can be from their own notes. */
export function followsSelection(each: Turns, courseId: string) {
  return each.exists(turnsSoFar(each, courseId).where("earlier.selection", "<>", ""));
}

function turnsSoFar({ selectFrom }: Turns, courseId: string) {
  return selectFrom("tutor_turns as earlier")
    .select("earlier.id")
    .where("earlier.course_id", "=", courseId)
    .whereRef("earlier.conversation_id", "=", "tutor_turns.conversation_id")
    .whereRef("earlier.id", "<=", "tutor_turns.id");
}
