/** Practice in the marked course: a round that one student has started, and what they said in the onboarding. */
import type { MarkedSchool, Role } from "./marked-course.ts";
import type { Mark } from "./marked-quizzes.ts";

export async function makeMarkedPractice(
  { must }: MarkedSchool,
  { courseId, mark, staff }: { courseId: string; mark: Mark; staff: readonly Role[] },
): Promise<void> {
  const content = {
    type: "short_text",
    text: mark("practice", "not answered", "question", [...staff, "student"]),
    answers: [{ text: mark("practice", "not answered", "key", staff) }],
    feedback: mark("practice", "not answered", "explanation", staff),
  };
  const { itemId = "" } = await must("teacher", "question-bank.createItem", { courseId, content });
  await must("teacher", "practice.setRule", {
    courseId,
    kind: "question",
    subjectIds: [itemId],
    rule: "allowed",
  });
  await must("student", "practice.startRound", { courseId });
  await must("student", "practice.setProfile", {
    interests: [mark("practice", "profile", "interest", ["student"])],
  });
}
