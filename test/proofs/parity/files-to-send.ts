/** What to send to each operation that accepts a file: a valid one, and every kind of wrong one. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { JsonObject } from "#base/json.ts";
import { printedPdf, samplePdf } from "#engines/documents/sample-pdfs.ts";
import { autograderZip } from "#slices/autograders/fixtures.ts";
import { rosterOf, schoolRows } from "#slices/rosters/fixtures.ts";
import type { ScannedExam } from "./paper-exam.ts";
import { looseSheet, scanExam } from "./paper-exam.ts";
import type { Asker, SchoolBehindTransport } from "./schools.ts";
import type { SentFile } from "./transport.ts";

const content = join(import.meta.dirname, "../../../src/app/demo/content/sky");
const fromDemo = (name: string): SentFile => ({ fileName: name, content: readFileSync(join(content, name)) });
const text = (fileName: string, lines: readonly string[]): SentFile => ({
  fileName,
  content: new TextEncoder().encode(`${lines.join("\n")}\n`),
});

/** Larger than one gRPC message, with an odd size. */
const pdf: SentFile = { fileName: "Chapter 1.pdf", content: samplePdf(3, 70_001) };
const recording = fromDemo("08-a-shadow-through-the-day.webm");
const roster: SentFile = { fileName: "roster.zip", content: await rosterOf(schoolRows(["bo"])) };
const autograder: SentFile = { fileName: "autograder.zip", content: await autograderZip() };
const office = fromDemo("05-writing-your-report.docx");

export interface Hand {
  /** Who may do it. */
  readonly by: Asker;
  readonly file: SentFile;
  /** Added to the matrix's input. */
  readonly input?: JsonObject;
  /** The refusal that comes after the file has passed its checks, if these schools can't do the rest. */
  readonly refusal?: string;
}

/** What each school has at the start, so that there is a recording for captions and something to download. */
export interface Things {
  readonly recordingId: string;
  readonly documentId: string;
  readonly exportId: string;
  readonly feedToken: string;
  /** Takes several files, because its draft also accepts some of the wrong ones. */
  readonly assignmentId: string;
  /** Shows the quiz's image. */
  readonly gameId: string;
  readonly sheet: Readonly<Record<"courseId" | "sheetId" | "problemId", string>>;
  readonly exam: ScannedExam;
  readonly quiz: Readonly<Record<"imageId" | "itemId" | "quizId" | "attemptId", string>>;
}

export async function makeThings(school: SchoolBehindTransport): Promise<Things> {
  const { courseId = "" } = school.inputOf("courses.getCourse") as Record<string, string>;
  const add = async ({ fileName, content: bytes }: SentFile) =>
    school.must<{ materialId: string }>("teacher", "materials.courseMaterialUpload", {
      ...{ courseId, title: fileName, published: true },
      uploadId: await school.upload("teacher", fileName, bytes),
    });
  const [{ materialId: recordingId }, { materialId: documentId }] = [await add(recording), await add(office)];
  const { exportId } = await school.must<{ exportId: string }>("student", "identity.exportPerson", {});
  const { link } = await school.must<{ link: string }>("student", "calendar.openFeed", {});
  const { assignmentId } = await school.must<Things>("teacher", "assignments.createAssignment", {
    ...{ courseId, title: "Programs", pointsMax: 10, filesMax: 10, published: true },
  });
  await school.must("teacher", "grades.finalizeGrades", { courseId });
  const quiz = await startQuiz(school, courseId);
  const options = [
    { id: "a", text: "Orion", credit: 1 },
    { id: "b", text: "Leo", credit: 0 },
  ];
  const { itemId } = await school.must<Things["quiz"]>("teacher", "question-bank.createItem", {
    courseId,
    content: { type: "single_choice", text: `Which is this? ![Stars](image:${quiz.imageId})`, options },
  });
  const { gameId } = await school.must<Things>("teacher", "games.createGame", {
    courseId,
    itemIds: [itemId],
  });
  const sheet = await workOnSheet(school);
  return {
    sheet,
    exam: await scanExam(school, sheet.courseId),
    assignmentId,
    quiz,
    gameId,
    recordingId,
    documentId,
    exportId,
    feedToken: new URL(link).searchParams.get("token") ?? "",
  };
}

/** A problem from a PDF that three students got stuck on. It has a course of its own, so that the outsider stays one. */
async function workOnSheet(school: SchoolBehindTransport): Promise<Things["sheet"]> {
  const teach = <Output = Things["sheet"]>(name: string, input: JsonObject) =>
    school.must<Output>("teacher", name, input);
  const { courseId } = await teach("courses.createCourse", {
    code: "SHEET",
    term: "Autumn",
    title: "Sheets",
  });
  await teach("courses.publishCourse", { courseId });
  const lines = [
    "Problem 1",
    "Why is the sky blue?",
    "Solution",
    "Air scatters blue light.",
    "Problem 2",
    "And at dusk?",
  ];
  const file = printedPdf([lines.map((line, at) => [60, 100 + 40 * at, line])]);
  const { sheetId } = await teach("problems.uploadSheet", {
    courseId,
    uploadId: await school.upload("teacher", "sky.pdf", file),
  });
  const { version = 0, marks = [] } = await teach<JsonObject>("problems.getSheet", { sheetId });
  await teach("problems.saveSheet", { sheetId, version, marks, title: "Sky", isConfirmed: true });
  const { sheets } = await teach<{ sheets: { problemIds: string[] }[] }>("practice.getStudy", { courseId });
  const problemId = sheets[0]?.problemIds[0] ?? "";
  const part = { courseId, problemId, partId: 1 };
  for (const student of ["student", "classmate", "outsider"] as const) {
    const { person } = await school.must<{ person: { email: string } }>(student, "identity.whoAmI", {});
    await teach("courses.enrollPerson", { courseId, email: person.email, role: "student" });
    await school.must(student, "problems.answerPart", { ...part, isStuck: true });
    await school.must(student, "problems.revealSteps", { ...part, upTo: 1 });
    await school.must(student, "problems.ratePart", { ...part, rating: "missed", wrongStep: 1 });
  }
  return { courseId, sheetId, problemId };
}

/** An open attempt at a question that shows an image and takes a file. */
async function startQuiz(school: SchoolBehindTransport, courseId: string): Promise<Things["quiz"]> {
  const make = (by: Asker, name: string, input: JsonObject) => school.must<Things["quiz"]>(by, name, input);
  const uploadId = await school.upload("teacher", "orion.png", fromDemo("04-orion.png").content);
  const { imageId } = await make("teacher", "question-bank.addItemImage", { courseId, uploadId });
  const image = `![Orion](image:${imageId})`;
  const { itemId } = await make("teacher", "question-bank.createItem", {
    courseId,
    content: { type: "file_upload", text: `Draw this: ${image}`, feedback: image },
  });
  const { quizId } = await make("teacher", "quizzes.createQuiz", {
    courseId,
    title: "Orion",
    isGraded: false,
    published: true,
    parts: [{ slots: [{ itemId }] }],
  });
  const { attemptId } = await make("student", "quizzes.startAttempt", { quizId });
  return { imageId, itemId, quizId, attemptId };
}

/** By operation. If one is missing here, it is not tested, and the proof says so. */
export function handsOf({ exam, assignmentId, quiz, recordingId }: Things): Readonly<Record<string, Hand>> {
  const people = [
    "name,email,roles",
    "Ada Byron,ada@lindenhof.example,student",
    "Nobody,not an address,student",
  ];
  return {
    "materials.courseMaterialUpload": { by: "teacher", file: pdf },
    "materials.replaceMaterialFile": { by: "teacher", file: text("Again.md", ["# Again", "", "as text"]) },
    "materials.addPageImage": { by: "teacher", file: fromDemo("04-orion.png") },
    "materials.addCaptions": {
      by: "teacher",
      file: fromDemo("08-a-shadow-through-the-day.en.vtt"),
      input: { materialId: recordingId },
    },
    "courses.addAnnouncementFile": { by: "teacher", file: fromDemo("04-orion.png") },
    "courses.addCourseImage": { by: "teacher", file: fromDemo("04-orion.png") },
    "language-models.setAdapter": {
      by: "admin",
      file: text("tutor.gguf", ["GGUF", "adapter.type"]),
      refusal: "no_downloaded_model",
    },
    "courses.uploadRoster": {
      by: "teacher",
      file: text("members.csv", ["email,role", "x@y.example,student"]),
    },
    "rosters.uploadOneRoster": { by: "admin", file: roster },
    "identity.uploadPeopleImport": { by: "admin", file: text("people – new.csv", people) },
    "question-bank.uploadItemImport": { by: "teacher", file: text("cells.gift", ["Cells divide.{T}"]) },
    "course-import.uploadCourseImport": { by: "teacher", file: text("course.imscc", ["No course"]) },
    "grades.uploadGradeImport": {
      by: "teacher",
      file: text("grades.csv", ["email;Oral", "a@b.example;7,5"]),
    },
    "assignments.addAssignmentAttachment": { by: "teacher", file: office },
    "assignments.addUnsentAttachment": { by: "teacher", file: office },
    "assignments.replaceAssignmentAttachment": { by: "teacher", file: { ...office, fileName: "Neu.docx" } },
    "assignments.addDraftFile": {
      by: "student",
      file: text("measure.py", ["print(1)"]),
      input: { assignmentId },
    },
    "assignments.submitAssignment": { by: "student", file: { ...pdf, fileName: "Größe 🌍.pdf" } },
    "assignments.submitForStudent": { by: "teacher", file: pdf },
    "assignments.addFeedbackFile": { by: "teacher", file: pdf },
    "quizzes.addAnswerFile": { by: "student", file: pdf, input: { attemptId: quiz.attemptId } },
    "autograders.uploadAutograder": { by: "teacher", file: autograder },
    "autograders.trySolution": { by: "teacher", file: text("main.py", ["print(3)"]) },
    "autograders.addTestDataFile": { by: "teacher", file: text("words.txt", ["quokka"]) },
    "problems.uploadSheet": { by: "teacher", file: pdf },
    "paper-exams.uploadBlankExam": { by: "teacher", file: pdf, input: { examId: exam.homeworkId } },
    "paper-exams.uploadScans": {
      by: "teacher",
      file: { fileName: "stack.pdf", content: looseSheet },
      input: { examId: exam.examId },
      refusal: "already_uploaded",
    },
    "paper-exams.uploadHomeworkPages": {
      by: "student",
      file: fromDemo("04-orion.png"),
      input: { examId: exam.homeworkId },
    },
    "live-classes.uploadClassFile": { by: "teacher", file: pdf },
    "slides.addDeckImage": { by: "teacher", file: fromDemo("04-orion.png") },
    "forum.addAttachment": { by: "student", file: fromDemo("04-orion.png") },
    "chat.addChatFile": { by: "student", file: fromDemo("04-orion.png") },
    "question-bank.addItemImage": { by: "teacher", file: fromDemo("04-orion.png") },
    "tutor.attachFile": { by: "student", file: text("my-work.py", ["print(2)"]) },
  };
}

/** What can be wrong with the bytes. If there is a code, every operation refuses with it. */
export function wrongFiles({ fileName, content: bytes }: SentFile): readonly {
  readonly what: string;
  readonly file: SentFile;
  readonly code: string | null;
}[] {
  const program = Buffer.concat([Buffer.from("\x7fELF\x02\x01\x01"), Buffer.alloc(4_000, 7)]);
  const overStore = 5 * 1024 ** 3 + 1;
  return [
    { what: "empty", file: { fileName, content: new Uint8Array() }, code: null },
    { what: "of the wrong kind", file: { fileName: `${fileName}.bin`, content: program }, code: null },
    {
      what: "of another kind than its name says",
      file: { fileName: "page.pdf", content: program },
      code: null,
    },
    {
      what: "cut off in the middle",
      file: { fileName, content: bytes, arriving: Math.floor(bytes.length / 2) },
      code: "upload_missing",
    },
    {
      what: "cut off before the first byte",
      file: { fileName, content: bytes, arriving: 0 },
      code: "upload_missing",
    },
    { what: "too large", file: { fileName, content: bytes, announced: overStore }, code: "too_large" },
  ];
}

/** What to ask each download for. `made` has what was created on the way, by operation. */
export function preferencesOfPeople(
  school: SchoolBehindTransport,
  things: Things,
  made: ReadonlyMap<string, JsonObject>,
): Readonly<Record<string, JsonObject>> {
  const draft = made.get("assignments.addDraftFile") as
    | { files?: { id?: string; fileId?: string }[] }
    | undefined;
  const [file] = draft?.files ?? [];
  const captionId = String(made.get("materials.addCaptions")?.captionId ?? "");
  return {
    "materials.getCaptions": { materialId: things.recordingId, captionId },
    "materials.getMaterialDocument": { materialId: things.documentId },
    "question-bank.getItemImages": {
      ...school.inputOf("question-bank.getItemImages"),
      imageIds: [things.quiz.imageId],
    },
    "games.getGameImage": { gameId: things.gameId, imageId: things.quiz.imageId },
    "paper-exams.getPaperExamLayout": { examId: things.exam.examId },
    "paper-exams.downloadPaperExamFile": { examId: things.exam.examId },
    "paper-exams.listScans": { examId: things.exam.examId },
    "paper-exams.listPapersToMatch": { examId: things.exam.examId, show: "unknown" },
    "paper-exams.getPaperAnswer": { answerId: things.exam.answerId },
    "paper-exams.getPaper": { paperId: things.exam.paperId },
    "paper-exams.downloadPaperPdfs": { examId: things.exam.examId },
    "paper-exams.getMyPaper": { examId: things.exam.homeworkId },
    "problems.getSheetStrips": { sheetId: things.sheet.sheetId },
    "problems.getProblem": { courseId: things.sheet.courseId, problemId: things.sheet.problemId },
    "problems.listStuckParts": { courseId: things.sheet.courseId },
    "question-bank.getItem": { itemId: things.quiz.itemId },
    "quizzes.getAttempt": { attemptId: things.quiz.attemptId },
    "quizzes.reviewAttempt": { attemptId: things.quiz.attemptId },
    "quizzes.previewQuiz": { quizId: things.quiz.quizId },
    "quizzes.checkPreview": { quizId: things.quiz.quizId, position: 0 },
    "identity.getPersonExport": { exportId: things.exportId },
    "calendar.readFeed": { token: things.feedToken },
    "assignments.downloadDraftFile": {
      assignmentId: things.assignmentId,
      fileId: String(file?.fileId ?? file?.id ?? ""),
    },
  };
}
