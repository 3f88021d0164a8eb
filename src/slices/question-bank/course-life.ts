/** Copies the newest version of each item with a course, and deletes its files with it. */

import { present } from "#base/assert.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { itemImages } from "./bank/images.ts";
import { itemVersions } from "./bank/look-ups.ts";
import { insertVersion } from "./bank/rows.ts";
import { itemImporter } from "./imports/importer.ts";
import type { QuestionBankTables } from "./tables.ts";

const part = coursePartFor<QuestionBankTables>();

/** Archived items stay archived. They're copied because a quiz may still ask them. */
const items = part({
  choice: "question_bank",
  isItem: true,
  // Only two rows, but they can be large.
  rowsEach: 16,
  read: ({ db, courseId }) =>
    db.selectFrom("items").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  async write({ tx, now, courseId, by, newIdOf, relinked }, rows) {
    for (const row of rows) {
      const [source] = await itemVersions(tx, [{ itemId: row.id, version: row.version }]);
      const copy = {
        ...row,
        id: newIdOf(row.id),
        course_id: courseId,
        version: 1,
        updated_by: by,
        updated_at: now,
      };
      await tx.insertInto("items").values(copy).execute();
      await insertVersion(tx, copy, relinked(present(source, "it was just listed").content));
    }
  },
});

const images = part({
  choice: "question_bank",
  read: ({ db, courseId }) => itemImages.list(db, { course_id: courseId, expires_at: null }),
  idOf: () => null,
  async write(step, rows) {
    for (const row of rows) await itemImages.insert(step, { ...row, course_id: step.courseId });
  },
});

export const questionBankLife = courseLifeFor<QuestionBankTables>()({
  parts: [items, images],
  purge: async (step, courseId) =>
    (await itemImporter.purge(step, courseId)) || (await itemImages.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("item_images")
      .select((each) => ["course_id", each.fn.sum<number>("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: Number(row.bytes), submitted: 0 }]));
  },
});
