/** A PDF that an exam allows is part of it, and so is its text, which a screen reader needs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PDFDocument } from "@cantoo/pdf-lib";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { built, call, courseId, inNewCourses } from "../work/solutions-course.ts";

inNewCourses();

async function addPdf(title: string) {
  const pdf = await PDFDocument.create();
  pdf.addPage().drawText(title);
  const uploadId = await built.test.upload(
    `person:${built.people.instructor.id}`,
    "a.pdf",
    Buffer.from(await pdf.save()),
  );
  const { materialId } = await call("materials.courseMaterialUpload", {
    courseId,
    title,
    published: true,
    uploadId,
  });
  return { materialId, page: 1 };
}

test("students read its text during the exam, and only an instructor changes it", async () => {
  const [allowed, other] = [await addPdf("Formulas"), await addPdf("Notes")];
  const { itemId } = await buildItem(built, {
    type: "short_text",
    text: "Which tissue?",
    answers: [{ text: "xylem" }],
  });
  const quizId = await buildQuiz(built, [{ itemId }], { timeLimitMinutes: 60 });
  await call("materials.setOpenMaterials", { activityId: quizId, materialIds: [allowed.materialId] });
  await call("quizzes.startAttempt", { quizId }, "student");
  const correction = { ...allowed, revision: 1, version: 0, markdown: "a = b" };
  await assert.rejects(call("materials.savePdfText", correction, "assistant"), /only an instructor/);
  await call("materials.savePdfText", correction);
  assert.equal((await call("materials.getPdfText", allowed, "student")).markdown, "a = b");
  await assert.rejects(call("materials.getPdfText", other, "student"), { code: "closed_book" });
});
