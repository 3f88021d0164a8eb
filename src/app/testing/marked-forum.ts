/** The forum of the marked course: a discussion with a poll, and a reply that was reported and hidden. */
import { present } from "#base/assert.ts";
import type { MarkedSchool } from "./marked-course.ts";
import type { Mark } from "./marked-quizzes.ts";

const staff = ["admin", "teacher", "assistant"] as const;

export async function makeMarkedForum({ must }: MarkedSchool, courseId: string, mark: Mark): Promise<void> {
  const { threadId = "" } = await must("teacher", "forum.startDiscussion", {
    courseId,
    title: "A discussion",
    body: "Vote and reply.",
    poll: { options: [mark("discussion", "open", "option", [...staff, "student", "classmate"]), "Neither"] },
  });
  const { replies } = await must<{ replies: { replyId: string }[] }>("student", "forum.replyToThread", {
    threadId,
    body: mark("discussion", "hidden", "reply", [...staff, "student"]),
  });
  const content = { courseId, kind: "reply", contentId: present(replies[0], "the reply was added").replyId };
  const note = mark("report", "decided", "note", [...staff, "classmate"]);
  await must("classmate", "moderation.reportContent", { ...content, reason: "spam", note });
  await must("teacher", "moderation.hideContent", content);
}
