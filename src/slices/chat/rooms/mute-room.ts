import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { isInRoom } from "../policy.ts";
import { roomIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { updateMember } from "./members.ts";

/** A muted room sends you no notifications and counts nothing as unread. No one else can tell. */
export const muteRoom = operation({
  name: "chat.muteRoom",
  summary: "Turns your notifications from a chat room off or on.",
  kind: "command",
  audience: "none",
  isPrivate: true,
  input: z.strictObject({ roomId: roomIdField, isMuted: z.boolean() }),
  output: z.object({}),
  policy: isInRoom,
  async handle({ input, actor, tx, found }) {
    await updateMember(tx, found.row, personOf(actor).personId, { is_muted: input.isMuted });
    return {};
  },
});
