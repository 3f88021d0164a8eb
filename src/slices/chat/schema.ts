/** The API's types for chat, and all limits. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField, PersonName } from "#slices/courses/api.ts";

export const textLengthMax = 4_000;
export const mentionsMax = 10;
export const filesPerMessageMax = 5;
export const fileBytesMax = 25 * 1_024 ** 2;
export const messagesPerPageMax = 100;
/** Rooms for the whole course. */
export const courseRoomsMax = 20;
/** Group rooms, and direct conversations, in one list. */
export const listedRoomsMax = 200;
/** Muted students per course. */
export const mutedStudentsMax = 200;

export const roomIdField = idField("the chat room");
export const messageIdField = idField("the message");
export const roomNameField = lineField(60, "The name of the room.");
export const seqField = z.int().min(0).max(2_000_000_000);
export const textField = z.string().max(textLengthMax).meta({ description: "Markdown." });

export const RoomKind = z.enum(["course", "group", "direct", "embedded"]).meta({
  id: "ChatRoomKind",
  description:
    "Who is in it: the whole course, a group with the instructors, or two people. An embedded room belongs to something else, such as a live class.",
});
export type RoomKind = z.output<typeof RoomKind>;

export const DirectMessages = z.enum(["off", "with_staff", "everyone"]).meta({
  id: "DirectMessages",
  description: "Who in a course can write to each other. With `with_staff`, one of the two must teach it.",
});
export type DirectMessages = z.output<typeof DirectMessages>;

export const ChatSettings = z.object({ directMessages: DirectMessages }).meta({ id: "ChatSettings" });

export const ChatRoom = z
  .object({
    roomId: z.string(),
    courseId: z.string(),
    kind: RoomKind,
    name: z.string().meta({ description: "For a direct conversation, the name of the other person." }),
    groupId: z.string().nullable(),
    isClosed: z.boolean().meta({ description: "A closed room can only be read." }),
    isMuted: z.boolean().meta({ description: "Whether you've turned off its notifications." }),
  })
  .meta({ id: "ChatRoom" });
export type ChatRoom = z.output<typeof ChatRoom>;

export const MessageState = z.enum(["shown", "deleted", "hidden"]).meta({
  id: "ChatMessageState",
  description:
    "Its author can delete it, and a moderator can hide it. Then it has no text, files or reactions.",
});
export type MessageState = z.output<typeof MessageState>;

export const ReactionName = z
  .enum(["like", "love", "laugh", "celebrate", "thinking", "thanks"])
  .meta({ id: "ChatReactionName" });
export type ReactionName = z.output<typeof ReactionName>;

export const ChatCitation = z
  .object({
    number: z.int().meta({ description: "The text refers to it as [1], [2] and so on." }),
    title: z.string(),
    place: z.string().meta({ description: "Such as page=3. Can be empty." }),
    path: z.string().meta({ description: "The page that opens with the quote highlighted." }),
  })
  .meta({ id: "ChatCitation" });
export type ChatCitation = z.output<typeof ChatCitation>;

export const ChatFile = z.object({ attachmentId: z.string(), file: FileReference }).meta({ id: "ChatFile" });
export type ChatFile = z.output<typeof ChatFile>;

export const ChatMessage = z
  .object({
    messageId: z.string(),
    seq: z.int().meta({ description: "Its position in the room, starting at 1." }),
    version: z.int().meta({ description: "Grows with every change." }),
    state: MessageState,
    author: PersonName.nullable().meta({ description: "Null for the tutor." }),
    isFromStaff: z.boolean(),
    text: z.string().meta({ description: "Markdown." }),
    citations: z.array(ChatCitation),
    files: z.array(ChatFile),
    replyTo: z
      .object({
        seq: z.int(),
        author: PersonName.nullable(),
        excerpt: z.string().nullable().meta({ description: "Plain text. Null if the message is gone." }),
      })
      .meta({ id: "ChatReplyTo" })
      .nullable(),
    reactions: z.array(
      z
        .object({
          reaction: ReactionName,
          count: z.int(),
          isMine: z
            .boolean()
            .meta({ description: "Always false in a topic, which is the same for everyone." }),
        })
        .meta({ id: "ChatReaction" }),
    ),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    editedAt: z.int().nullable(),
  })
  .meta({ id: "ChatMessage" });
export type ChatMessage = z.output<typeof ChatMessage>;
