/** A discussion and a report for the authorization matrix, and an input for each operation on them. */
import { present } from "#base/assert.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "../../identity/fixtures.ts";

export async function forumInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  { courseId, replyId }: { readonly courseId: string; readonly replyId: string },
) {
  const discussion = {
    courseId,
    title: "Which day?",
    body: "Vote.",
    poll: { options: ["Monday", "Friday"] },
  };
  const { threadId } = await kernel.must<{ threadId: string }>(
    student.token,
    "forum.startDiscussion",
    discussion,
  );
  const content = { courseId, kind: "reply", contentId: replyId };
  await kernel.must(student.token, "moderation.reportContent", { ...content, reason: "spam" });
  const cases = await kernel.must<{ items: { caseId: string }[] }>(instructor.token, "moderation.listCases", {
    courseId,
  });
  const { caseId } = present(cases.items[0], "the report opened a case");
  return {
    threads: {
      getForumSettings: { courseId },
      updateForumSettings: { courseId, version: 1, allowsAnonymous: true, categories: [] },
      startDiscussion: discussion,
      voteForPost: { threadId },
      voteInPoll: { threadId, choices: [0] },
      followThread: { threadId },
      organizeThread: { threadId, pinned: true },
      getForumHealth: { courseId },
      deleteThread: { threadId },
      deleteReply: { replyId },
    },
    moderation: {
      reportContent: { ...content, reason: "spam" },
      listCases: { courseId },
      getCase: { caseId },
      decideCase: { caseId, version: 1, state: "dismissed" },
      hideContent: content,
      summarizeQueue: { courseId },
      setSupportContact: { courseId, personId: instructor.id },
    },
  };
}
