/** Reads the file or photo that a question is about. */

import { textOfFile } from "#engines/inspector/passages/read-file.ts";
import { UnreadableFile } from "#engines/inspector/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { actorKey } from "#kernel/declare/actor.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { tutorFiles, unusableFile } from "./attachments.ts";
import type { AskContext } from "./bind-tools.ts";

const lettersMax = 12_000;

/** The text of the question's file, if it has one. It's read once, and stored with its first turn. */
export async function readAttachment({ input, actor, read, services, signal }: AskContext) {
  const { attachmentId: id, courseId } = input;
  if (id === undefined) return undefined;
  const [row] = await read((db) =>
    tutorFiles.list(db, { id, course_id: courseId, added_by: personOf(actor).personId }),
  );
  if (row === undefined) throw invalidField(unusableFile.field, unusableFile.message);
  if (row.text !== null) return { id, text: row.text };
  const file = { ...fileOf(row), path: await services.blobs.localPath(row.sha256) };
  try {
    const text = await textOfFile(services.inspector, file, { sentBy: actorKey(actor), lettersMax, signal });
    return { id, text: text.toWellFormed() };
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new Refusal("file_unreadable", error.message, { kind: "invalid_input" });
  }
}
