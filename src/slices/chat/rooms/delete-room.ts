import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { dropMessages } from "../messages/drop-messages.ts";
import { managesRoom } from "../policy.ts";
import { roomIdField } from "../schema.ts";
import { type ChatRoomsTable, type ChatTables, job, operation } from "../tables.ts";
import { type AnyStep, findRoom } from "./rooms.ts";

const messagesPerStep = 100;
const membersPerStep = 300;

/** The room is gone immediately. A job deletes its rows. */
export const deleteRoom = operation({
  name: "chat.deleteRoom",
  summary: "Permanently deletes a chat room with its messages and files.",
  kind: "command",
  input: z.strictObject({ roomId: roomIdField }),
  output: z.object({}),
  policy: managesRoom,
  async handle(context) {
    await removeRoom(context, context.found.row.id);
    return {};
  },
});

/** Deletes a room with everything in it. */
export async function removeRoom(
  { tx, now, enqueue }: Pick<AnyStep, "tx" | "now" | "enqueue">,
  roomId: string,
): Promise<void> {
  await tablesOf<ChatTables>(tx)
    .updateTable("chat_rooms")
    .set({ removed_at: now })
    .where("id", "=", roomId)
    .execute();
  await enqueue(dropRoomJob, { roomId });
}

export const dropRoomJob = job({
  name: "chat.dropRoom",
  title: "Delete a chat room",
  lane: lanes.bulk,
  inputSchema: z.strictObject({ roomId: z.string() }),
  async run({ input, read, write, signal }) {
    const room = await read((db) => findRoom(db, input.roomId));
    if (room !== undefined) while (await write((step) => dropSomeOfRoom(step, room))) signal.throwIfAborted();
    return {};
  },
});

/** Deletes as much as fits into a step, and the room itself last. Returns whether there is more. */
export async function dropSomeOfRoom(step: Step<ChatTables>, room: ChatRoomsTable): Promise<boolean> {
  const { tx } = step;
  const messages = await tx
    .selectFrom("chat_messages")
    .select(["id", "seq"])
    .where("course_id", "=", room.course_id)
    .where("room_id", "=", room.id)
    .orderBy("seq")
    .limit(messagesPerStep)
    .execute();
  if (messages.length > 0) {
    await dropMessages(step, room, messages);
    return true;
  }
  const members = tx
    .selectFrom("chat_members")
    .where("course_id", "=", room.course_id)
    .where("room_id", "=", room.id);
  const { numDeletedRows } = await tx
    .deleteFrom("chat_members")
    .where("course_id", "=", room.course_id)
    .where("room_id", "=", room.id)
    .where("person_id", "in", members.select("person_id").limit(membersPerStep))
    .executeTakeFirstOrThrow();
  if (numDeletedRows > 0n) return true;
  for (const table of ["chat_counters", "chat_direct_members"] as const)
    await tx
      .deleteFrom(table)
      .where("course_id", "=", room.course_id)
      .where("room_id", "=", room.id)
      .execute();
  await tx.deleteFrom("chat_rooms").where("id", "=", room.id).execute();
  return false;
}
