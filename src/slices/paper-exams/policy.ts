/** Who may prepare, grade and see papers. `isReturned` in `papers/papers.ts` decides when a student gets theirs. */
import type { SubjectAddress } from "#contributions/subject.ts";
import type { Decision } from "#kernel/declare/policy.ts";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { activityRows, activitySubject } from "#slices/activities/api.ts";
import type { FoundRow, InCourse } from "#slices/courses/api.ts";
import { manages, only, onlyStaff, studies, teaches } from "#slices/courses/api.ts";
import { requestRowsOf } from "#slices/grading/api.ts";
import type { ExamRow, PaperExamsTables } from "./tables.ts";

const path = ({ courseId, id }: SubjectAddress) => `/courses/${courseId}/papers/${id}`;

/** A paper exam, which staff scan. */
export const examSubject = activitySubject("paper_exam", path);
/** Handwritten homework, which students photograph. Everything else works as for a paper exam, so the code calls both an exam. */
export const homeworkSubject = activitySubject("handwritten_homework", path);

export const isHomework = ({ kind }: Pick<ExamRow, "kind">) => kind === homeworkSubject.kind;

export const examRows = activityRows<PaperExamsTables>()({
  table: "paper_exams",
  noun: "exam",
  idField: "examId",
});

const isKnown = ({ access }: InCourse, exam: ExamRow) =>
  teaches(access) || (studies(access) && exam.published);

const examPolicy = (claim: string, decide: (found: FoundRow<ExamRow>) => Decision) =>
  examRows.policy(claim, (found) => (isKnown(found, found.row) ? decide(found) : denyNotFound("exam")));

/** Staff, and once it's published, the students it's for. */
export const seesExam = examPolicy("can see the exam", () => allow);
export const takesExam = examPolicy(
  "is a student that the exam is for",
  only(studies, "Only students have a paper."),
);
/** Instructors and teaching assistants. */
export const isStaffOfExam = examPolicy("teaches the exam's course", onlyStaff);
/** Instructors and admins. */
export const managesExam = examPolicy(
  "manages the exam's course",
  only(manages, "Only instructors of the course can do this."),
);

const parentId = (row: { readonly exam_id: string }) => row.exam_id;
const staffOnly = ({ access }: InCourse) => (teaches(access) ? allow : denyNotFound("exam"));

export const isStaffOfPaper = examRows
  .child({ table: "papers", noun: "paper", idField: "paperId", parentId })
  .policy("teaches the paper's course", staffOnly);

export const isStaffOfAnswer = examRows
  .child({ table: "paper_answers", noun: "answer", idField: "answerId", parentId })
  .policy("teaches the answer's course", staffOnly);

export const isStaffOfRegradeRequest = requestRowsOf(examRows, "activity_id").policy(
  "teaches the regrade request's course",
  staffOnly,
);
