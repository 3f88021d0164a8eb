/** The images of a course's items. Each is stored once, and kept for as long as the versions that show it. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import { columnsOfFile, fileOf } from "#kernel/attachments/file-columns.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { imageIdOf, imageIdsIn } from "#shared/questions/image-ids.ts";
import type { ItemImage } from "../schema.ts";
import type { ItemImagesTable, QuestionBankTables } from "../tables.ts";

type Db = Kysely<QuestionBankTables>;

const unusedMsMax = 7 * 24 * 3_600_000;
const droppedAtOnce = 50;

export const itemImages = attachments<QuestionBankTables, ItemImagesTable>({
  table: "item_images",
  key: ["course_id", "image_id"],
  holder: (row) => `item_images:${row.course_id}:${row.image_id}`,
});

const setExpiry = (tx: Db, courseId: string, imageIds: readonly string[], at: number | null) =>
  tx
    .updateTable("item_images")
    .set({ expires_at: at })
    .where("course_id", "=", courseId)
    .where("image_id", "in", imageIds)
    .where("expires_at", "is not", null)
    .execute();

/** Lets the course's items show a stored image, and returns its id. Safe to repeat. */
export async function addImage(
  step: Pick<Step<QuestionBankTables>, "tx" | "blobs" | "now">,
  courseId: string,
  file: FileReference,
): Promise<string> {
  const key = { course_id: courseId, image_id: imageIdOf(file.sha256) };
  const expiresAt = step.now + unusedMsMax;
  // A name such as mitochondrion.png would give the answer away.
  const columns = columnsOfFile({ ...file, fileName: file.mediaType.replace("/", ".") });
  if ((await itemImages.list(step.tx, key)).length > 0)
    await setExpiry(step.tx, courseId, [key.image_id], expiresAt);
  else await itemImages.insert(step, { ...key, ...columns, expires_at: expiresAt });
  return key.image_id;
}

/** The images that `shown` names. Pass only what the reader may see, and nothing that a student wrote. */
export function imagesFor(database: Database, courseId: string, shown: unknown): Promise<ItemImage[]> {
  return imagesByIds(database, courseId, imageIdsIn(shown));
}

/** Those of these images that the course has. */
export async function imagesByIds(
  database: Database,
  courseId: string,
  ids: readonly string[],
): Promise<ItemImage[]> {
  if (ids.length === 0) return [];
  const rows = await itemImages.list(tablesOf<QuestionBankTables>(database), {
    course_id: courseId,
    image_id: ids,
  });
  return rows.map((row) => ({ imageId: row.image_id, file: fileOf(row) }));
}

/** Keeps the images of a new version for good. Refuses those that the course doesn't have. */
export async function keepImages(tx: Db, courseId: string, content: unknown): Promise<void> {
  const ids = imageIdsIn(content);
  if ((await imagesFor(tx, courseId, content)).length < ids.length)
    throw invalidField("content.text", "One of the images isn't in this course. Add it again.");
  if (ids.length > 0) await setExpiry(tx, courseId, ids, null);
}

/** Deletes images that were added, but never saved in an item. */
export const dropUnusedImages = scheduleFor<QuestionBankTables>()({
  name: "question-bank.dropUnusedImages",
  everyMs: 24 * 3_600_000,
  async run({ read, write, now }) {
    const expired = (db: Db) =>
      db.selectFrom("item_images").selectAll().where("expires_at", "<", now).limit(droppedAtOnce).execute();
    const { length } = await read(expired);
    if (length > 0) await write(async (step) => itemImages.remove(step, await expired(step.tx)));
    return length === droppedAtOnce;
  },
});
