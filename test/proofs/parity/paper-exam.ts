/** A scanned exam and homework, so that every operation of paper exams has files to give. */
import type { JsonObject } from "#base/json.ts";
import { printedPdf } from "#engines/documents/sample-pdfs.ts";
import { sampleExam } from "#engines/documents/scans/sample-scans.ts";
import type { SchoolBehindTransport } from "./schools.ts";

export type ScannedExam = Readonly<Record<"examId" | "homeworkId" | "paperId" | "answerId", string>>;

/** A sheet that belongs to no exam. */
export const looseSheet = printedPdf([[[200, 500, "My notes", 30]]]);

/** The student must be in the course. */
export async function scanExam(school: SchoolBehindTransport, courseId: string): Promise<ScannedExam> {
  const teach = <Output = ScannedExam>(name: string, input: JsonObject) =>
    school.must<Output>("teacher", `paper-exams.${name}`, input);
  const upload = async (name: string, examId: string, file: Buffer) =>
    teach(name, { examId, uploadId: await school.upload("teacher", "exam.pdf", file) });
  const { examId } = await teach("createPaperExam", { courseId, title: "Midterm" });
  const { examId: homeworkId } = await teach("createPaperExam", {
    courseId,
    title: "Sheet",
    isHomework: true,
  });
  for (const id of [examId, homeworkId]) await upload("uploadBlankExam", id, sampleExam);
  for (const file of [sampleExam, looseSheet]) await upload("uploadScans", examId, file);
  await school.must("teacher", "activities.updateActivity", { activityId: homeworkId, published: true });
  const uploadId = await school.upload("student", "notes.pdf", looseSheet);
  await school.must("student", "paper-exams.uploadHomeworkPages", { examId: homeworkId, uploadId });
  const { papers } = await teach<{ papers: ScannedExam[] }>("listPapers", { examId });
  const paperId = papers[0]?.paperId ?? "";
  const { questions } = await teach<{ questions: ScannedExam[] }>("getPaper", { paperId });
  await teach("showPaperNames", { examId });
  await teach("makePaperPdfs", { examId });
  return { examId, homeworkId, paperId, answerId: questions[0]?.answerId ?? "" };
}
