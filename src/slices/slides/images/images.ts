/** The images of a deck's figures. */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Slide } from "../content/slide.ts";
import type { ImageRow, SlidesTables } from "../tables.ts";

export const imagesMax = 100;
export const imageBytesMax = 2 * 1024 * 1024;

export const deckImages = attachments<SlidesTables, ImageRow>({
  table: "slide_images",
  key: ["id"],
  holder: (row) => `decks:${row.id}`,
});

/** By id. */
export async function imagesOf(db: Kysely<SlidesTables>, deckId: string): Promise<Map<string, ImageRow>> {
  return new Map((await deckImages.list(db, { deck_id: deckId })).map((row) => [row.id, row]));
}

/** Refuses a figure whose image isn't one of this deck. */
export async function requireImage(
  db: Kysely<SlidesTables>,
  deckId: string,
  { figure }: Slide,
): Promise<void> {
  if (figure !== undefined && !(await imagesOf(db, deckId)).has(figure.imageId))
    throw invalidField("slide.figure.imageId", "This deck doesn't have this image. Upload it again.");
}
