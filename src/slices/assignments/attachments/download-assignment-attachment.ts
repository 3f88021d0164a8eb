import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { teaches } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { attachmentIdField, seesAttachment } from "./attachment-policy.ts";
import { attachmentVersions } from "./attachments.ts";

/**
 * Returns a version of the file. Replaced versions are for instructors only, because they may come from a draft.
 */
export const downloadAssignmentAttachment = operation({
  name: "assignments.downloadAssignmentAttachment",
  summary: "Downloads a file of an assignment's description.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    attachmentId: attachmentIdField,
    version: z.int().min(1).optional().meta({
      description:
        "The version to download. Default: the current one. Only instructors can download earlier ones.",
    }),
  }),
  output: FileReference,
  policy: seesAttachment,
  async handle({ input, found, db }) {
    const { id, version: newest } = found.row;
    const version = input.version ?? newest;
    const mayOpen = version === newest || teaches(found.access);
    const [row] = mayOpen ? await attachmentVersions.list(db, { attachment_id: id, version }) : [];
    if (row === undefined)
      throw new Refusal(
        "not_found",
        `Version ${version} of this file doesn't exist, or you can't see it. The current version is ${newest}.`,
      );
    return fileOf(row);
  },
});
