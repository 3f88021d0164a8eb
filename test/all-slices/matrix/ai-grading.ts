/** The matrix's inputs for grading with AI. */
import type { TestKernel } from "#kernel/testing.ts";

export async function aiGradingInputs(
  kernel: TestKernel,
  token: string,
  {
    courseId,
    assignmentId: workId,
    submissionId: answerId,
  }: Record<"courseId" | "assignmentId" | "submissionId", string>,
) {
  const { taskId } = await kernel.must<{ taskId: string }>(token, "ai-grading.openTask", {
    courseId,
    workId,
  });
  await kernel.must(token, "ai-grading.compareCode", { assignmentId: workId });
  // Jobs take random bytes, so they must run at the same point in every school.
  await kernel.kernel.settle();
  const seen = { answerId, version: 1 };
  return {
    openTask: { courseId, workId },
    getTask: { taskId },
    updateNotes: { taskId, version: 1, notes: "Spelling doesn't count.", reference: "" },
    startStep: { taskId, step: "similarity" },
    cancelStep: { taskId },
    getAnswer: { taskId, answerId },
    decideGrade: { taskId, ...seen, points: 7 },
    gradeGroup: { taskId, ...seen, answers: [seen] },
    acceptProposals: { taskId, answers: [{ ...seen, runId: "any" }] },
    getMistakes: { taskId },
    addFeedback: { taskId, answers: [seen], text: "Label the nucleus." },
    getSimilarity: { taskId },
    getGradeOrigin: { courseId, answerId },
    compareCode: { assignmentId: workId },
    getCodeSimilarity: { assignmentId: workId },
    getCodePair: { assignmentId: workId, submissionId: answerId, otherId: answerId },
  };
}
