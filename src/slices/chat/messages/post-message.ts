import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { idField } from "#slices/courses/api.ts";
import { actorOfPerson } from "#slices/identity/api.ts";
import { personAddressed } from "../events.ts";
import { isInRoom, roomsSeenBy } from "../policy.ts";
import { memberState, partnersIn, updateMember } from "../rooms/members.ts";
import { audienceOf, requireWritable, writingRefusals } from "../rooms/writing.ts";
import { filesPerMessageMax, mentionsMax, roomIdField, seqField, textField } from "../schema.ts";
import { type ChatRoomsTable, type ChatTables, operation } from "../tables.ts";
import { answerInRoom, asksTutor } from "./answer-in-room.ts";
import { chatFiles } from "./files.ts";
import { limitFlood } from "./flood.ts";
import { appendMessage, messagesIn } from "./message-store.ts";

/**
 * Sends a message. With the same idempotency key, it's sent only once. The answer has no text, because answers are
 * stored for retries.
 */
export const postMessage = operation({
  name: "chat.postMessage",
  summary: "Sends a message to a chat room. If it mentions @tutor, the tutor answers in the room.",
  kind: "command",
  leavesWorkAlone: true,
  isPrivate: true,
  input: z.strictObject({
    roomId: roomIdField,
    text: textField,
    replyToSeq: seqField.optional().meta({ description: "The message that it replies to." }),
    mentionIds: z
      .array(personField("a person"))
      .max(mentionsMax)
      .default([])
      .meta({ description: "People to notify. Name them in the text too, as @Ada Lovelace." }),
    attachmentIds: z.array(idField("a file from addChatFile")).max(filesPerMessageMax).default([]),
  }),
  output: z.object({
    messageId: z.string(),
    seq: z.int(),
    outsiderIds: z.array(z.string()).meta({
      description: "Those of `mentionIds` who aren't in the room. They learn nothing about the message.",
    }),
  }),
  policy: isInRoom,
  audience: ({ database, found, actor }) => audienceOf(database, found.row, personOf(actor).personId),
  refusals: writingRefusals,
  prepare: (context) => limitFlood(context, { asksTutor: asksTutor(context.input.text) }),
  async handle(context) {
    const { input, actor, tx, found, enqueue, skipAudit } = context;
    const { row: room, courseId } = found;
    const { personId } = personOf(actor);
    skipAudit();
    await requireWritable(tx, room, personId);
    const text = input.text.trim();
    if (text === "" && input.attachmentIds.length === 0) throw invalidField("text", "Write a message first.");
    const { replyToSeq = null } = input;
    const repliedTo = replyToSeq === null ? [] : await authorOfParent(tx, room, replyToSeq);

    const { messageId, seq } = await appendMessage(context, room, { authorId: personId, text, replyToSeq });
    const to = { room_id: room.id, message_id: messageId };
    await chatFiles.send(tx, input.attachmentIds, { courseId, personId, to });
    if (asksTutor(text)) await enqueue(answerInRoom, { roomId: room.id, messageId }, { courseId });

    const partners = room.kind === "direct" ? [...(await partnersIn(tx, [room.id], personId)).values()] : [];
    const others = input.mentionIds.filter((id) => id !== personId && !partners.includes(id));
    const outsiderIds = await outsidersAmong(tx, room, others);
    // Everyone is looking at an embedded room anyway, so it has no unread messages or notifications.
    if (room.kind !== "embedded") {
      await updateMember(tx, room, personId, { read_seq: seq });
      for (const id of new Set([...input.mentionIds, ...repliedTo, ...partners]))
        if (id !== personId && !outsiderIds.includes(id)) await notify(context, room, id);
    }
    return { messageId, seq, outsiderIds };
  },
});

/** The author of the message that is being replied to, as a list. Empty if the tutor wrote it. */
async function authorOfParent(database: Database, room: ChatRoomsTable, seq: number): Promise<string[]> {
  const [parent] = await messagesIn(database, room, (messages) => messages.where("seq", "=", seq));
  if (parent === undefined)
    throw invalidField("replyToSeq", "The message you're replying to no longer exists.");
  return parent.author_id === null ? [] : [parent.author_id];
}

/** The ids of the people who aren't in the room. Unknown ids count as outsiders too, so the answer doesn't reveal who has an account. */
async function outsidersAmong(
  database: Database,
  room: ChatRoomsTable,
  ids: readonly string[],
): Promise<string[]> {
  const outsiderIds: string[] = [];
  for (const id of new Set(ids)) {
    const person = await actorOfPerson(database, id);
    if (person === null || (await roomsSeenBy(database, person, [room.id])).length === 0)
      outsiderIds.push(id);
  }
  return outsiderIds;
}

async function notify({ tx, emit }: Step<ChatTables>, room: ChatRoomsTable, personId: string): Promise<void> {
  const { is_muted, read_seq: readSeq } = await memberState(tx, room, personId);
  if (!is_muted)
    emit(personAddressed, {
      courseId: room.course_id,
      roomId: room.id,
      roomKind: room.kind,
      personId,
      readSeq,
    });
}
