import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { managesRoom } from "../policy.ts";
import { roomIdField, roomNameField } from "../schema.ts";
import { type ChatTables, operation } from "../tables.ts";
import type { AnyStep } from "./rooms.ts";

/** Changes only the given fields. */
export const updateRoom = operation({
  name: "chat.updateRoom",
  summary: "Renames a chat room, closes it so that it can only be read, or reopens it.",
  kind: "command",
  input: z.strictObject({
    roomId: roomIdField,
    name: roomNameField.optional(),
    isClosed: z.boolean().optional(),
  }),
  output: z.object({}),
  policy: managesRoom,
  async handle(context) {
    const { roomId, name, isClosed } = context.input;
    if (name !== undefined)
      await context.tx.updateTable("chat_rooms").set({ name }).where("id", "=", roomId).execute();
    if (isClosed !== undefined) await setRoomClosed(context, roomId, isClosed);
    return {};
  },
});

/** A closed room can only be read. */
export async function setRoomClosed(
  { tx, now }: Pick<AnyStep, "tx" | "now">,
  roomId: string,
  isClosed: boolean,
): Promise<void> {
  await tablesOf<ChatTables>(tx)
    .updateTable("chat_rooms")
    .set({ closed_at: isClosed ? now : null })
    .where("id", "=", roomId)
    .execute();
}
