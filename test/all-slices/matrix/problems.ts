/** A sheet and a student who has worked on it, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";

/** Fills every table of problems, and returns an input for each operation. */
export async function problemInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  { courseId, materialId }: { readonly courseId: string; readonly materialId: string },
): Promise<Record<string, JsonObject>> {
  const uploadId = await kernel.upload(`person:${instructor.id}`, "sheet.md", Buffer.from("1. Name a cell."));
  await kernel.must(instructor.token, "problems.uploadSheet", { courseId, uploadId });
  const { sheetId, problemId, partId } = await buildProblem(kernel, courseId, instructor.id);
  const part = { courseId, problemId, partId };
  await kernel.must(student.token, "problems.answerPart", { ...part, answer: "6" });
  return {
    uploadSheet: { courseId, uploadId: "any" },
    addSheetFromMaterial: { courseId, materialId },
    listSheets: { courseId },
    getSheet: { sheetId },
    getSheetStrips: { sheetId },
    proposeMarks: { sheetId, marks: [] },
    getSheetModel: { sheetId },
    startSheetModel: { sheetId, version: 1 },
    stopSheetModel: { sheetId },
    saveSheet: { sheetId, version: 1, title: "Sheet 1", marks: [] },
    setSheetRemoved: { sheetId, isRemoved: false },
    listStuckParts: { courseId },
    getProblem: { courseId, problemId },
    answerPart: { ...part, answer: "7" },
    takeHint: part,
    revealSteps: { ...part, upTo: 1 },
    ratePart: { ...part, rating: "missed" },
    restartProblem: { courseId, problemId },
    findSlide: part,
    getCoach: { courseId },
    askCoach: { ...part, work: "2 + 2 + 2" },
    noteCoaching: { ...part, personId: student.id },
  };
}
