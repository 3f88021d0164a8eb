/** What instructors have chosen for the forum of a course. */
import { invalidField } from "#kernel/declare/errors.ts";
import type { ForumSettings } from "../schema.ts";
import type { ForumSettingsTable } from "../tables.ts";
import type { Db } from "../threads.ts";

/** Undefined until someone changes a setting. */
export async function settingsRow(db: Db, courseId: string): Promise<ForumSettingsTable | undefined> {
  return db.selectFrom("forum_settings").selectAll().where("course_id", "=", courseId).executeTakeFirst();
}

/** By default, students can be anonymous and there are no categories. */
export async function loadSettings(db: Db, courseId: string): Promise<ForumSettings> {
  const row = await settingsRow(db, courseId);
  if (row === undefined) return { allowsAnonymous: true, categories: [], version: 1 };
  const { categories } = row;
  return { allowsAnonymous: row.allows_anonymous, categories, version: row.version };
}

/** Refuses a post that is anonymous where the course doesn't allow it, or in a category that it doesn't have. */
export async function requireAllowed(
  db: Db,
  courseId: string,
  post: { readonly anonymous?: boolean | undefined; readonly categoryId?: string | null | undefined },
): Promise<void> {
  const { anonymous = false, categoryId = null } = post;
  if (!anonymous && categoryId === null) return;
  const { allowsAnonymous, categories } = await loadSettings(db, courseId);
  if (anonymous && !allowsAnonymous)
    throw invalidField(
      "anonymous",
      "This course doesn't allow anonymous posts. You can still ask your instructors privately.",
    );
  if (categoryId !== null && !categories.some((category) => category.categoryId === categoryId))
    throw invalidField("categoryId", "This course doesn't have this category. Choose another one.");
}
