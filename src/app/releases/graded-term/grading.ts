/** How staff grade in a term. Whatever is graded here is noted, so that its history is compared too. */
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import type { Course } from "../term/course.ts";
import type { WorkKind } from "../term/kept-term.ts";
import type { Student } from "../term/term.ts";

export function grading({ term, courseId, work, note, idOf }: Course) {
  const { act, teach, person } = term;
  const noteOnce = (kind: WorkKind, title: string, id: string, ids?: Record<string, string>) =>
    work.some((each) => each.title === title) ? id : note(kind, title, id, ids);
  const paperBuilder = () => {
    const { kernel, clock, call } = term.school();
    return { kernel, clock, must: <Output>(...asked: Parameters<typeof call>) => call<Output>(...asked) };
  };

  async function submissionOf(who: Student, title: string): Promise<string> {
    const mine = await act<{ submission: { submissionId: string } }>(who, "assignments.getMySubmission", {
      assignmentId: idOf(title),
    });
    return noteOnce("submission", `${title} by ${who}`, mine.submission.submissionId);
  }

  return {
    submissionOf,
    /** Gives points or levels. With two graders, `operation` is also the one that agrees on the grade. */
    async grade(
      title: string,
      who: Student,
      given: JsonObject,
      { by = "grace" as Student | "grace", operation = "gradeSubmission" } = {},
    ) {
      const submissionId = await submissionOf(who, title);
      const opened = await act<{ work: { version: number } }>(by, "assignments.getSubmission", {
        submissionId,
      });
      await act(by, `assignments.${operation}`, { submissionId, version: opened.work.version, ...given });
    },
    async change(title: string, changes: JsonObject) {
      const assignmentId = idOf(title);
      const { version } = await teach<{ version: number }>("assignments.getAssignment", { assignmentId });
      await teach("assignments.updateAssignment", { assignmentId, version, ...changes });
    },
    extend: (title: string, who: Student, dueAt: number) =>
      teach("activities.setExtension", {
        courseId,
        activityId: idOf(title),
        studentId: person(who).id,
        dueAt,
      }),
    addDeduction: (title: string, deduction: JsonObject) =>
      term.create(String(deduction.title), "deductionId", "assignments.addDeduction", {
        activityId: idOf(title),
        ...deduction,
      }),
    /** Types a grade into the gradebook, over the one that was typed before. */
    async enter(title: string, who: Student, points: number, version = 1) {
      const [columnId, studentId] = [idOf(title), person(who).id];
      noteOnce("cell", `${title} of ${who}`, columnId, { studentId });
      const cells = [{ columnId, studentId, version, points, excused: false }];
      await teach("grades.setGradeCells", { courseId, cells, reason: version > 1 ? "Added up wrongly" : "" });
    },
    async finalize(...students: Student[]) {
      const { recordId } = await teach<{ recordId: string }>("grades.finalizeGrades", { courseId });
      await term.school().finishWork();
      for (const who of students)
        note("final_grade", `Final grade of ${who}`, recordId, { studentId: person(who).id });
    },
    /** The runner prints what the program has between the brackets. Returns the submission's id. */
    async submitProgram(who: Student, title: string, prints: string) {
      const bytes = Buffer.from(`<<<${prints}>>>`);
      const { blobs } = term.school().kernel.services;
      const owner = `person:${person(who).id}`;
      const { id: uploadId } = await blobs.beginUpload({
        owner,
        fileName: "main.py",
        bytesExpected: bytes.length,
      });
      await blobs.appendToUpload(uploadId, 0, Readable.from([bytes]));
      const input = { assignmentId: idOf(title), uploadId };
      return (await act<{ submissionId: string }>(who, "assignments.submitAssignment", input)).submissionId;
    },
    /** It has one question for 10 points. Returns that question's id. */
    async addPaperExam(title: string, settings: JsonObject = {}): Promise<string> {
      const input = { courseId, title, ...settings };
      const { examId, questionId } = await buildPaperExam(paperBuilder(), await term.tokenOf("grace"), input);
      note("paper", title, examId);
      return questionId;
    },
    async writePaper(who: Student, title: string) {
      term.school().clock.advance(5_000);
      const { answerId } = await buildPaper(paperBuilder(), idOf(title), person(who).id, `By ${who}`);
      note("paper_answer", `${title} by ${who}`, answerId);
    },
    async gradePaper(title: string, who: Student, given: JsonObject) {
      const answerId = idOf(`${title} by ${who}`);
      const { version } = await teach<{ version: number }>("paper-exams.getPaperAnswer", { answerId });
      await teach("paper-exams.gradePaperAnswer", { answerId, version, ...given });
    },
    /** Grades the first answer to this question that needs it, and returns its id. */
    async gradeAnswer(title: string, itemId: string, given: JsonObject): Promise<string> {
      const ids = { quizId: idOf(title), itemId };
      const answer = await teach<{ answerId: string; studentName: string }>("quizzes.getAnswerToGrade", ids);
      const answerId = present(answer.answerId, "an answer needs a grade");
      await teach("quizzes.gradeAnswer", { answerId, version: 0, ...given });
      return note("quiz_answer", `${title} by ${answer.studentName}`, answerId, ids);
    },
  };
}
