/** Questions in imports and exports of whole courses. The settings of each are a `NewItem`. */

import { emptyPortableItem, type PortableItem, portableKindFor } from "#contributions/portable.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { deletedIdsIn } from "#slices/activities/api.ts";
import { itemsChanged } from "../events.ts";
import { hasMath } from "../item/math-pool.ts";
import { ItemPool, NewItem } from "../schema.ts";
import type { QuestionBankTables } from "../tables.ts";
import { addItems } from "./add-items.ts";
import { addImage, imagesFor } from "./images.ts";
import { usesOfItems } from "./keys.ts";
import { itemsInPool, itemVersions, poolQuery } from "./look-ups.ts";

const wholeBank = ItemPool.parse({});
const readAtOnce = 100;

export const portableQuestions = portableKindFor<QuestionBankTables>()({
  kind: "question",
  textLengthMax: 0,
  path: ({ courseId, id }) => `/courses/${courseId}/question-bank/${id}`,
  async add(step, { id, images, settings }) {
    const { courseId, actor } = step;
    for (const image of images) await addImage(step, courseId, image);
    const item = NewItem.parse(settings);
    // The process that read the package has already checked the answer keys. Checking them here would hold up every other command.
    await addItems(step, {
      courseId,
      by: changedBy(actor),
      // A file without a list of variables doesn't say how its keys are meant, so an instructor checks them.
      items: [{ ...item, needsKeyReview: hasMath(item.content) && item.content.variables === undefined }],
      ids: [id],
      isMathChecked: true,
    });
  },
  /** Questions are archived and never deleted, because answers can refer to them. */
  async remove({ tx, now, emit, slices, courseId }, id) {
    const deletedIds = await deletedIdsIn(tx, courseId);
    const uses = await usesOfItems({ database: tx, slices, now }, courseId, [id]);
    const title = uses.find((use) => !deletedIds.includes(use.id))?.title;
    if (title !== undefined) throw new Refusal("failed_precondition", `“${title}” still asks it.`);
    await tx.updateTable("items").set({ archived_at: now }).where("id", "=", id).execute();
    emit(itemsChanged, { courseId });
  },
  existing: (db, courseId) => poolQuery(db, courseId, wholeBank).select("id").execute(),
  async list(db, courseId) {
    const versions = await itemsInPool(db, courseId, wholeBank);
    const rows = await poolQuery(db, courseId, wholeBank)
      .select("id")
      .where("needs_key_review", "=", true)
      .execute();
    const toReview = new Set(rows.map(({ id }) => id));
    const listed: PortableItem[] = [];
    while (versions.length > 0)
      for (const item of await itemVersions(db, versions.splice(0, readAtOnce))) {
        const { itemId, title, category, tags, difficulty, points } = item;
        const variables = toReview.has(itemId) ? undefined : (item.content.variables ?? []);
        const content = hasMath(item.content) ? { ...item.content, variables } : item.content;
        listed.push({
          ...emptyPortableItem,
          id: itemId,
          title,
          images: (await imagesFor(db, courseId, content)).map(({ file }) => file),
          isPublished: false,
          settings: JSON.parse(JSON.stringify({ content, title, category, tags, difficulty, points })),
        });
      }
    return listed;
  },
});
