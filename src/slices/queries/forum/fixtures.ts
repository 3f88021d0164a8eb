/** A discussion and a report for the authorization matrix, and an input for each operation on them. */
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "../../identity/fixtures.ts";

export async function forumInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  { courseId, answerId }: { readonly courseId: string; readonly answerId: string },
) {
  const discussion = {
    courseId,
    title: "Which day?",
    body: "Vote.",
    poll: { options: ["Monday", "Friday"] },
  };
  const { queryId } = await kernel.must<{ queryId: string }>(
    student.token,
    "queries.startDiscussion",
    discussion,
  );
  const content = { courseId, kind: "answer", contentId: answerId };
  await kernel.must(student.token, "moderation.reportContent", { ...content, reason: "spam" });
  const cases = await kernel.must<{ items: { caseId: string }[] }>(instructor.token, "moderation.listCases", {
    courseId,
  });
  const caseId = cases.items[0]?.caseId ?? "";
  return {
    queries: {
      getForumSettings: { courseId },
      updateForumSettings: { courseId, version: 1, allowsAnonymous: true, categories: [] },
      startDiscussion: discussion,
      voteForPost: { queryId },
      voteInPoll: { queryId, choices: [0] },
      followQuery: { queryId },
      organizeQuery: { queryId, pinned: true },
      getForumHealth: { courseId },
      deleteQuery: { queryId },
      deleteAnswer: { answerId },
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
