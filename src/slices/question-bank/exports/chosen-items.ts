/** Which questions an export has, and what all exports do with them. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { Unconvertible } from "#engines/xml/unconvertible.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { courseIdField, courseName } from "#slices/courses/api.ts";
import { itemsInPool, itemVersions } from "../bank/look-ups.ts";
import { fileItemsMax } from "../formats/format.ts";
import { ItemPool, type StoredItem } from "../schema.ts";
import type { QuestionBankTables } from "../tables.ts";

type Db = Kysely<QuestionBankTables>;

export const choiceFields = { courseId: courseIdField, ...ItemPool.shape };
export const skipRefusedField = z.boolean().default(false).meta({
  description: "Leaves out the questions that the format can't hold, instead of refusing the export.",
});
export const exportRefusals = {
  no_items: "failed_precondition",
  export_too_large: "failed_precondition",
  items_refused: "failed_precondition",
} as const;

/** Characters in one export, including the images inside it. It's in memory while it's sent. */
const exportLengthMax = 32 * 1024 ** 2;
const readAtOnce = 20;

export function requireRoom(length: number): void {
  if (length > exportLengthMax)
    throw new Refusal("export_too_large", "This export is too large. Export one category at a time.");
}

/** The chosen questions, oldest first. They're read a few at a time, so that other work can run in between. */
export async function* chosenItems(
  read: <Result>(work: (db: Db) => Promise<Result>) => Promise<Result>,
  input: ItemPool & { readonly courseId: string },
): AsyncGenerator<StoredItem> {
  const chosen = await read((db) => itemsInPool(db, input.courseId, input));
  if (chosen.length > fileItemsMax)
    throw new Refusal(
      "export_too_large",
      `An export can have at most ${fileItemsMax} questions. Export one category at a time.`,
    );
  for (let at = 0; at < chosen.length; at += readAtOnce)
    yield* await read((db) => itemVersions(db, chosen.slice(at, at + readAtOnce)));
}

/** Writes each question. One that the format can't hold is only left out if the person has agreed. */
export async function writeEach(
  items: AsyncIterable<StoredItem> | Iterable<StoredItem>,
  skipRefused: boolean,
  write: (item: StoredItem) => Promise<string>,
) {
  const written: { item: StoredItem; text: string }[] = [];
  let length = 0;
  for await (const item of items) {
    try {
      const text = await write(item);
      length += text.length;
      requireRoom(length);
      written.push({ item, text });
    } catch (error) {
      if (!(error instanceof Unconvertible)) throw error;
      if (!skipRefused)
        throw new Refusal(
          "items_refused",
          `"${item.title}" can't be exported. ${error.message} Choose another format, or skip such questions.`,
        );
    }
  }
  if (written.length === 0) throw new Refusal("no_items", "There are no questions to export.");
  return written;
}

/** Names the images of an export. */
export function namedImages(files: ReadonlyMap<string, FileReference & { readonly base64?: string }>) {
  return (id: string) => {
    const file = files.get(id);
    return { ...file, fileName: `${id}.${file?.mediaType.replace("image/", "") ?? "png"}` };
  };
}

export async function exportName(db: Db, courseId: string, ending: string): Promise<string> {
  return `${(await courseName(db, courseId)).code} questions.${ending}`;
}
