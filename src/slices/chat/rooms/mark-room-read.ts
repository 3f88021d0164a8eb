import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { lastSeqOf } from "../messages/message-store.ts";
import { isInRoom } from "../policy.ts";
import { roomIdField, seqField } from "../schema.ts";
import { operation } from "../tables.ts";
import { memberState, updateMember } from "./members.ts";

/** Only moves forward, so a tab that is behind can't undo what another has read. */
export const markRoomRead = operation({
  name: "chat.markRoomRead",
  summary: "Records how far you've read a chat room.",
  kind: "command",
  leavesWorkAlone: true,
  audience: "none",
  isPrivate: true,
  priority: "low",
  input: z.strictObject({
    roomId: roomIdField,
    seq: seqField.meta({ description: "The last message you've read." }),
  }),
  output: z.object({}),
  policy: isInRoom,
  async handle({ input, actor, tx, found: { row }, skipAudit }) {
    skipAudit();
    const { personId } = personOf(actor);
    const seq = Math.min(input.seq, await lastSeqOf(tx, row));
    if (seq > (await memberState(tx, row, personId)).read_seq)
      await updateMember(tx, row, personId, { read_seq: seq });
    return {};
  },
});
