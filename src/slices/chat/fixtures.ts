/** A chat room and a direct conversation, in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "../identity/fixtures.ts";

/** Fills every table of chat. Returns an input for each operation, and rows for the direct conversation. */
export async function chatInputs(
  kernel: TestKernel,
  people: Readonly<Record<"admin" | "instructor" | "student" | "otherStudent", BuiltPerson>>,
  courseId: string,
) {
  const { admin, instructor, student, otherStudent: classmate } = people;
  const make = (by: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const { roomId = "" } = await make(student, "chat.openRoom", { courseId });
  const uploadId = await kernel.upload(
    `person:${student.id}`,
    "cell.txt",
    new TextEncoder().encode("A cell."),
  );
  const { attachmentId = "" } = await make(student, "chat.addChatFile", { courseId, uploadId });
  const { messageId = "" } = await make(student, "chat.postMessage", {
    roomId,
    text: "Is this a cell?",
    mentionIds: [instructor.id],
    attachmentIds: [attachmentId],
  });
  const setReaction = { roomId, messageId, reaction: "like", isSet: true };
  await make(student, "chat.setReaction", setReaction);
  const updateChatSettings = { directMessages: "with_staff" };
  await make(admin, "chat.updateChatSettings", updateChatSettings);
  const direct = await make(student, "chat.openRoom", { courseId, personId: instructor.id });
  await make(student, "chat.postMessage", { ...direct, text: "Do you have a minute?" });
  const blocked = await make(classmate, "chat.openRoom", { courseId, personId: instructor.id });
  await make(classmate, "chat.blockPerson", { ...blocked, isBlocked: true });
  const muteStudent = { courseId, personId: classmate.id };
  await make(instructor, "chat.muteStudent", muteStudent);
  const inputs: Record<string, JsonObject> = {
    listRooms: { courseId },
    getRoom: { roomId },
    openRoom: { courseId },
    createRoom: { courseId, name: "Lab" },
    updateRoom: { roomId, name: "Lobby" },
    deleteRoom: { roomId },
    muteRoom: { roomId, isMuted: true },
    markRoomRead: { roomId, seq: 1 },
    countUnreadMessages: { courseId },
    findChatPeople: { courseId },
    listMessages: { roomId },
    postMessage: { roomId, text: "Hello" },
    editMessage: { roomId, messageId, text: "Is this a plant cell?" },
    deleteMessage: { roomId, messageId },
    setReaction,
    addChatFile: { courseId, uploadId: "any" },
    getChatFile: { attachmentId },
    getChatSettings: {},
    updateChatSettings,
    muteStudent,
    listMutedStudents: { courseId },
    blockPerson: { ...direct, isBlocked: true },
  };
  const furtherRows = ["listMessages", "deleteRoom"].map((name) => ({
    operation: `chat.${name}`,
    about: "direct",
    input: direct,
  }));
  return { inputs, furtherRows };
}
