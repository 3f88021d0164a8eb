/** Counts answers and costs for each person, each course and the school, and decides whether there is room for more. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { idField, studentsQuery } from "#slices/courses/api.ts";
import { consentOf } from "../rules/purposes.ts";
import { covers, rulesOf } from "../rules/rules.ts";
import { batchShare, million } from "../schema.ts";
import type { LanguageModelsTables, ModelUsageTable } from "../tables.ts";
import { countStudents, courseBudgetOf, schoolBudgetOf } from "./budgets.ts";

/** The fields aren't named `personId` and `courseId`, because the audit trail would record those and show admins who asked when. */
export const Charge = z.strictObject({
  person: personField("the person who asked"),
  course: idField("the course"),
  day: z
    .string()
    .max(10)
    .regex(/^\d{4}-\d\d-\d\d$/)
    .meta({ description: "The day that it counts for." }),
  answers: z.int().min(-1).max(1).meta({ description: "1 for the first call of an answer." }),
  cost: z.int().meta({ description: "In millionths. Negative for a refund." }),
  isBatch: z.boolean().optional().meta({ description: "Work of a job, such as grading a class." }),
});
export type Charge = z.output<typeof Charge>;

/** With less than this left in a budget, it isn't worth starting an answer. */
export const smallCall = { inputTokens: 1_000, outputTokens: 100 };

export type Obstacle = "school_refused" | "student_refused" | "own_budget" | "limit_reached";

/** `2026-10` for a day in it. */
export function monthOf(day: string): string {
  return day.slice(0, 7);
}

/** Why a call isn't allowed, or null. Daily limits and personal budgets are for questions, so batches have none. */
export async function obstacleTo(
  db: Kysely<LanguageModelsTables>,
  charge: Charge,
  isHosted: boolean,
): Promise<Obstacle | null> {
  const rules = await rulesOf(db);
  if (!covers(rules.consent, isHosted)) return "school_refused";
  const isTeaching = isHosted && charge.isBatch === true && !(await isStudent(db, charge));
  if (!covers(await consentOf(db, charge.person, isTeaching), isHosted)) return "student_refused";
  const { person, course, school } = await usageAfter(db, charge);
  const hasAskedTooOften =
    charge.answers > 0 &&
    (person.day_answers > rules.studentAnswers || course.day_answers > rules.courseAnswers);
  if (!charge.isBatch && charge.cost > 0 && person.cost > rules.studentBudget * million) return "own_budget";
  if (!charge.isBatch && hasAskedTooOften) return "limit_reached";
  if (charge.cost <= 0) return null;
  const exceeds = ({ cost }: ModelUsageTable, budget: number) =>
    cost > (charge.isBatch ? batchShare : 1) * budget * million;
  if (exceeds(course, await courseBudgetOf(db, rules, course))) return "limit_reached";
  // Counting who has asked only matters beyond the school's own amount.
  const isOver =
    exceeds(school, rules.schoolBudget) &&
    exceeds(school, await schoolBudgetOf(db, rules, school.month, charge.person));
  return isOver ? "limit_reached" : null;
}

async function isStudent(db: Kysely<LanguageModelsTables>, { person, course }: Charge): Promise<boolean> {
  return (await studentsQuery(db, course).where("person_id", "=", person).executeTakeFirst()) !== undefined;
}

/** Adds a charge or a refund. */
export async function addUsage(tx: Kysely<LanguageModelsTables>, charge: Charge): Promise<void> {
  const { person, course, school } = await usageAfter(tx, charge);
  for (const row of charge.isBatch ? [course, school] : [person, course, school])
    await tx
      .insertInto("language_model_usage")
      .values(row)
      .onConflict((conflict) => conflict.column("id").doUpdateSet(row))
      .execute();
}

/** The usage rows of the person, the course and the school, as they would be after the charge. */
async function usageAfter(
  db: Kysely<LanguageModelsTables>,
  { person, course, day, answers, cost, isBatch }: Charge,
) {
  const month = monthOf(day);
  async function rowOf(personId: string | null, courseId: string | null): Promise<ModelUsageTable> {
    const id = `${month}:${personId ?? courseId ?? "school"}`;
    const empty = {
      id,
      month,
      person_id: personId,
      course_id: courseId,
      answers: 0,
      cost: 0,
      day,
      day_answers: 0,
      students: 0,
    };
    const saved =
      (await db.selectFrom("language_model_usage").selectAll().where("id", "=", id).executeTakeFirst()) ??
      empty;
    // An answer that began before midnight must not start the new day again.
    const row = day > saved.day ? { ...saved, day, day_answers: 0 } : saved;
    return {
      ...row,
      answers: row.answers + answers,
      day_answers: row.day_answers + (isBatch ? 0 : answers),
      cost: row.cost + cost,
      ...(courseId !== null && cost > 0 && { students: await countStudents(db, courseId) }),
    };
  }
  return {
    person: await rowOf(person, null),
    course: await rowOf(null, course),
    school: await rowOf(null, null),
  };
}
