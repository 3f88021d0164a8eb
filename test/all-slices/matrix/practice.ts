/** A student who has practiced, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { buildCard } from "#slices/practice/fixtures.ts";

/** Fills every table of practice, and returns an input for each operation. */
export async function practiceInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  { courseId, materialId }: { readonly courseId: string; readonly materialId: string },
): Promise<Record<string, JsonObject>> {
  const make = (by: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const content = { type: "numeric", text: "How many lungs do you have?", numbers: [{ value: "2" }] };
  const { itemId = "" } = await make(instructor, "question-bank.createItem", { courseId, content });
  const setRule = { courseId, kind: "question", subjectIds: [itemId], rule: "allowed" };
  await make(instructor, "practice.setRule", setRule);
  const { roundId = "" } = await make(student, "practice.startRound", { courseId });
  const changes = {
    answerQuestion: { courseId, roundId, position: 0, response: { text: "3" } },
    reviewCard: { courseId, cardId: await buildCard(kernel, courseId, materialId), rating: "good" },
    reportProblem: { courseId, roundId, position: 0 },
    setProfile: { goal: "master", interests: ["Biology"], minutesPerWeek: 30 },
    setExam: { courseId, exam: { examAt: kernel.clock.now() + 7 * dayMs, moduleIds: [""] } },
    recordSuggestion: { courseId, stepId: "practice", reason: "new", outcome: "started" },
  };
  for (const [name, input] of Object.entries(changes)) await make(student, `practice.${name}`, input);
  const saveTerm = {
    courseId,
    termId: changes.reviewCard.cardId,
    term: "Cell",
    definition: "The unit of life.",
  };
  await make(instructor, "practice.saveTerm", saveTerm);
  return {
    ...changes,
    saveTerm,
    approveTerms: { courseId, termIds: [saveTerm.termId] },
    dismissReports: { courseId, subjectId: itemId },
    getGuide: { courseId },
    getStudy: { courseId },
    listStudyTopics: { courseId },
    draftTopics: { courseId },
    getGuideReview: { courseId },
    setRule,
    getOverview: { courseId },
    startRound: { courseId },
    getRound: { courseId, roundId },
    findPassage: { courseId, roundId, position: 0 },
    listMistakes: { courseId, subjectId: materialId },
    listMostMissed: { courseId },
    getCards: { courseId },
    getProfile: {},
    getNextStep: { courseId },
    listSubjects: { courseId, list: "bank" },
  };
}
