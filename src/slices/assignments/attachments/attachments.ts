/**
 * The files of an assignment's description. They are replaced by new versions, so nothing that students relied on is
 * lost.
 */

import type { Kysely } from "kysely";
import { taskFiles } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { FileRule } from "#kernel/attachments/attachments.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, requireStorage } from "#slices/courses/api.ts";
import { type Attachment, attachmentBytesMax } from "../schema.ts";
import type {
  AssignmentAttachmentsTable,
  AssignmentAttachmentVersionsTable,
  AssignmentsTables,
} from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/** What operations that accept such a file declare. */
export const attachmentRefusals = { ...fileRefusals, course_storage_full: "too_large" } as const;

export const attachmentVersions = attachments<AssignmentsTables, AssignmentAttachmentVersionsTable>({
  table: "assignment_attachment_versions",
  key: ["attachment_id", "version"],
  holder: (row) => `assignment_attachments:${row.attachment_id}`,
});

export const attachmentRule: FileRule = {
  bytesMax: attachmentBytesMax,
  tooLarge: `A description's files can have at most ${attachmentBytesMax / 1024 ** 2} MiB. Add larger ones to the course materials and mention them in the instructions.`,
};

/** Stores the command's upload as a new file, if the course has room for it. */
export async function addAttachment(
  context: CommandContext<AssignmentsTables, unknown, unknown>,
  courseId: string,
  assignmentId: string,
): Promise<Attachment> {
  const { actor, tx, now, newId } = context;
  await requireStorage(context, courseId, uploadOf(context).bytes);
  const id = newId();
  await tx
    .insertInto("assignment_attachments")
    .values({ id, course_id: courseId, assignment_id: assignmentId, version: 1, removed_at: null })
    .execute();
  const added = { attachment_id: id, version: 1, added_by: changedBy(actor), added_at: now };
  return attachmentOf(await attachmentVersions.add(context, added));
}

/** The current files of an assignment's description, in the order in which they were added. */
export async function attachmentsOf(db: Db, assignmentId: string): Promise<Attachment[]> {
  const rows = await db
    .selectFrom("assignment_attachments")
    .innerJoin("assignment_attachment_versions", (join) =>
      join
        .onRef("assignment_attachment_versions.attachment_id", "=", "assignment_attachments.id")
        .onRef("assignment_attachment_versions.version", "=", "assignment_attachments.version"),
    )
    .selectAll("assignment_attachment_versions")
    .where("assignment_attachments.assignment_id", "=", assignmentId)
    .where("assignment_attachments.removed_at", "is", null)
    .orderBy("assignment_attachments.id")
    .execute();
  return rows.map(attachmentOf);
}

export const assignmentFiles = taskFiles(async (database, { id }, since) => {
  const db = tablesOf<AssignmentsTables>(database);
  const current = (await attachmentsOf(db, id)).map(({ file }) => file);
  if (since === undefined) return current;
  const ids = db.selectFrom("assignment_attachments").select("id").where("assignment_id", "=", id);
  const versions = await attachmentVersions.list(db, { attachment_id: ids });
  return [...current, ...versions.filter((row) => row.added_at > since).map((row) => fileOf(row))];
});

/** This version of the attachment for the API. */
export function attachmentOf(row: AssignmentAttachmentVersionsTable): Attachment {
  return {
    attachmentId: row.attachment_id,
    file: fileOf(row),
    version: row.version,
    addedAt: row.added_at,
  };
}

/** Refuses the change if someone else has replaced or removed the attachment. */
export function requireAttachmentVersion(row: AssignmentAttachmentsTable, seen: number): void {
  if (row.removed_at !== null)
    throw new Refusal("attachment_removed", "This file was removed from the description. Restore it first.", {
      kind: "failed_precondition",
    });
  if (row.version !== seen)
    throw new Refusal(
      "stale_version",
      `Someone replaced this file in the meantime (version ${row.version}). Check the new version, then try again.`,
      { kind: "conflict" },
    );
}
