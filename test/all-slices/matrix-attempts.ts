/** An open attempt in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Starts it, and returns an input for each operation on attempts. A practice quiz doesn't limit the tutor. */
export async function attemptInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const make = ({ token }: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<"itemId" | "quizId" | "attemptId" | "fileId", string>>(token, name, input);
  const slots = [];
  for (const content of [
    { type: "short_text", text: "What makes leaves green?", answers: [{ text: "chlorophyll" }] },
    { type: "file_upload", text: "Draw a leaf." },
  ])
    slots.push({ itemId: (await make(instructor, "items.createItem", { courseId, content })).itemId });
  const { quizId } = await make(instructor, "quizzes.createQuiz", {
    courseId,
    title: "Leaves",
    isGraded: false,
    feedback: "interactive",
    published: true,
    sections: [{ slots }],
  });
  const { attemptId } = await make(student, "quizzes.startAttempt", { quizId });
  const uploadId = await kernel.upload(`person:${student.id}`, "leaf.txt", Buffer.from("A leaf"));
  const { fileId } = await make(student, "quizzes.addAnswerFile", { attemptId, position: 1, uploadId });
  await make(student, "quizzes.saveAnswer", {
    attemptId,
    position: 1,
    sequence: 1,
    response: { fileIds: [fileId] },
  });
  return {
    getMyAttempts: { quizId },
    startAttempt: { quizId },
    resumeAttempt: { attemptId },
    getAttemptStatus: { attemptId },
    getAttempt: { attemptId },
    saveAnswer: { attemptId, position: 0, sequence: 1, response: { text: "paint" } },
    checkAnswer: { attemptId, position: 0 },
    addAnswerFile: { attemptId, position: 1, uploadId: "any" },
    getAnswerFile: { fileId },
    submitAttempt: { attemptId },
    reviewAttempt: { attemptId },
    previewQuiz: { quizId },
    checkPreview: { quizId, position: 0 },
  };
}
