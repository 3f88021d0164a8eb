import { z } from "zod";
import { isToldToOthers } from "#kernel/access/view.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { allow, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { courseRow, idField, takesPart } from "#slices/courses/api.ts";
import { seesMessage } from "../policy.ts";
import { type ChatTables, operation } from "../tables.ts";

const seesFile = courseRow<ChatTables>()({
  table: "chat_files",
  noun: "file",
  idField: "attachmentId",
}).policy(
  "can see the message with the file; its author, before it's sent",
  async ({ row: { room_id: roomId, message_id: messageId, added_by }, access }, question) => {
    const { actor } = question;
    const isSeen =
      roomId === null || messageId === null
        ? takesPart(access) && isPerson(actor, added_by) && !isToldToOthers(actor)
        : (await seesMessage.decide({ ...question, input: { roomId, messageId } })).allowed;
    return isSeen ? allow : denyNotFound("file");
  },
);

/** Returns a file, as long as its message can be read. */
export const getChatFile = operation({
  name: "chat.getChatFile",
  summary: "Downloads a file from a chat message.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ attachmentId: idField("the file") }),
  output: FileReference,
  policy: seesFile,
  handle: async ({ found }) => fileOf(found.row),
});
