import { z } from "zod";
import { cleanLine, foldName } from "#base/folding.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import {
  changedBy,
  courseIdField,
  managesCourse,
  nextVersion,
  requireVersion,
  versionField,
} from "#slices/courses/api.ts";
import {
  type Category,
  categoriesMax,
  categoryIdField,
  categoryNameLengthMax,
  ForumSettings,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { loadSettings, settingsRow } from "./settings.ts";

/** Changes the settings of a forum. Anonymous posts stay anonymous, and threads of a removed category have none. */
export const updateForumSettings = operation({
  name: "forum.updateForumSettings",
  summary: "Changes the categories of a course's forum, and whether it allows anonymous posts.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    version: versionField("the settings"),
    allowsAnonymous: z.boolean(),
    categories: z
      .array(
        z
          .strictObject({
            categoryId: categoryIdField.optional(),
            name: lineField(categoryNameLengthMax, "The name of the category."),
          })
          .meta({ id: "ForumCategoryInput" }),
      )
      .max(categoriesMax)
      .meta({ description: "All categories, in order. New ones have no id." }),
  }),
  output: ForumSettings,
  policy: managesCourse,
  refusals: { stale_version: "conflict" },
  async handle({ input, actor, tx, now, newId }) {
    const { courseId } = input;
    const by = changedBy(actor);
    const stored = (await settingsRow(tx, courseId)) ?? { version: 1, updated_by: by, updated_at: now };
    await requireVersion(tx, "the forum's settings", stored, input.version);
    const unused = new Set((await loadSettings(tx, courseId)).categories.map(({ categoryId }) => categoryId));
    const categories = input.categories.map(({ categoryId, name }): Category => {
      if (categoryId !== undefined && !unused.delete(categoryId))
        throw invalidField("categories", "One of these categories doesn't exist, or is listed twice.");
      return { categoryId: categoryId ?? newId(), name: cleanLine(name) };
    });
    if (new Set(categories.map(({ name }) => foldName(name))).size < categories.length)
      throw invalidField("categories", "Give each category its own name.");
    const changes = {
      allows_anonymous: input.allowsAnonymous,
      categories,
      ...nextVersion(stored, by, now),
    } as const;
    await tx
      .insertInto("forum_settings")
      .values({ course_id: courseId, ...changes })
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet(changes))
      .execute();
    return loadSettings(tx, courseId);
  },
});
