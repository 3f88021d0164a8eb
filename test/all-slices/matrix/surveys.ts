/** An anonymous survey that a student has answered, in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { buildSurvey, responseTo } from "#slices/surveys/fixtures.ts";

/** Fills every table of surveys, and returns an input for each operation. */
export async function surveyInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const surveyId = await buildSurvey((name, input) => kernel.must(instructor.token, name, input), {
    courseId,
  });
  const answerSurvey = responseTo(surveyId, "Fine");
  await kernel.must(student.token, "surveys.answerSurvey", answerSurvey);
  return {
    createSurvey: { courseId, title: "Feedback", isAnonymous: true },
    getSurvey: { surveyId },
    updateSurvey: { surveyId, version: 2, title: "Your feedback" },
    answerSurvey,
    getSurveyResults: { surveyId },
  };
}
