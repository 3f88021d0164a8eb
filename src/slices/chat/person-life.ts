/** Messages, reactions and files belong to their authors. Only the two people in a direct conversation can export it. */
import type { Kysely } from "kysely";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import {
  type ExportSource,
  personLifeFor,
  personSectionFor,
  rowErasureFor,
} from "#kernel/declare/person-life.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { dropMessages } from "./messages/drop-messages.ts";
import { chatFiles } from "./messages/files.ts";
import { readMessages } from "./messages/message-store.ts";
import { findRoom } from "./rooms/rooms.ts";
import type { ChatTables } from "./tables.ts";

const section = personSectionFor<ChatTables>();
const erasure = rowErasureFor<ChatTables>();

/** The ids of the rooms whose contents can be in this export, as a subquery. */
function exportedRooms({ db, personId, actor }: ExportSource<Kysely<ChatTables>>) {
  const readerId = isPerson(actor, personId) ? personId : "";
  const ownDirect = db.selectFrom("chat_direct_members").select("room_id").where("person_id", "=", readerId);
  return db
    .selectFrom("chat_rooms")
    .select("id")
    .where((room) => room.or([room("kind", "!=", "direct"), room("id", "in", ownDirect)]));
}

const writtenMessages = section({
  name: "messages",
  title: "Chat messages",
  async page(source, { limit, offset }) {
    const messages = await readMessages(source.db, (all) =>
      all
        .where("author_id", "=", source.personId)
        .where("state", "!=", "deleted")
        .where("room_id", "in", exportedRooms(source))
        .orderBy("id")
        .limit(limit)
        .offset(offset),
    );
    return {
      rows: messages.map(({ course_id, room_id, text, created_at, edited_at }) => ({
        course_id,
        room_id,
        text,
        created_at,
        edited_at,
      })),
    };
  },
});

const sentFiles = section({
  name: "files",
  title: "Files sent in chats",
  async page(source, { limit, offset }) {
    const files = await source.db
      .selectFrom("chat_files")
      .selectAll()
      .where("added_by", "=", source.personId)
      .where("room_id", "in", exportedRooms(source))
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return {
      rows: files.map((row) => ({ room_id: row.room_id, ...fileOf(row), added_at: row.added_at })),
      files: files.map(({ file_name, bytes, sha256, added_at }) => ({
        path: `files/${file_name}`,
        bytes,
        sha256,
        modifiedAt: added_at,
      })),
    };
  },
});

const eraseMessage = erasure(async (step, [id = ""]) => {
  const [message] = await readMessages(step.tx, (all) => all.where("id", "=", id));
  const room = message && (await findRoom(step.tx, message.room_id));
  if (message === undefined || room === undefined) return false;
  const isMore = await dropMessages(step, room, [message]);
  if (!isMore) step.count({ rows: 1 });
  return isMore;
});

const eraseFile = erasure(async (step, [id = ""]) => {
  const files = await chatFiles.drop(step, { id });
  step.count({ rows: files, files });
  return false;
});

export const chatPerson = personLifeFor<ChatTables>()({
  sections: [writtenMessages, sentFiles],
  erase: { chat_messages: eraseMessage, chat_files: eraseFile },
});
