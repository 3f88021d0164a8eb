/** The quizzes of the marked course: a draft, one for a draft module, one that opens later, and an exam whose results aren't released. */
import type { MarkedSchool, Role } from "./marked-course.ts";

export type Mark = (noun: string, state: string, field: string, readers: readonly Role[]) => string;

export async function makeMarkedQuizzes(
  { must }: MarkedSchool,
  { courseId, later, mark, staff }: { courseId: string; later: number; mark: Mark; staff: readonly Role[] },
): Promise<{ readonly hiddenQuizId: string }> {
  const learners = [...staff, "student", "classmate"] as const;
  const hidden = (field: string) => mark("quiz", "not released", field, staff);
  const content = {
    type: "essay",
    text: hidden("question"),
    modelAnswer: hidden("model answer"),
    graderNotes: hidden("notes"),
  };
  const { itemId = "" } = await must("teacher", "question-bank.createItem", { courseId, content });
  const password = hidden("password");
  const create = (state: string, readers: readonly Role[]) =>
    must("teacher", "quizzes.createQuiz", {
      courseId,
      title: mark("quiz", state, "title", state.includes("draft") ? staff : [...learners, "parent"]),
      instructions: mark("quiz", state, "instructions", readers),
      parts: [{ slots: [{ itemId }] }],
      published: state !== "draft",
      opensAt: state === "open" ? null : later,
      closesAt: state === "in a draft module" ? later + 1 : null,
      reviewGrade: "on_release",
      password,
    });
  await create("draft", staff);
  const { quizId: hiddenQuizId = "" } = await create("in a draft module", staff);
  await create("scheduled", staff);
  const { quizId = "" } = await create("open", learners);
  const { attemptId = "" } = await must("student", "quizzes.startAttempt", { quizId, password });
  const response = { text: mark("quiz", "not released", "answer", [...staff, "student"]) };
  await must("student", "quizzes.saveAnswer", { attemptId, position: 0, sequence: 1, response });
  await must("student", "quizzes.submitAttempt", { attemptId });
  const { answerId = "" } = await must("teacher", "quizzes.getAnswerToGrade", { quizId, itemId });
  await must("teacher", "quizzes.gradeAnswer", {
    answerId,
    version: 0,
    points: 1,
    comment: hidden("comment"),
  });
  return { hiddenQuizId };
}
