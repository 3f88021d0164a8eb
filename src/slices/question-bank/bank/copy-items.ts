import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, idField, requireStorage } from "#slices/courses/api.ts";
import { editsBothBanks } from "../policy.ts";
import { itemIdField, itemTitleLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { addItems, addingRefusals } from "./add-items.ts";
import { addImage, imagesFor } from "./images.ts";
import { itemVersions, requireItems } from "./look-ups.ts";
import { listedItemOf } from "./rows.ts";
import { fitTogether } from "./total-size.ts";

/** What fits into one small transaction. */
const copiedItemsMax = 20;
const copiedImagesMax = 100;

/** Copies the newest versions with their images. Later changes to one don't affect the other. */
export const copyItems = operation({
  name: "question-bank.copyItems",
  summary: "Duplicates questions, or copies them from another course.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    fromCourseId: idField("the course that has the questions"),
    itemIds: z.array(itemIdField).min(1).max(copiedItemsMax),
  }),
  output: z.object({ itemIds: z.array(z.string()) }),
  policy: editsBothBanks,
  refusals: { ...addingRefusals, course_storage_full: "too_large" },
  async handle(context) {
    const { tx, input, actor } = context;
    const { courseId, fromCourseId } = input;
    const rows = await requireItems(tx, fromCourseId, input.itemIds);
    if (!(await fitTogether(tx, rows.map(listedItemOf))))
      throw invalidField("itemIds", "These questions are long. Copy fewer at a time.");
    const sources = await itemVersions(tx, rows.map(listedItemOf));
    const there = new Set((await imagesFor(tx, courseId, sources)).map(({ imageId }) => imageId));
    const images = (await imagesFor(tx, fromCourseId, sources)).filter(({ imageId }) => !there.has(imageId));
    if (images.length > copiedImagesMax)
      throw invalidField("itemIds", "These questions have many images. Copy fewer at a time.");
    if (images.length > 0)
      await requireStorage(
        context,
        courseId,
        images.reduce((sum, { file }) => sum + file.bytes, 0),
      );
    for (const { file } of images) await addImage(context, courseId, file);
    const items = sources.map((item, at) => ({
      ...item,
      ...(courseId === fromCourseId &&
        item.title !== item.excerpt && { title: `Copy of ${item.title}`.slice(0, itemTitleLengthMax) }),
      needsKeyReview: rows[at]?.needs_key_review === true,
    }));
    return { itemIds: await addItems(context, { courseId, by: changedBy(actor), items, areCopies: true }) };
  },
});
