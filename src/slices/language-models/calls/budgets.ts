/** How much a course and the school may spend in a month, in the school's currency. */
import type { Kysely } from "kysely";
import { studentsQuery } from "#slices/courses/api.ts";
import type { ModelRules } from "../schema.ts";
import type { LanguageModelsTables, ModelUsageTable } from "../tables.ts";

type Db = Kysely<LanguageModelsTables>;

/** A smaller course gets the share of this many students, so that instructors can prepare one that has none yet. */
const studentsMin = 10;

export async function countStudents(db: Db, courseId: string): Promise<number> {
  const { count } = await db
    .selectFrom(studentsQuery(db, courseId).where("ended_at", "is", null).as("students"))
    .select(({ fn }) => fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}

/**
 * Only the courses that have paid for a call this month or last month get a share. Otherwise, most of the budget would be
 * kept for courses that never use the model.
 */
export async function courseBudgetOf(db: Db, rules: ModelRules, course: ModelUsageTable): Promise<number> {
  if (rules.addsStudentBudgets) return rules.courseBudget + rules.studentBudget * course.students;
  if (!rules.sharesSchoolBudget) return rules.courseBudget;
  const lastMonth = Temporal.PlainYearMonth.from(course.month).subtract({ months: 1 }).toString();
  const rows = await db
    .selectFrom("language_model_usage")
    .select(["course_id", "students"])
    .where("month", "in", [lastMonth, course.month])
    .where("course_id", ">", "")
    .where("cost", ">", 0)
    .orderBy("month")
    .execute();
  const sizeOf = ({ students }: Pick<ModelUsageTable, "students">) => Math.max(studentsMin, students);
  const sizes = new Map([...rows, course].map((row) => [row.course_id, sizeOf(row)]));
  return (rules.schoolBudget * sizeOf(course)) / sizes.values().reduce((sum, size) => sum + size);
}

/** With `addsStudentBudgets`, it grows for everyone who has asked this month. */
export async function schoolBudgetOf(
  db: Db,
  rules: ModelRules,
  month: string,
  askerId: string,
): Promise<number> {
  if (!rules.addsStudentBudgets) return rules.schoolBudget;
  const { others } = await db
    .selectFrom("language_model_usage")
    .select(({ fn }) => fn.countAll().as("others"))
    .where("month", "=", month)
    .where("person_id", "!=", askerId)
    .executeTakeFirstOrThrow();
  return rules.schoolBudget + rules.studentBudget * (Number(others) + 1);
}
