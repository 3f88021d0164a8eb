/** Adds what the school for the authorization matrix lacks, so that every part of a copy has something to read. */

import { readFileSync } from "node:fs";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { samplePdf } from "#engines/documents/sample-pdfs.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { pixel, zipOf } from "#slices/course-import/fixtures.ts";
import { importsInto } from "#slices/course-import/testing/imports.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { sampleManifest } from "#slices/scorm/fixtures.ts";
import type { MatrixSchool } from "../matrix-school.ts";

export const demoFile = (path: string) =>
  readFileSync(new URL(`../../../src/app/demo/content/${path}`, import.meta.url));

export async function fillEveryPart(
  kernel: TestKernel,
  { inputs }: MatrixSchool,
  instructor: BuiltPerson,
): Promise<void> {
  const inputOf = (name: string) => inputs[name]?.() ?? {};
  const courseId = String(inputOf("courses.getCourse").courseId);
  async function call<Output = Record<string, string>>(name: string, input: JsonObject): Promise<Output> {
    const output = await kernel.must<Output>(instructor.token, name, input);
    await kernel.kernel.settle();
    return output;
  }
  const add = (name: string, input: JsonObject) => call(name, { courseId, ...input });
  const upload = (name: string, bytes: Buffer) => kernel.upload(`person:${instructor.id}`, name, bytes);
  const soon = kernel.clock.now() + 7 * dayMs;
  const { sectionId = "" } = inputOf("courses.deleteSection");
  const { groupSetId = "" } = inputOf("courses.listGroups");
  const { groupId = "" } = inputOf("courses.renameGroup");
  const { imageId } = inputOf("courses.getCourseImage");
  const picture = `![A dot](image:course/${imageId})`;

  const { headingId = "" } = await add("courses.createHeading", { title: "Later", published: false });
  const { moduleId = "" } = await add("courses.createModule", { headingId, title: "Under a draft" });
  const { assignmentId = "" } = await add("assignments.createAssignment", {
    ...{ title: "Poster", instructions: picture, pointsMax: 4, dueAt: soon, published: true, groupSetId },
    assignTo: { everyoneElse: false, assignees: [{ kind: "section", id: sectionId, dueAt: soon + dayMs }] },
  });
  const levels = [
    { title: "Clear", points: 4 },
    { title: "Unclear", points: 1 },
  ];
  await call("assignments.setRubric", { assignmentId, version: 0, criteria: [{ title: "Layout", levels }] });
  await call("assignments.updateGrading", { assignmentId, version: 0, regradeRequestDays: 3 });
  await add("tutor.setWorkMode", { workId: assignmentId, mode: "off" });
  await add("tutor.updateCourseRules", { version: 1, enabled: true });
  const { categories } = await call<{ categories: { categoryId: string }[] }>("grades.updateGradingScheme", {
    courseId,
    ...{ version: 1, method: "weighted", missing: "zero", showsTotal: true, lateDays: 3 },
    absences: { allowed: 3, deductionEach: 2, deductionMax: 10 },
    letters: [
      { letter: "pass", from: 50 },
      { letter: "fail", from: 0 },
    ],
    categories: [
      { title: "Homework", weight: 100, dropLowest: 1, rankWeights: [2, 1] },
      { title: "Unused", weight: 0, dropLowest: 0 },
    ],
  });
  await call("activities.updateActivity", {
    activityId: assignmentId,
    categoryId: categories[0]?.categoryId ?? null,
  });

  const { columnId: retakeId = "" } = await add("grades.addGradeColumn", { title: "Retake", pointsMax: 4 });
  for (const [activityId, rule, other] of [
    [retakeId, "make_up", assignmentId],
    [
      assignmentId,
      "if_better",
      (await add("grades.addGradeColumn", { title: "Sketch", pointsMax: 2 })).columnId ?? "",
    ],
  ] as const)
    await call("activities.updateActivity", { activityId, replaces: { rule, activityIds: [other] } });

  const { materialId = "" } = await add("materials.courseMaterialUpload", {
    ...{ moduleId, title: "A shadow", published: true },
    uploadId: await upload("shadow.webm", demoFile("sky/08-a-shadow-through-the-day.webm")),
  });
  const captions = await upload("shadow.vtt", demoFile("sky/08-a-shadow-through-the-day.en.vtt"));
  await call("materials.addCaptions", { materialId, language: "en", label: "English", uploadId: captions });
  const { materialId: pdfId = "" } = await add("materials.courseMaterialUpload", {
    ...{ moduleId, title: "A sundial", published: true },
    uploadId: await upload("sundial.pdf", samplePdf(1)),
  });
  await call("materials.savePdfText", {
    materialId: pdfId,
    page: 1,
    revision: 1,
    version: 0,
    markdown: "[A sundial]",
  });
  const { version = 1 } = await call("materials.getMaterial", { materialId });
  const after = [{ kind: "assignment", id: assignmentId }];
  await call("materials.setMaterialRelease", {
    materialId,
    version,
    availableFrom: soon,
    after,
    groupIds: [groupId],
  });
  await add("materials.placeAssignment", {
    assignmentId: inputOf("surveys.getSurvey").surveyId ?? "",
    moduleId,
  });
  await add("materials.placeAssignment", { assignmentId, moduleId });
  const poster = `[Poster](/courses/${courseId}/assignments/${assignmentId})`;
  const { itemId = "" } = await add("question-bank.createItem", {
    content: { type: "essay", text: `Describe the ${poster}.` },
  });
  const parts = [{ title: "First", instructions: `${picture} ${poster}`, slots: [{ itemId }] }];
  await add("quizzes.createQuiz", { title: "In parts", parts });
  const deduction = { title: "No units", points: 0.5 };
  const { quizId = "", itemId: partId = "" } = inputOf("quizzes.getAnswerToGrade");
  await call("assignments.addDeduction", { ...deduction, activityId: quizId, partId });
  const taskIds = [itemId];
  for (const name of ["paper-exams.getPaperExam", "paper-exams.uploadHomeworkPages"]) {
    const { examId = "" } = inputOf(name);
    const { questions } = await call<{ questions: JsonObject[] }>("paper-exams.getPaperExam", { examId });
    await call("assignments.addDeduction", {
      ...deduction,
      activityId: examId,
      partId: questions[0]?.questionId ?? "",
    });
    taskIds.push(String(questions[0]?.questionId));
    const layout = await call<{ version: number; questions: JsonObject[] }>(
      "paper-exams.getPaperExamLayout",
      { examId },
    );
    const rubric = { criteria: [{ title: "Method", levels: [{ title: "Sound", points: 4 }] }] };
    await call("paper-exams.savePaperQuestions", {
      examId,
      version: layout.version,
      questions: layout.questions.map((question) => ({ ...question, rubric })),
    });
  }
  for (const taskId of taskIds)
    await call("skills.setTaskSkill", { ...inputOf("skills.setTaskSkill"), taskId });
  await call("forum.updateForumSettings", inputOf("forum.updateForumSettings"));
  await call("live-classes.setAttendanceGrading", {
    ...inputOf("live-classes.setAttendanceGrading"),
    freeAbsences: 2,
  });
  await add("courses.postAnnouncement", { title: "See this", body: `${picture} ${poster}` });
  const { attachmentId = "" } = await add("forum.addAttachment", {
    uploadId: await upload("dot.png", pixel),
  });
  await add("forum.startDiscussion", {
    title: "Vote",
    body: "Which?",
    attachmentIds: [attachmentId],
    poll: { options: ["This", "That"] },
  });

  // A link to a tool always arrives as a draft.
  await call("lti.updateToolLink", {
    linkId: inputOf("lti.updateToolLink").linkId ?? "",
    isPublished: false,
  });

  // The matrix has stand-ins for these, which no job has read.
  await call("problems.setSheetRemoved", { ...inputOf("problems.getSheet"), isRemoved: true });
  const { sheetId = "" } = await add("problems.uploadSheet", {
    uploadId: await upload("Problems.pdf", demoFile("motion/problems.pdf")),
  });
  const sheet = await call<{ version: number; title: string; marks: JsonObject[] }>("problems.getSheet", {
    sheetId,
  });
  await call("problems.saveSheet", {
    sheetId,
    version: sheet.version,
    title: sheet.title,
    marks: sheet.marks,
    isConfirmed: true,
  });
  const { examId = "" } = await add("paper-exams.createPaperExam", { title: "Final" });
  await call("paper-exams.uploadBlankExam", {
    examId,
    uploadId: await upload("final.pdf", demoFile("motion/midterm.pdf")),
  });
  await call("activities.deleteActivity", { activityId: inputOf("scorm.getScormPackage").packageId ?? "" });
  const { preview, apply } = importsInto({ test: kernel, people: { instructor }, course: { courseId } });
  await apply(
    await preview(await zipOf({ "imsmanifest.xml": sampleManifest("Safety"), "index.html": "<p>Hello</p>" })),
  );
}
