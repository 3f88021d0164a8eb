/** Everything that belongs to the chat slice. */

import { copyChoice } from "#contributions/course-setup.ts";
import { muting } from "#kernel/access/posting.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { indexedChats } from "./contributions/indexed.ts";
import { moderatedMessages } from "./contributions/moderated.ts";
import { chatNotifications, roomActs, roomThing } from "./contributions/subject.ts";
import { chatLife } from "./course-life.ts";
import { addChatFile } from "./messages/add-chat-file.ts";
import { answerInRoom } from "./messages/answer-in-room.ts";
import { deleteMessage } from "./messages/delete-message.ts";
import { editMessage } from "./messages/edit-message.ts";
import { dropUnsentFiles } from "./messages/files.ts";
import { getChatFile } from "./messages/get-chat-file.ts";
import { listMessages } from "./messages/list-messages.ts";
import { postMessage } from "./messages/post-message.ts";
import { messageRetention } from "./messages/retention.ts";
import { setReaction } from "./messages/set-reaction.ts";
import { roomTopic } from "./messages/topic.ts";
import { migrations } from "./migrations.ts";
import { chatPerson } from "./person-life.ts";
import { blockPerson } from "./rooms/block-person.ts";
import { getChatSettings, updateChatSettings } from "./rooms/chat-settings.ts";
import { countUnreadMessages } from "./rooms/count-unread-messages.ts";
import { createRoom } from "./rooms/create-room.ts";
import { deleteRoom, dropRoomJob } from "./rooms/delete-room.ts";
import { findChatPeople } from "./rooms/find-chat-people.ts";
import { getRoom } from "./rooms/get-room.ts";
import { listMutedStudents } from "./rooms/list-muted-students.ts";
import { listRooms } from "./rooms/list-rooms.ts";
import { markRoomRead } from "./rooms/mark-room-read.ts";
import { muteRoom } from "./rooms/mute-room.ts";
import { muteStudent } from "./rooms/mute-student.ts";
import { openRoom } from "./rooms/open-room.ts";
import { presenceRoom } from "./rooms/presence.ts";
import { updateRoom } from "./rooms/update-room.ts";
import { isMutedStudent } from "./rooms/writing.ts";
import { chatTables } from "./tables.ts";

export const chatSlice = {
  name: "chat",
  grpcService: "ChatService",
  uses: ["identity", "courses", "moderation", "tutor", "consent"],
  summary: "Chat rooms for courses and groups, and direct messages.",
  operations: [
    listRooms,
    getRoom,
    openRoom,
    createRoom,
    updateRoom,
    deleteRoom,
    muteRoom,
    markRoomRead,
    countUnreadMessages,
    findChatPeople,
    listMessages,
    postMessage,
    editMessage,
    deleteMessage,
    setReaction,
    addChatFile,
    getChatFile,
    getChatSettings,
    updateChatSettings,
    muteStudent,
    listMutedStudents,
    blockPerson,
  ],
  topics: [roomTopic],
  rooms: [presenceRoom],
  jobs: [answerInRoom, dropRoomJob],
  schedules: [dropUnsentFiles],
  migrations,
  withinSections: [
    {
      reason: "`roomsOpenTo` leaves out the groups and classes of other sections.",
      only: [
        listRooms,
        openRoom,
        countUnreadMessages,
        findChatPeople,
        addChatFile,
        getRoom,
        muteRoom,
        markRoomRead,
        listMessages,
        postMessage,
        blockPerson,
        createRoom,
        updateRoom,
        deleteRoom,
        editMessage,
        deleteMessage,
        setReaction,
        getChatFile,
        presenceRoom,
        muteStudent,
        listMutedStudents,
      ],
    },
  ],
  tables: chatTables,
  things: [roomThing],
  course: chatLife,
  person: chatPerson,
  contributes: [
    roomActs,
    muting(isMutedStudent),
    ...chatNotifications,
    indexedChats,
    moderatedMessages,
    messageRetention,
    copyChoice({ name: "chat", isDefault: true }),
  ],
} as const satisfies Slice;
