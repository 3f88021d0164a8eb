/** A quiz with a graded attempt, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Fills every table of quizzes, and returns an input for each operation. */
export async function quizInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const make = (by: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const content = { type: "file_upload", text: "Describe a cell." };
  const { itemId = "" } = await make(instructor, "question-bank.createItem", { courseId, content });
  const parts = [{ slots: [{ itemId }] }];
  const createQuiz = {
    courseId,
    title: "Cell quiz",
    parts,
    published: true,
    reviewAnswers: "after_submit",
    closesAt: kernel.clock.now() + 365 * dayMs,
  };
  const { quizId = "" } = await make(instructor, "quizzes.createQuiz", createQuiz);
  await make(instructor, "activities.setExtension", { courseId, studentId: student.id, extraAttempts: 1 });
  const { attemptId = "" } = await make(student, "quizzes.startAttempt", { quizId });
  const place = { attemptId, position: 0 };
  const uploadId = await kernel.upload(`person:${student.id}`, "cell.txt", Buffer.from("It has a membrane."));
  const { fileId = "" } = await make(student, "quizzes.addAnswerFile", { ...place, uploadId });
  const saveAnswer = { ...place, sequence: 1, response: { fileIds: [fileId] } };
  await make(student, "quizzes.saveAnswer", saveAnswer);
  await make(student, "quizzes.submitAttempt", { attemptId });
  const { answerId = "" } = await make(instructor, "quizzes.getAnswerToGrade", { quizId, itemId });
  await make(instructor, "quizzes.gradeAnswer", { answerId, version: 0, points: 0 });
  const requestAnswerRegrade = { answerId, reason: "I drew the membrane." };
  const { regradeRequestId = "" } = await make(student, "quizzes.requestAnswerRegrade", requestAnswerRegrade);
  const accepts = { regradeRequestId };
  await make(instructor, "quizzes.gradeAnswer", { answerId, version: 1, points: 1, accepts });
  await make(instructor, "quizzes.setQuestionGraders", { quizId, itemId, graderIds: [instructor.id] });
  const previewRegrade = { quizId, itemId, action: "full_credit" };
  return {
    createQuiz,
    updateQuiz: { quizId, version: 1, title: "Cells" },
    getQuiz: { quizId },
    listQuizzes: { courseId },
    setQuizParts: { quizId, version: 1, parts },
    getQuizParts: { quizId },
    addTime: { quizId, minutes: 5 },
    addStudentTime: { quizId, studentId: student.id, minutes: 5 },
    monitorExam: { quizId },
    getExamLock: {},
    createMoveCode: { quizId, studentId: student.id },
    setExamLock: { quizId, studentId: student.id, isLocked: false },
    sendExamMessage: { quizId, text: "Question 1 means a plant cell." },
    setQuestionGraders: { quizId, itemId, graderIds: [] },
    getExamConfig: { quizId, publicUrl: "https://school.test" },
    getMyAttempts: { quizId },
    startAttempt: { quizId },
    resumeAttempt: { attemptId },
    getAttemptStatus: { attemptId },
    getAttempt: { attemptId },
    saveAnswer,
    checkAnswer: place,
    addAnswerFile: { ...place, uploadId: "any" },
    getAnswerFile: { fileId },
    submitAttempt: { attemptId },
    reviewAttempt: { attemptId },
    previewQuiz: { quizId },
    checkPreview: { quizId, position: 0 },
    listResults: { quizId },
    exportResults: { quizId },
    releaseResults: { quizId },
    listAskedItems: { quizId },
    claimAnswer: { quizId, itemId },
    getAnswerToGrade: { quizId, itemId },
    gradeAnswer: { answerId, version: 2, points: 0.5 },
    gradeEqualAnswers: { answerId, version: 2 },
    requestAnswerRegrade,
    declineAnswerRegrade: { regradeRequestId, version: 2, answer: "It stays." },
    reopenAnswerRegrade: { regradeRequestId, version: 2 },
    previewRegrade,
    regradeItem: { ...previewRegrade, itemVersion: 1 },
    getQuizStatistics: { quizId },
  };
}
