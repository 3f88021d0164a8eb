import { z } from "zod";
import { ownIdOf } from "#kernel/access/view.ts";
import { isInRoom } from "../policy.ts";
import { memberState } from "../rooms/members.ts";
import { ChatMessage, messagesPerPageMax, roomIdField, seqField } from "../schema.ts";
import { operation } from "../tables.ts";
import { lastSeqOf, messagesIn } from "./message-store.ts";
import { shownMessages } from "./shown-messages.ts";

/** Reads the history from any point, in either direction. For what follows, listen to the topic `chat.room`. */
export const listMessages = operation({
  name: "chat.listMessages",
  summary: "Lists messages of a chat room in order: the latest ones, or those before or after a message.",
  kind: "read",
  input: z.strictObject({
    roomId: roomIdField,
    beforeSeq: seqField.optional().meta({ description: "Return the messages just before this one." }),
    afterSeq: seqField.optional().meta({ description: "Return the messages just after this one." }),
    limit: z.int().min(1).max(messagesPerPageMax).default(50),
  }),
  output: z.object({
    messages: z.array(ChatMessage),
    hasMore: z
      .boolean()
      .meta({ description: "Whether there are newer ones with `afterSeq`, or else older ones." }),
    lastSeq: z.int().meta({ description: "The latest message of the room. 0 if there is none." }),
    readSeq: z.int().meta({ description: "The last message that you've read." }),
  }),
  policy: isInRoom,
  async handle({ input: { beforeSeq, afterSeq, limit }, db, actor, found: { row } }) {
    const found = await messagesIn(db, row, (all) =>
      (beforeSeq === undefined ? all : all.where("seq", "<", beforeSeq))
        .where("seq", ">", afterSeq ?? 0)
        .orderBy("seq", afterSeq === undefined ? "desc" : "asc")
        .limit(limit + 1),
    );
    const page = found.slice(0, limit).sort((one, other) => one.seq - other.seq);
    return {
      messages: await shownMessages(db, row, page, ownIdOf(actor)),
      hasMore: found.length > limit,
      lastSeq: await lastSeqOf(db, row),
      readSeq: (await memberState(db, row, ownIdOf(actor))).read_seq,
    };
  },
});
