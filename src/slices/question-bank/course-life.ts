/** Copies the newest version of each item with a course, and deletes its files with it. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { CopySource } from "#kernel/declare/course-life.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { loadItemUses } from "#slices/activities/api.ts";
import { itemImages } from "./bank/images.ts";
import { itemVersions } from "./bank/look-ups.ts";
import { poolHasAny } from "./bank/pools.ts";
import { insertVersion, listedItemOf } from "./bank/rows.ts";
import { itemImporter } from "./imports/importer.ts";
import type { QuestionBankTables } from "./tables.ts";

const part = coursePartFor<QuestionBankTables>();

/** All items of the course, or those that one activity asks or can draw. */
async function itemsToCopy({ db, courseId, only }: CopySource<Kysely<QuestionBankTables>>) {
  const rows = await db
    .selectFrom("items")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  if (only === undefined) return rows;
  const uses = await loadItemUses({ database: db, slices: only.slices, now: only.now }, courseId);
  const pools = uses.flatMap(({ id, pools }) => (only.activityIds.includes(id) ? pools : []));
  return rows.filter(
    (row) => only.mentioned.includes(row.id) || pools.some((pool) => poolHasAny(pool, [listedItemOf(row)])),
  );
}

/** Archived items stay archived. They're copied because a quiz may still ask them. */
const items = part({
  choice: "question_bank",
  isItem: true,
  // An item only writes two rows, but counts as more because those rows can be large.
  rowsEach: 16,
  withActivity: "if_mentioned",
  read: itemsToCopy,
  idOf: (row) => row.id,
  portable: "Questions are portable content.",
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
  withActivity: "if_mentioned",
  async read(source) {
    const rows = await itemImages.list(source.db, { course_id: source.courseId, expires_at: null });
    if (source.only === undefined || rows.length === 0) return rows;
    const versions = (await itemsToCopy(source)).map(({ id, version }) => ({ itemId: id, version }));
    const shown = JSON.stringify(await itemVersions(source.db, versions));
    return rows.filter(({ image_id }) => shown.includes(image_id));
  },
  idOf: () => null,
  portable: "The images of a question travel with it.",
  async write(step, rows) {
    for (const row of rows) {
      // An earlier copy of an activity may have brought it along.
      const known = await itemImages.list(step.tx, { course_id: step.courseId, image_id: row.image_id });
      if (known.length === 0) await itemImages.insert(step, { ...row, course_id: step.courseId });
    }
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
