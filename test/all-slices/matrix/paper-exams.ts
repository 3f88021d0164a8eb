/** A returned paper with a regrade request, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";

/** Fills every table of paper exams, and returns an input for each operation. */
export async function paperExamInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const { examId, questionId } = await buildPaperExam(kernel, instructor.token, { courseId });
  const { paperId, pageId, answerId } = await buildPaper(kernel, examId, student.id);
  await kernel.must(instructor.token, "paper-exams.gradePaperAnswer", { answerId, version: 1, points: 6 });
  await kernel.must(instructor.token, "paper-exams.returnPapers", { examId });
  const request = { examId, questionId, reason: "Please look again." };
  const { regradeRequestId } = await kernel.must<{ regradeRequestId: string }>(
    student.token,
    "paper-exams.requestPaperRegrade",
    request,
  );
  const homework = await buildPaperExam(kernel, instructor.token, {
    courseId,
    title: "Sheet 2",
    isHomework: true,
  });
  const upload = { examId, uploadId: "any" };
  return {
    createPaperExam: { courseId, title: "Final" },
    getPaperExam: { examId },
    uploadBlankExam: upload,
    getPaperExamLayout: { examId },
    savePaperQuestions: { examId, version: 1, questions: [] },
    printPaperCopies: { examId, count: 1 },
    downloadPaperExamFile: { examId },
    uploadScans: upload,
    listScans: { examId },
    placeScannedPages: { examId, pageIds: [pageId], paperNumber: 1 },
    discardScannedPages: { examId, pageIds: [pageId] },
    acceptMissingPages: { paperId },
    listPapersToMatch: { examId, show: "matched" },
    matchPapers: { examId, matches: [{ paperId, studentId: student.id }] },
    unmatchPaper: { paperId },
    claimPaperAnswers: { examId, questionId },
    listPaperAnswers: { examId, questionId },
    getPaperAnswer: { answerId },
    gradePaperAnswer: { answerId, version: 2 },
    listPapers: { examId },
    getPaper: { paperId },
    returnPapers: { examId },
    showPaperNames: { examId },
    getPaperStatistics: { examId },
    makePaperPdfs: { examId },
    downloadPaperPdfs: { examId },
    getMyPaper: { examId },
    findPaperPractice: { examId, questionId },
    requestPaperRegrade: request,
    declinePaperRegrade: { regradeRequestId, version: 1, answer: "It's right as it is." },
    reopenPaperRegrade: { regradeRequestId, version: 1 },
    uploadHomeworkPages: { ...upload, examId: homework.examId },
    removeHomeworkPage: { examId: homework.examId, pageId },
    submitHomework: { examId: homework.examId, pages: [{ pageId }] },
  };
}
