import type { Kysely } from "kysely";
import { invalidField } from "#kernel/declare/errors.ts";
import type { GradesTables } from "./tables.ts";

/** Refuses a category of another course, and names the field. */
export async function requireCategory(
  db: Kysely<GradesTables>,
  courseId: string,
  categoryId: string | null,
): Promise<void> {
  if (categoryId === null) return;
  const row = await db
    .selectFrom("grade_categories")
    .select("id")
    .where("id", "=", categoryId)
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  if (row === undefined)
    throw invalidField("categoryId", "This course doesn't have this category. Use null for no category.");
}
