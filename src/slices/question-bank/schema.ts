/** The API's types for the question bank, and its limits. The content of an item is in `item/`. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";
import { ItemContent, ItemType } from "./item/content.ts";

/** In one course, including archived ones. */
export const itemsMax = 20_000;
export const versionsMax = 500;
export const itemTitleLengthMax = 255;
export const categoryDepthMax = 8;
export const categoryLengthMax = 100;
export const tagsMax = 20;
export const tagLengthMax = 50;
export const imageBytesMax = 10 * 1024 ** 2;
export const imageKinds = ["png", "jpeg", "gif", "webp"] as const;

export const itemIdField = idField("the question");
export const Difficulty = z.enum(["easy", "medium", "hard"]).meta({ id: "ItemDifficulty" });
export type Difficulty = z.output<typeof Difficulty>;

export const categoryField = z
  .array(lineField(categoryLengthMax, "A name."))
  .max(categoryDepthMax)
  .meta({ description: "The path of the category, from the top." });
export const tagsField = z.array(lineField(tagLengthMax, "A tag. Case doesn't matter.")).max(tagsMax);
export const titleField = z
  .string()
  .max(itemTitleLengthMax)
  .meta({ description: "Only for staff. If empty, the start of the text is used." });
export const pointsField = z
  .number()
  .min(0)
  .max(1_000)
  .meta({ description: "What it's worth when it's added to a quiz." });

export const NewItem = z
  .strictObject({
    content: ItemContent,
    title: titleField.default(""),
    category: categoryField.default([]),
    tags: tagsField.default([]),
    difficulty: Difficulty.default("medium"),
    points: pointsField.default(1),
  })
  .meta({ id: "NewItem" });
export type NewItem = z.output<typeof NewItem>;
export type NewItemInput = z.input<typeof NewItem>;

export const ItemPool = z
  .strictObject({
    category: categoryField.default([]),
    tags: tagsField.default([]),
    difficulty: Difficulty.optional(),
    type: ItemType.optional(),
  })
  .meta({ id: "ItemPool", description: "The questions in or below a category that have all of these tags." });
export type ItemPool = z.output<typeof ItemPool>;

export const ItemImage = z.object({ imageId: z.string(), file: FileReference }).meta({ id: "ItemImage" });
export type ItemImage = z.output<typeof ItemImage>;

export const ListedItem = z
  .object({
    itemId: z.string(),
    courseId: z.string(),
    version: z.int().meta({ description: "Goes up when the content changes." }),
    type: ItemType,
    title: z.string(),
    excerpt: z.string().meta({ description: "The start of the text." }),
    category: z.array(z.string()),
    tags: z.array(z.string()),
    difficulty: Difficulty,
    points: z.number(),
    isArchived: z.boolean(),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "ListedItem" });
export type ListedItem = z.output<typeof ListedItem>;

export const warningsField = z
  .array(serverText)
  .meta({ description: "Probable mistakes that don't prevent saving." });

/** A stored item as its authors get it. */
export const ItemWithWarnings = ListedItem.extend({ content: ItemContent, warnings: warningsField }).meta({
  id: "StoredItem",
});
export type ItemWithWarnings = z.output<typeof ItemWithWarnings>;
/** Finding the warnings takes too long to do it whenever a quiz loads an item. */
export type StoredItem = Omit<ItemWithWarnings, "warnings">;
