/** Creates quizzes and attempts for tests, through the operations. */
import type { JsonObject } from "#base/json.ts";
import type { StoredItem } from "#slices/question-bank/api.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import type { SavedQuiz } from "./schema.ts";

/** A question in the course's bank. */
export function buildItem(
  { test, people, course }: BuiltCourse,
  content: JsonObject,
  more: JsonObject = {},
): Promise<StoredItem> {
  return test.must(people.instructor.token, "question-bank.createItem", {
    courseId: course.courseId,
    content,
    ...more,
  });
}

/** A published quiz with one part, whose students can review their answers at once. Returns its id. */
export async function buildQuiz(
  { test, people, course }: BuiltCourse,
  slots: JsonObject[],
  settings: JsonObject = {},
): Promise<string> {
  const input = {
    courseId: course.courseId,
    title: "Planets",
    published: true,
    parts: [{ slots }],
    reviewAnswers: "after_submit",
    ...settings,
  };
  return (await test.must<SavedQuiz>(people.instructor.token, "quizzes.createQuiz", input)).quizId;
}

/** An attempt with these answers in order. It's submitted unless you say otherwise. Returns its id. */
export async function buildAttempt(
  { test, people }: BuiltCourse,
  quizId: string,
  { as = "student" as Persona, responses = [] as JsonObject[], isOpen = false } = {},
): Promise<string> {
  const { token } = people[as];
  const { attemptId } = await test.must<{ attemptId: string }>(token, "quizzes.startAttempt", { quizId });
  for (const [position, response] of responses.entries())
    await test.must(token, "quizzes.saveAnswer", { attemptId, position, sequence: 1, response });
  if (!isOpen) await test.must(token, "quizzes.submitAttempt", { attemptId });
  return attemptId;
}
