/** Surveys for tests, created through the operations. */
import type { JsonObject } from "#base/json.ts";

const questions = [
  { type: "single_choice", text: "How is the pace?", options: ["Slow", "Fine", "Fast"] },
  { type: "text", text: "What should change?", options: [] },
];

/** Publishes a survey with a choice and a written answer, as its version 2. Returns its id. */
export async function buildSurvey(
  asInstructor: (operation: string, input: JsonObject) => Promise<{ readonly surveyId?: string }>,
  { courseId = "", isAnonymous = true, ...settings }: JsonObject,
): Promise<string> {
  const { surveyId = "" } = await asInstructor("surveys.createSurvey", {
    courseId,
    title: "Feedback",
    isAnonymous,
  });
  await asInstructor("surveys.updateSurvey", {
    surveyId,
    version: 1,
    questions,
    published: true,
    ...settings,
  });
  return surveyId;
}

/** The input that answers such a survey. */
export function responseTo(surveyId: string, pace: string, comment = "") {
  return { surveyId, version: 2, answers: [{ values: [pace] }, { values: [comment] }] };
}
