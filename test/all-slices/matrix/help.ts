/** A message for the authorization matrix, and an input for each operation on interventions and recommendations. */
import type { TestKernel } from "#kernel/testing.ts";

export async function interventionInputs(
  kernel: TestKernel,
  token: string,
  { courseId, studentId }: { readonly courseId: string; readonly studentId: string },
) {
  const message = {
    courseId,
    action: "message",
    studentIds: [studentId],
    title: "Hello",
    body: "How is it going?",
  };
  const { interventionId } = await kernel.must<{ interventionId: string }>(
    token,
    "progress.recordIntervention",
    message,
  );
  return {
    listDecisions: { courseId },
    getDashboard: { courseId },
    listStudentMastery: { courseId },
    recordIntervention: message,
    listInterventions: { courseId },
    getInterventionOutcome: { interventionId },
    removeIntervention: { interventionId },
    getMessage: { interventionId },
  };
}

export function recommendationInputs(courseId: string) {
  return {
    listRecommendations: { courseId },
    listCatalog: {},
    listRecommendedCourses: {},
    joinCatalogCourse: { courseId },
    getCatalogListing: { courseId },
    setCatalogListing: { courseId, listing: "listed" },
    getCatalogSettings: {},
    setCatalogSettings: { mode: "chosen" },
  };
}
