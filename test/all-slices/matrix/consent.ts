/** Rows in the tables of the consent slice, and an input for each of its operations. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

export async function consentInputs(
  kernel: TestKernel,
  { admin, instructor, student }: Readonly<Record<"admin" | "instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const about = { personId: student.id };
  const recordDisclosure = {
    ...about,
    courseId,
    recipient: "A college",
    records: "Grades",
    reason: "An application",
    basis: "consent",
  };
  const entry = await kernel.must<JsonObject>(instructor.token, "consent.recordDisclosure", recordDisclosure);
  const requestCorrection = { ...about, record: "Attendance", reason: "I was there." };
  const request = await kernel.must<JsonObject>(
    student.token,
    "consent.requestCorrection",
    requestCorrection,
  );
  const answerCorrection = { ...request, isCorrected: false, answer: "The list is right." };
  await kernel.must(admin.token, "consent.answerCorrection", answerCorrection);
  const period = { kind: "chat_messages", days: 3_650 };
  return {
    getChoices: about,
    setChoice: { ...about, purpose: "research", isGiven: false, note: "A signed form" },
    listChoiceHistory: about,
    listConsentDefaults: {},
    setConsentDefault: { purpose: "directory", isGivenByDefault: true },
    setGuardians: { ...about, adultOn: null },
    listMinorsInCare: {},
    listDisclosures: about,
    recordDisclosure,
    retractDisclosure: { ...about, ...entry },
    logDisclosures: { kind: "tool", personIds: [student.id], recipient: "A tool" },
    requestCorrection,
    listCorrections: about,
    listWaitingCorrections: {},
    answerCorrection,
    requestHearing: request,
    setCorrectionStatement: { ...request, statement: "I disagree." },
    listRetentionPeriods: {},
    previewRetention: period,
    setRetention: period,
  };
}
