import { buffer } from "node:stream/consumers";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import type { Step } from "#kernel/declare/step.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { deckIdField, isStaffOfDeck } from "../policy.ts";
import { slidesOf } from "../slides/slides.ts";
import { operation, type SlidesTables } from "../tables.ts";
import { deckImages, imageBytesMax, imagesMax } from "./images.ts";

const rule = {
  kinds: ["png", "jpeg"],
  bytesMax: imageBytesMax,
  tooLarge: "An image can have up to 2 MB.",
} as const;
const limit = {
  per: ["deck_id"],
  max: imagesMax,
  code: "too_many_images",
  message: `A deck can have up to ${imagesMax} images.`,
} as const;
const unusedMsMax = dayMs;

/** Also deletes the deck's images from earlier days that no slide uses. */
export const addDeckImage = operation({
  name: "slides.addDeckImage",
  summary: "Adds a PNG or JPEG image for a figure in a deck.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ deckId: deckIdField, uploadId: uploadIdField }),
  output: z.object({ imageId: z.string() }),
  policy: isStaffOfDeck,
  refusals: { ...fileRefusals, course_storage_full: "too_large", too_many_images: "failed_precondition" },
  async prepare(context) {
    await requireAttachable(context, rule);
    const { measureImage } = await import("./measure-image.ts");
    return measureImage(await buffer(await context.services.blobs.open(uploadOf(context).sha256)));
  },
  async handle(context) {
    const { row: deck, courseId } = context.found;
    await dropUnused(context, deck.id);
    await requireStorage(context, courseId, uploadOf(context).bytes);
    const columns = {
      ...context.facts,
      id: context.newId(),
      course_id: courseId,
      deck_id: deck.id,
      added_at: context.now,
    };
    return { imageId: (await deckImages.add(context, columns, limit)).id };
  },
});

async function dropUnused(step: Step<SlidesTables>, deckId: string): Promise<void> {
  const slides = await slidesOf(step.tx, deckId).select(["content", "previous", "entry"]).execute();
  const used = new Set(
    slides
      .flatMap(({ content, previous, entry }) => [content, previous, entry])
      .map((each) => each?.figure?.imageId),
  );
  const images = await deckImages.list(step.tx, { deck_id: deckId });
  await deckImages.remove(
    step,
    images.filter((image) => !used.has(image.id) && image.added_at < step.now - unusedMsMax),
  );
}
