/** The chat of the marked course: a message with a file in each kind of room, and one that was deleted. */
import type { Author, MarkedSchool, Role } from "./marked-course.ts";
import type { Mark } from "./marked-quizzes.ts";

interface Marking {
  readonly courseId: string;
  /** Only the student is in it. */
  readonly groupId: string;
  readonly mark: Mark;
  readonly file: (
    by: Author,
    place: readonly [string, string, string],
    readers: readonly Role[],
  ) => Promise<string>;
  readonly staff: readonly Role[];
}

export async function makeMarkedChat(
  { must, people }: MarkedSchool,
  { courseId, groupId, mark, file, staff }: Marking,
): Promise<void> {
  for (const [state, whose, readers] of [
    ["to the course", {}, [...staff, "student", "classmate"]],
    ["for a group", { groupId }, [...staff, "student"]],
    ["direct", { personId: people.teacher.id }, ["teacher", "student"]],
    ["deleted", {}, []],
  ] as const) {
    const { roomId = "" } = await must("student", "chat.openRoom", { courseId, ...whose });
    const uploadId = await file("student", ["chat message", state, "file"], readers);
    const { attachmentId = "" } = await must("student", "chat.addChatFile", { courseId, uploadId });
    const { messageId = "" } = await must("student", "chat.postMessage", {
      roomId,
      text: mark("chat message", state, "text", readers),
      attachmentIds: [attachmentId],
      mentionIds: [people.classmate.id],
    });
    if (state === "deleted") await must("student", "chat.deleteMessage", { roomId, messageId });
  }
}
